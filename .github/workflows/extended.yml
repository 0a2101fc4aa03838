# Runs what `.ci/run` leaves out to save time: the API documentation, the README's commands as they are written, trunk, the
# release page, and more seeds, themes, window sizes and lessons.
# The schedule needs the repository variable SCHEDULED_CHECKS, which forks and other copies do not inherit.
name: Extended

on:
  schedule:
    - cron: "43 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  api:
    if: github.event_name != 'schedule' || vars.SCHEDULED_CHECKS == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - name: Build the API documentation
        run: cargo xtask test --only docs

  readme:
    if: github.event_name != 'schedule' || vars.SCHEDULED_CHECKS == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      # The runner's chromedriver has the version of its Chrome, not of its Chromium.
      CHROMIUM: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      - name: Run `cargo xtask serve`, and use its page
        run: cargo xtask test --only readme-serve
      - name: Run `cargo test`
        if: ${{ !cancelled() }}
        run: cargo xtask test --only readme-test

  extended:
    if: github.event_name != 'schedule' || vars.SCHEDULED_CHECKS == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    env:
      # The runner's chromedriver has the version of its Chrome, not of its Chromium.
      CHROMIUM: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
        with:
          cache: xtask ci
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      - name: Install the font that the layout is measured with
        run: sudo apt-get update && sudo apt-get install --yes fonts-liberation
      - run: cargo xtask ci --only extended
