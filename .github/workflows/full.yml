# Runs all tests each night, with a new seed. Each part prints the CPU time of each file. To repeat a run: ZABLAB_PROPERTY_SEED=… npm run test:full
name: full

on:
  schedule:
    - cron: '23 2 * * *'
  workflow_dispatch:
    inputs:
      seed:
        description: Seed of an earlier run; by default a new one
        required: false

permissions:
  contents: read

jobs:
  seed:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      seed: ${{ steps.choose.outputs.seed }}
    steps:
      - id: choose
        env:
          GIVEN: ${{ inputs.seed }}
        run: |
          seed=${GIVEN:-$(shuf -i 1-2147483647 -n 1)}
          echo "seed=$seed" >> "$GITHUB_OUTPUT"
          echo "To repeat this run: ZABLAB_PROPERTY_SEED=$seed npm run test:full" | tee -a "$GITHUB_STEP_SUMMARY"

  full:
    needs: seed
    strategy:
      fail-fast: false
      matrix:
        part:
          - test:full -- --shard=1/4
          - test:full -- --shard=2/4
          - test:full -- --shard=3/4
          - test:full -- --shard=4/4
          - test:coverage
          - bench:guard
    runs-on: ubuntu-latest
    # The tests with real clients are written for the packages of this release.
    container:
      image: node:26-bookworm
      options: --init
    timeout-minutes: 90
    env:
      ZABLAB_PROPERTY_SEED: ${{ needs.seed.outputs.seed }}
    steps:
      - run: echo "BEGAN=$(date +%s)" >> "$GITHUB_ENV"
      - uses: actions/checkout@v7
      # The test of the installation clones this checkout, which another user owns.
      - run: git config --global --add safe.directory '*'
      - run: .ci/tools full
      - run: apt-get install --yes --no-install-recommends chromium
      - run: npm ci
      - run: npm run ${{ matrix.part }}
      - name: Compare the time with the limit
        if: ${{ !cancelled() }}
        run: |
          minutes=$((($(date +%s) - BEGAN) / 60))
          echo "This part took $minutes of 90 minutes." | tee -a "$GITHUB_STEP_SUMMARY"
          if [ "$minutes" -ge 45 ]; then echo "::warning::This part takes over half of its limit: add a shard."; fi

  # The samples of the slow tests that need only Node and the browser, and each way to install.
  systems:
    needs: seed
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    env:
      ZABLAB_PROPERTY_SEED: ${{ needs.seed.outputs.seed }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npx vitest run --mode full --exclude "test/full/*.test.ts" --exclude "test/full/apps/**/real{*,/*}.test.ts"
        env:
          ZABLAB_BRIEF: 'yes'
      - run: npm run test:install

  loopback:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      # As root, which may make a network namespace.
      - run: sudo --preserve-env env "PATH=$PATH" .ci/loopback

  # With all bugs off, no search may find anything. One worker, so that 15 minutes are about 15 CPU minutes.
  harm:
    needs: seed
    strategy:
      fail-fast: false
      matrix:
        harm: [split-brain, lost-write, different-data, outage]
    runs-on: ubuntu-latest
    timeout-minutes: 40
    env:
      SEED: ${{ needs.seed.outputs.seed }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: node dist/bin/main.cjs fuzz --find ${{ matrix.harm }} --bugs fixed --seed "$SEED" --for 15m --workers 1
      - if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: failures-${{ matrix.harm }}
          path: zablab-failures

  # What searches print must happen on real servers.
  confirm:
    needs: seed
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init
    timeout-minutes: 180
    env:
      SEED: ${{ needs.seed.outputs.seed }}
    steps:
      - uses: actions/checkout@v7
      - run: .ci/tools
      - run: npm ci
      - run: npm run confirm -- --seed "$SEED"
      - if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: failures-confirm
          path: zablab-failures
