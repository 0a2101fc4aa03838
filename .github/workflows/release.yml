# Makes a GitHub release of a tag such as v0.1.10, with the downloads and the program for Linux, macOS and Windows.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  test:
    uses: ./.github/workflows/test.yml

  page:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      - name: Build the site and its downloads
        run: cargo xtask dist site html scorm npm
      - uses: actions/upload-artifact@v7
        with:
          name: download-page
          path: target/downloads
          if-no-files-found: error
      # Each program holds this same page.
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: target/dist
          if-no-files-found: error

  program:
    needs: page
    strategy:
      matrix:
        include:
          - { os: ubuntu-24.04, folder: target/x86_64-unknown-linux-musl/program }
          - { os: macos-latest, folder: target/program }
          - { os: windows-latest, folder: target/program }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: target/site
      - name: Install the C compiler for musl
        if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install --yes musl-tools
      - name: Build the program
        run: cargo xtask dist --site target/site program
      - name: Pack a course with it
        run: |
          mkdir target/course
          echo thruster > target/course/course.txt
          ${{ matrix.folder }}/lightcone pack --lessons target/course --html target/course.html --scorm target/course.zip
      - uses: actions/upload-artifact@v7
        with:
          name: download-${{ matrix.os }}
          path: target/downloads
          if-no-files-found: error

  publish:
    needs: [test, program]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: download-*
          merge-multiple: true
          path: downloads
      - name: Write the checksums
        working-directory: downloads
        run: sha256sum lightcone* > SHA256SUMS
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" downloads/* --verify-tag --generate-notes
