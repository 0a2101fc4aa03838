name: Rust
description: Installs Rust, and caches cargo's downloads, tools and builds.

inputs:
  cache:
    description: Tells apart the caches of one job's matrix.
    default: build
  toolchain:
    description: A toolchain in place of the Rust version of Cargo.toml.
    default: ""

runs:
  using: composite
  steps:
    - id: rust
      shell: bash
      env:
        TOOLCHAIN: ${{ inputs.toolchain }}
      run: |
        version=${TOOLCHAIN:-$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' Cargo.toml)}
        rustup toolchain install "$version" --profile minimal
        rustup override set "$version"
        echo CARGO_INCREMENTAL=0 >> "$GITHUB_ENV"
        echo "version=$(rustc --version | cut -d ' ' -f 2)" >> "$GITHUB_OUTPUT"
    - uses: actions/cache@v6
      with:
        # Cargo's own folders only, so that no page or download of an earlier run is published.
        path: |
          ~/.cargo/registry
          ~/.cargo/lightcone
          ~/.cargo/bin/trunk
          ~/.cargo/bin/wasm-bindgen*
          ~/.cargo/bin/wasm-pack
          target/debug
          target/page-dev
          target/program
          target/web
          target/*-unknown-*
        key: cargo-${{ runner.os }}-${{ steps.rust.outputs.version }}-${{ github.job }}-${{ inputs.cache }}-${{ hashFiles('Cargo.lock', 'Cargo.toml') }}
