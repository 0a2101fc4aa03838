# Builds and tests with the current stable Rust, on Linux, macOS and Windows.
# The other workflows use the oldest supported version.
# The schedule needs the repository variable SCHEDULED_CHECKS, which forks and other copies do not inherit.
name: Stable Rust

on:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  stable:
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
          toolchain: stable
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      - name: Install the font that the layout is measured with
        run: sudo apt-get update && sudo apt-get install --yes fonts-liberation
      - run: cargo test --locked
      - run: cargo xtask test --only slow-tests
      - run: cargo xtask test --only units
      - name: Build the split release page, and play the lessons on it
        run: cargo xtask ci --only lessons
        env:
          # The download limits are measured with the oldest supported Rust.
          LIGHTCONE_ALLOW_OVERSIZE: "1"

  other-systems:
    if: github.event_name != 'schedule' || vars.SCHEDULED_CHECKS == 'true'
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
        with:
          toolchain: stable
      - run: cargo test --locked --no-fail-fast
      - if: ${{ !cancelled() }}
        run: cargo xtask test --only slow-tests
      - if: ${{ !cancelled() }}
        run: cargo xtask test --only units
