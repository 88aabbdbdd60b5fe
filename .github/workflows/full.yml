# Runs all tests each night, with a new seed. To repeat a run: ZABLAB_PROPERTY_SEED=… npm run test:full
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
  full:
    runs-on: ubuntu-latest
    # The tests with real clients are written for the packages of this release.
    container:
      image: node:20-bookworm
      options: --init
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - name: Choose the seed
        env:
          GIVEN: ${{ inputs.seed }}
        run: |
          seed=${GIVEN:-$(shuf -i 1-2147483647 -n 1)}
          echo "ZABLAB_PROPERTY_SEED=$seed" >> "$GITHUB_ENV"
          echo "To repeat this run: ZABLAB_PROPERTY_SEED=$seed npm run test:full" | tee -a "$GITHUB_STEP_SUMMARY"
      # The test of the installation clones this checkout, which another user owns.
      - run: git config --global --add safe.directory '*'
      - run: .ci/tools
      - run: apt-get install --yes --no-install-recommends chromium
      - run: npm ci
      - run: npm run test:full
