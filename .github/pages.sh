#!/usr/bin/env bash
# The steps of workflows/pages.yml. tests/browser/publish.test.mjs runs them on a clone.
set -euo pipefail
cd "$(dirname "$0")/.."

course=www/my-course
# What the workflow caches: the page, the program and the npm package.
built=target/pages-built
out=target/pages

# Prints the cache's key, a hash of every file but the course's.
key() {
  hash=$(git ls-files --stage -- . ":!$course" | git hash-object --stdin)
  echo "key=pages-$hash"
}

# The only step that compiles.
build() {
  cargo xtask dist --out "$built" npm
  cargo build --locked --profile program --bin lightcone
  cp -R target/dist "$built/site"
  cp target/program/lightcone "$built/lightcone"
}

# Lints the course, and writes the site for the address $1 with its downloads.
publish() {
  rm -rf "$out"
  pack=("$built/lightcone" pack --site "$built/site")
  if [ -d "$course" ] && [ -n "$(find "$course" -type f ! -iname README.md ! -name '.*')" ]; then
    "$built/lightcone" lint "$course"
    pack+=(--lessons "$course")
  else
    "$built/lightcone" lint www/course.txt
  fi
  "${pack[@]}" --base-url "$1" --zip "$out.zip"
  unzip -q "$out.zip" -d "$out"
  # These are hosted elsewhere, so they get no address.
  downloads=$out/downloads
  mkdir "$downloads"
  "${pack[@]}" --html "$downloads/lightcone.html" --scorm "$downloads/lightcone-scorm.zip" --zip "$downloads/lightcone-site.zip"
  cp "$built/lightcone-npm.tgz" "$downloads"
}

case "${1-} $#" in
  "key 1" | "build 1" | "publish 2") "$@" ;;
  *) echo "usage: pages.sh key | build | publish URL" >&2 && exit 2 ;;
esac
