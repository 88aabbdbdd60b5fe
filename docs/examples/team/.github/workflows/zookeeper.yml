name: zookeeper
on: [push, pull_request]
jobs:
  check:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: npm test
      - if: github.event_name == 'pull_request'
        run: |
          git fetch --depth 1 origin "$GITHUB_BASE_REF"
          git show FETCH_HEAD:conf/zoo.cfg > old.cfg
          npx --no-install zablab check rollout.yaml --fuzz 50 --accept all
      - uses: actions/upload-artifact@v7
        if: failure()
        with: { name: failures, path: zablab-failures, if-no-files-found: ignore }
