# Publishes the course of www/my-course, or else the site's own, on GitHub Pages: see docs/reference/publishing.md.
# Under Settings → Pages, the source must be "GitHub Actions".
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # First, so that a repository without Pages fails before the build.
      - id: pages
        uses: actions/configure-pages@v6
      - id: sources
        name: Hash the sources
        run: bash .github/pages.sh key >> "$GITHUB_OUTPUT"
      - id: cache
        uses: actions/cache/restore@v6
        with:
          path: target/pages-built
          key: ${{ steps.sources.outputs.key }}
      - if: steps.cache.outputs.cache-hit != 'true'
        uses: ./.github/actions/rust
      - if: steps.cache.outputs.cache-hit != 'true'
        uses: actions/setup-node@v7
        with:
          node-version: "26"
      - if: steps.cache.outputs.cache-hit != 'true'
        name: Build the page and the program
        run: bash .github/pages.sh build
      # Before the linter, so that a mistake in a lesson does not cost the build.
      - if: steps.cache.outputs.cache-hit != 'true'
        uses: actions/cache/save@v6
        with:
          path: target/pages-built
          key: ${{ steps.sources.outputs.key }}
      - name: Lint and pack the course
        env:
          BASE_URL: ${{ steps.pages.outputs.base_url }}
        run: bash .github/pages.sh publish "$BASE_URL"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/pages

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
