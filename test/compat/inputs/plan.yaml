# What `npm run pin:release` asks of a release. See docs/internals/releasing.md.

# Runs in a copy of `files`. What it leaves there is recorded, except zablab-failures. `fails` requires exit code 1.
write: |
  zablab run pair.yaml --trace pair.ndjson && gzip -n pair.ndjson
  zablab run clients.yaml --history history.ndjson
  zablab run password.mjs --record program.ndjson
  echo 'create /a one' | zablab shell --record shell.ndjson
  echo 'create /a=1' | zablab serve --port 0 --record served.ndjson
  zablab shrink split.yaml --out split.zsim
  zablab shrink split.yaml --find lost-write --out written.yaml
  zablab explore one-write --bound writes=1 --states 100 --save search.bin || test $? = 3
  zablab fuzz --profile elections --runs 2 --results results.ndjson
  zablab fuzz --profile elections --runs 4 --shard 1/2 --results half.ndjson
  fails zablab fuzz --bug half-is-a-quorum --profile split-brain --servers 4 --runs 2 --results failed.ndjson
  fails zablab fuzz lock.mts --runs 3 --results lock-results.ndjson
  fails zablab fuzz named.mjs --runs 2 --results invariant-results.ndjson
  mv zablab-failures/named-*.zsim invariant.zsim
  fails zablab fuzz unsynced.cfg --faults powerOff --runs 3 --results guarantees.ndjson
  mv zablab-failures/unsynced-*.zsim guarantee.zsim
  zablab fuzz --exec 'node client.cjs once' --faults loseReply --results exec-results.ndjson | sed -n '/^accepted:/,/reason/p' > accepted.yaml
  mv zablab-failures/exec-*.ndjson exec.ndjson

# Their correct answers go into homework.txt.
students: [Ada Lovelace, Bob, Zoë]
# `zablab view` makes a link of each.
links: [timed.yaml, overlap.yaml, split.zsim, invariant.zsim, shell.ndjson, pinned.yaml, fresh-five]

# Together these lines open each file. They run with `--json` in one folder, in this order. A word with spaces stands in double quotes.
open:
  - fuzz --exec "node client.cjs once" --faults loseReply --workers 1 --accept accepted.yaml
  - run buggy.yaml
  - fuzz claims.mjs --runs 2 --workers 1
  - run clients.yaml
  - run crash.yaml
  - run everything.yaml
  - report exec-results.ndjson
  - run exec.ndjson
  - check exercises.csv
  - report failed.ndjson
  - replay guarantee.zsim
  - report guarantees.ndjson
  - report half.ndjson
  - check-history history.ndjson
  - check homework.txt
  - report invariant-results.ndjson
  - replay invariant.zsim
  - report lock-results.ndjson
  - run lock.mts
  - run missed.yaml
  - fuzz named.mjs --runs 2 --workers 1
  - run overlap.yaml
  - diff pair.ndjson.gz pair.yaml
  - run pair.yaml
  - run password.mjs
  - run pinned.yaml
  - run procedure.yaml
  - run program.ndjson
  - report results.ndjson
  - check rollout.yaml --no-built-in
  - explore one-write --bound writes=1 --save search.bin
  - run served.ndjson
  - run shell.ndjson
  - run sites.yaml
  - run split.yaml
  - replay split.zsim
  - run throws.mjs
  - run timed.yaml
  - check unsynced.cfg
  - run written.yaml
  - check zoo.cfg --no-built-in
