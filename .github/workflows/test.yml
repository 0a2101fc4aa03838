# Runs `cargo xtask test` on each push, and `--all` for a tag, on request, and before Pages publishes.
name: Test

on:
  push:
  pull_request:
  workflow_dispatch:
    inputs:
      all:
        description: Run the full size
        type: boolean
        default: true
  workflow_call:
    inputs:
      all:
        type: boolean
        required: true

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    env:
      # The runner's chromedriver has the version of its Chrome, not of its Chromium.
      CHROMIUM: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # `cargo install --git` cannot fetch from a shallow clone.
          fetch-depth: 0
      - name: Install the Rust version of Cargo.toml
        run: |
          version=$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' Cargo.toml)
          rustup toolchain install "$version" --profile minimal
          rustup override set "$version"
      - name: Install the font that the layout is measured with
        run: sudo apt-get update && sudo apt-get install --yes fonts-liberation
      - name: Test
        run: .ci/run ${{ (inputs.all || github.ref_type == 'tag') && '--all' || '' }}
