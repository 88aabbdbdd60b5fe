# Runs the tests on each system.
name: test

on: [push, pull_request]

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test
      # As root, which may make a network namespace.
      - if: ${{ runner.os == 'Linux' }}
        run: |
          sudo --preserve-env env "PATH=$PATH" .ci/loopback
          sudo chown --recursive "$USER" .
      # The slow tests that need only Node and the browser.
      - run: npx vitest run --mode full --exclude "test/full/*.test.ts" --exclude "test/full/apps/**/real{*,/*}.test.ts" test/full
        env:
          ZABLAB_BRIEF: 'yes'
          ZABLAB_PROPERTY_SEED: 20261121
      - run: npm run check
      - run: npm run check:package
      - run: npm run test:install
