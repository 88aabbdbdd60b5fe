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
  zablab fuzz --exec 'node client.cjs once' --faults loseReply --results exec-results.ndjson | sed -n '/^accepted:/,/reason/p' > accepted.yaml
  mv zablab-failures/exec-*.ndjson exec.ndjson

# Their correct answers go into homework.txt.
students: [Ada Lovelace, Bob, Zoë]
stories: [everything.yaml, pair.yaml, missed.yaml, timed.yaml, written.yaml, overlap.yaml]
capsules: [split.zsim]
findings: [invariant.zsim]
links: [timed.yaml, overlap.yaml, split.zsim, invariant.zsim, shell.ndjson, fresh-five]

# A value for each key of --set that no recorded release has.
settings: { fixes: restart-forgets-pending, electionPortBindRetry: '0', quorumListenOnAllIPs: 'true' }

# They run in one folder, in this order. Words with spaces are in double quotes, and each " < " begins a line of standard input.
commands:
  - list lost write --json
  - run --servers 5 --do "10s partition leader" --json
  - run timed.yaml --json --junit run.xml --sarif run.sarif --summary run.md
  - run procedure.yaml --json
  - run --release 3.6.3 --json
  - list 3.6.2 --json
  - fuzz crash.yaml --max-faults 1 --faults kill --runs all --workers 1 --json
  - run pair.yaml --long
  - run sites.yaml --json
  - run --do "5s blockPort all election" --do "10s kill leader" --json
  - diagnose --do "0s ownAddress all loopback" --do "1s start all" --json
  - run password.mjs --fuzz 4 --faults kill --max-faults 1 --accept all --json
  - check sites.yaml --no-built-in --fuzz 4 --workers 1 --faults kill,partition --max-faults 2 --accept all --json
  - fuzz crash.yaml --runs 4 --workers 1 --faults kill --max-faults 1 --json
  - shrink split.yaml --faults partition --max-faults 2 --out limited.yaml --json
  - run missed.yaml --json
  - run split.yaml --json
  - run program.ndjson --json
  - run shell.ndjson --json
  - run served.ndjson --json
  - run exec.ndjson --json
  - run password.mjs --story crash.yaml --record again.ndjson --json
  - run password.mjs --fuzz 2 --json
  - run throws.mjs --fuzz 2 --json
  - run lock.mts --fuzz 3 --json
  - diff pair.ndjson pair.yaml --json
  - view --article --page https://example.org/zablab/ --json
  - serve --port 0 --strict --json < create /a=1 < verdict < quit
  - check homework.txt --json
  - check claims.mjs crash.yaml password.mjs --no-built-in --fuzz 3 --workers 1 --json
  - check named.mjs throws.mjs missed.yaml --no-built-in --fuzz 2 --workers 1 --json
  - check buggy.yaml lock.mts --no-built-in --fuzz 8 --workers 1 --json
  - check-history history.ndjson --json
  - diagnose zoo.cfg --json
  - diagnose split.yaml --json
  - measure crash.yaml --runs 1 --json
  - measure crash.yaml --runs 1 --set tickTime=200,500 --json
  - check rollout.yaml --no-built-in --json
  - explain pair.yaml --json
  # Before the next line, with which a later build adds its own runs to the file.
  - report results.ndjson --strict --json
  - fuzz --profile elections --runs 4 --workers 1 --results results.ndjson --json
  - fuzz --profile elections --only 3 --json
  - fuzz --bug half-is-a-quorum --profile split-brain --servers 4 --runs 2 --workers 1 --json
  - fuzz split.yaml --find split-brain --runs 2 --workers 1 --json
  - fuzz claims.mjs --runs 3 --workers 1 --json
  - fuzz named.mjs --runs 2 --workers 1 --out of-invariant --json
  - fuzz throws.mjs --runs 2 --workers 1 --out of-program --json
  - fuzz --exec "node client.cjs once" --faults loseReply --workers 2 --accept accepted.yaml --json
  - explain written.yaml --json
  - explain buggy.yaml --do "0s partition 1,2|3,4" --json
  - shrink split.zsim --out short.yaml --json
  - replay split.zsim --json
  - replay invariant.zsim --json
  - explore one-write --bound writes=1 --save search.bin --json
  - report half.ndjson --json
  - report failed.ndjson lock-results.ndjson invariant-results.ndjson --json
  - report exec-results.ndjson --strict --json
  - conform one-write --real missing --java=-Xmx64m --do "1s kill 1"
