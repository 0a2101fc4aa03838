# Runs the seeds, themes, window sizes and lessons that `.ci/run` leaves out to save time.
name: Extended

on:
  schedule:
    - cron: "43 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  extended:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    env:
      # The runner's chromedriver has the version of its Chrome, not of its Chromium.
      CHROMIUM: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
        with:
          cache: xtask ci
      - name: Install the font that the layout is measured with
        run: sudo apt-get update && sudo apt-get install --yes fonts-liberation
      - run: cargo xtask ci --only extended
