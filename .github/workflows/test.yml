# Runs `cargo test` and `cargo xtask ci` side by side, or on request `cargo xtask test --all`.
name: Test

on:
  push:
    # No tags: Release calls this workflow for those.
    branches: ["**"]
    paths-ignore: ["www/my-course/**"]
  pull_request:
  workflow_dispatch:
    inputs:
      all:
        description: Run `test --all`
        type: boolean
        default: true
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(inputs.all && '["xtask test --all"]' || '["test", "xtask ci"]') }}
    # Pinned: later images lack conda, with which xtask installs actionlint.
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.all && 360 || 180 }}
    env:
      # The runner's chromedriver has the version of its Chrome, not of its Chromium.
      CHROMIUM: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # `cargo install --git` cannot fetch from a shallow clone.
          fetch-depth: 0
      - uses: ./.github/actions/rust
        with:
          cache: ${{ matrix.command }}
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      - name: Install the font that the layout is measured with
        if: matrix.command != 'test'
        run: sudo apt-get update && sudo apt-get install --yes fonts-liberation
      - name: Install WebKit and the C compiler for musl
        if: inputs.all
        run: sudo apt-get install --yes webkit2gtk-driver xvfb xauth musl-tools
      - run: cargo ${{ matrix.command }}
