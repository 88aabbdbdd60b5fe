# Runs `.ci/run` on Linux, and the quick tests and the checks on the other systems. The workflow "full" has the remaining tests.
name: test

on: [push, pull_request]

permissions:
  contents: read

jobs:
  ci:
    runs-on: ubuntu-latest
    # The tests with real servers are written for the packages of this release.
    container:
      image: node:26-bookworm
      options: --init
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      # The test of the installation clones this checkout, which another user owns.
      - run: git config --global --add safe.directory '*'
      - run: apt-get update && apt-get install --yes --no-install-recommends chromium
      - run: .ci/run

  systems:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test
      - run: npm run check
      - run: npm run check:package
