name: zookeeper
on: [push, pull_request]
jobs:
  check:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 22, cache: npm }
      - run: npm ci
      - run: npm test
      - uses: actions/upload-artifact@v7
        if: failure()
        with: { name: failures, path: zablab-failures, if-no-files-found: ignore }
