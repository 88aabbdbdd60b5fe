# GitHub Actions: copy this file to .github/workflows/zookeeper.yml.
# The project has installed zablab, as docs/guides/install.md describes.
# Four machines share the files in stories/, and each searches them for five minutes.
# With --accept all, the known bugs of ZooKeeper are listed, and do not fail the job.
name: zookeeper
on: [push, pull_request]
permissions:
  contents: read
  security-events: write # for the SARIF report
jobs:
  check:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: >
          npx --no-install zablab check stories --shard ${{ matrix.part }}/4
          --fuzz 5m --accept all --seed ${{ github.run_id }} --sarif zablab.sarif
      # A private repository needs code scanning for this step. Failures are shown beside the code without it, too.
      - uses: github/codeql-action/upload-sarif@v4
        if: ${{ !cancelled() && !github.event.repository.private && hashFiles('zablab.sarif') != '' }}
        with: { sarif_file: zablab.sarif, category: 'zablab-${{ matrix.part }}' }
      - uses: actions/upload-artifact@v7
        if: failure()
        with: { name: 'failures-${{ matrix.part }}', path: zablab-failures, if-no-files-found: ignore }
  # These commands only inform by default. With --strict, they fail the job for a problem, or if nothing was checked.
  configuration:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - if: hashFiles('zoo.cfg') != ''
        run: npx --no-install zablab diagnose zoo.cfg --strict && npx --no-install zablab measure zoo.cfg --strict
      # For client code in any language, give the command of its tests:
      # - run: npx --no-install zablab fuzz --exec "pytest test_lock.py" --strict
