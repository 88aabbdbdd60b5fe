# What the manual promises to programs. A change that removes something from this file needs an upgrade step in
# docs/upgrading.md, and a new export needs a place in docs/reference/api.md.

# `zablab/scenarios` has the exports of `zablab`. The entries of test runners have those of `zablab/test`, and `invariant`.
exports:
  zablab: [
    Account, after, answeredAre, applySettings, at, AuthoredAction, AuthoredEnsemble, AuthoredEpochs,
    AuthoredExpectation, AuthoredFault, AuthoredLatency, AuthoredLog, AuthoredMode, AuthoredRequest, AuthoredState,
    AuthoredStep, AuthoredTarget, AuthoredTargets, AuthoredWhen, AuthoredWrite, beginRun, blockPort, Bound,
    breaksAre, bridge, Capsule, capsuleOf, casesOf, close, CountedVerdict, cut, cutOneWay, delay, dropPackets,
    ElectionEntry, epochIs, establishedIs, establishedLeader, EventKind, eventsOfInstant, every, expectation,
    ExpectationResult, explainFailure, Explanation, Exploration, failDisk, Failure, fillDisk, flap, flipByte,
    followersAre, forget, freeDisk, fuzzCase, FuzzCase, FuzzOptions, heal, healAll, hold, HoldOfMessage,
    holdOfMessage, holdsAre, InterventionOptions, kill, KnownBug, lag, Language, lasting, leaderIs, letGo, Line,
    logIs, loseDisk, loseName, majoritiesRing, Mistake, modeIs, narrateAll, newAddress, once, open, OpenBugs, Outage,
    outageIs, partition, Path, pause, PlainStory, Played, PlayOptions, playStory, Position, positionAfterEvent,
    powerOff, reachedAre, read, readCapsule, readIntervention, readStory, repairDisk, Replay, replayCapsule,
    ReplayOptions, reset, ResolvedScenario, resolveScenario, restart, restoreName, ResultDocument, resultDocument,
    resume, ring, RivalLeaders, RunOptions, RunParts, RunResult, runScenario, Scenario, ScenarioError,
    ScenarioWarning, seedOfCase, ServerResult, setClock, Setting, SettingValues, settle, ShrinkOptions, shrinkStory,
    Shrunk, slowDisk, start, stateIs, Story, StoryCase, storyNamed, StoryText, sync, SyncEntry, syncIs, tell,
    tellError, Text, thenAfter, Time, unansweredAre, valueIs, Verdict, WatchedEvent, withInterventions, write,
    writeCapsule, writeIntervention, writeStory, ZabRun, ZabStates, zxidIs
  ]
  zablab/sim: [
    Actor, ClockReading, Decisions, Digest, Disk, DiskOperationKind, Fault, InitialDiskContents, Input, Observation,
    Outbox, Pending, ProcessId, ProcessStates, PropertyVerdict, SeenObservation, SharedLog, Trace, TraceRow,
    Vocabulary, World, WorldOptions
  ]
  zablab/model: [BugMode, hasBug, NamedRelease, Stat, SyncMode, SyncRule]
  zablab/serve: [Ensemble, serve, ServeOptions]
  zablab/recipes: [
    acquireLock, acquireReadLock, acquireSimpleLock, acquireWriteLock, Agreed, askSites, AtMostOne, becomeLeader,
    changeConfiguration, Client, closeBarrier, configurationOf, decide, doAsMaster, ensure, enterTogether, Fenced,
    joinGroup, joinQueue, Leadership, leaveTogether, Lock, membersOf, Name, newId, OnlyOnce, openBarrier, ownName,
    passBarrier, put, RecipeClient, SynchronousQueue, take, Together, vote, ZooKeeper
  ]
  zablab/fast-check: [
    always, anyFaultPlan, anyStory, asserting, atEnd, breachOf, Claim, ClaimEvent, FaultPlanConstraints, FaultWord,
    faultWords, never, sometimes, StoryConstraints, within
  ]
  zablab/test: [
    always, AnsweredWrite, anyFaultPlan, anyStory, assertHolds, asserting, assertInvariant, atEnd, Claim, ClaimEvent,
    ClaimInvariant, ClaimView, CommittedTransaction, DrawnInvariant, DrawnOptions, EnsembleView, FaultView,
    HoldsOptions, InvariantOptions, LoggedTransaction, never, ProgramInvariant, Scenario, ServerView, sometimes,
    TestOptions, VoteView, within, WriteView
  ]

flags:
  run: [
    --accept, --bugs, --detail, --do, --faults, --fuzz, --history, --json, --junit, --long, --max-faults, --record,
    --release, --sarif, --seed, --servers, --set, --story, --summary, --trace, --until
  ]
  list: [--all, --json]
  view: [
    --article, --bugs, --do, --export, --json, --open, --page, --port, --release, --seed, --servers, --set, --strict,
    --until
  ]
  shell: [--bugs, --connect, --record, --release, --seed, --servers, --set, --story, --strict]
  diff: [--bugs, --do, --json, --release, --seed, --servers, --set, --until]
  serve: [
    --bugs, --control, --control-host, --host, --json, --port, --record, --release, --seed, --servers, --set,
    --stopped, --story, --strict
  ]
  check: [
    --accept, --bugs, --built-in, --detail, --exclude, --faults, --fuzz, --homework, --json, --junit, --max-faults,
    --no-built-in, --page, --release, --sarif, --seed, --servers, --set, --shard, --summary, --until, --workers
  ]
  check-history: [--failed-cas, --initial, --json, --reads, --states]
  diagnose: [--bugs, --do, --json, --out, --release, --seed, --servers, --set, --strict, --until]
  measure: [
    --bugs, --json, --max, --max-rounds, --out, --picture, --release, --runs, --seed, --servers, --set, --strict
  ]
  fuzz: [
    --accept, --bug, --bugs, --client, --detail, --do, --exec, --faults, --find, --for, --full, --json, --junit,
    --max-faults, --only, --out, --page, --profile, --queue, --release, --results, --runs, --sarif, --search, --seed,
    --servers, --set, --shard, --strict, --summary, --timeout, --tolerate, --under, --until, --workers
  ]
  explain: [--bugs, --do, --find, --json, --release, --seed, --servers, --set, --strict, --until]
  shrink: [
    --bugs, --do, --faults, --find, --json, --max-faults, --out, --release, --seed, --servers, --set, --strict,
    --until
  ]
  replay: [--json, --strict]
  explore: [
    --bound, --bugs, --detail, --do, --json, --out, --release, --save, --seed, --servers, --set, --states, --until,
    --within
  ]
  report: [--json, --junit, --out, --sarif, --strict, --summary]
  worker: [--queue, --workers]
  conform: [
    --bugs, --do, --java, --json, --junit, --out, --real, --release, --sarif, --seed, --servers, --set, --summary,
    --until
  ]

names:
  verbs: [
    kill, powerOff, restart, start, pause, hang, resume, clock, newAddress, lag, settle, cut, heal, partition, flap,
    bridge, ring, majoritiesRing, blockPort, delay, slow, reset, forget, dropPackets, loseName, restoreName,
    ownAddress, hold, letGo, slowDisk, failDisk, repairDisk, fillDisk, freeDisk, flipByte, loseDisk, restoreDisk,
    ignoreSyncs, expire, disconnect, isolate, moveClient, loseRequest, loseReply, commitLate, write, read, sync,
    open, close, create, set, delete, get, children, exists, multi, watch, reconfig, closeSession, killClient,
    pauseClient
  ]
  events: [
    roundStarted, roundAdopted, voteCompared, voteChanged, voteRecorded, notificationIgnored, quorumSeen,
    leaderUnconfirmed, finalizeWaitStarted, finalizeWaitRenewed, finalizeWaitBroken, finalizeWaitExpired, backedOff,
    stateChanged, connectionEstablished, connectionLost, bindFailed, portBound, challengeLost, challengeWon,
    handshakeTimedOut, messageOverwritten, lastMessageResent, diskLoaded, startRefused, phaseChanged, snapshotTaken,
    leaderStarts, learnerConnects, connectFailed, learnerRegistered, epochProposed, ackEpochSent, epochRefused,
    ackEpochReceived, learnerAhead, epochEstablished, syncDecided, syncReceived, truncated, databaseReplaced,
    newLeaderAckSent, newLeaderAckReceived, leaderEstablished, learnerReady, proposed, appended, logSynced, ackSent,
    ackCounted, committed, applied, fastForwarded, logWriterDied, logUnreadable, protocolViolation, steppedDown,
    leaderLost, learnerDropped, clientAsks, clientAnswered, clientFails, configurationLoaded, configurationSeen,
    configurationActivated, handedOver, configurationWritten, sessionChanged, requestAnswered, requestLost,
    watchFired, sessionExpired, relayed, relayClosed, clientDisturbed, treeChanged, limitExceeded, readOnlyRefused,
    clientTurnedAway, clientAhead, start, boot, kill, exit, powerOff, pause, resume, hang, clockChange, diskFault,
    linkCut, linkHeal, retransmitted, messageHeld, messageReleased
  ]
  messages: [
    handshake, notification, followerInfo, leaderInfo, ackEpoch, diff, trunc, snap, newLeader, upToDate, proposal,
    ack, commit, inform, ping, request, revalidate, revalidated, sync, connectRequest, connectResponse,
    clientRequest, clientReply, openSession, sessionOpened, ask, answer, watchEvent
  ]
  properties: [
    leadership uniqueness, integrity, agreement, total order, prefix consistency, local primary order,
    applied is committed,
    global primary order, primary integrity, nothing answered is lost, leader completeness, truncation durability,
    history consistency, one transaction per zxid, log matching, contiguity, restart preserves acknowledged state,
    epochs never decrease, a new epoch is higher, proposals are synced before their ACK,
    committed is on a quorum of disks, history is synced before the ACK of NEWLEADER,
    history is applied before serving, no protocol violation, one elected leader per round, counted votes were cast,
    quorum behind a decision, vote order is consistent, a leader counts itself, equal trees,
    no ephemeral outlives its session, a live session does not expire, a session resumes if it is open,
    only a leader expires sessions, a new leader restarts each session timeout, no client sees an older state,
    an event comes before the data, answers are current, replies match the reference, events match the reference,
    writes keep their client order, client connections end for a reason, the tree is kept in order,
    one configuration per version, configuration never goes back, configurations form a chain,
    no leader under an older configuration, a learner follows its configuration, one change at a time,
    no commit after a hand-over, a change ends, a leader is established, a request is answered,
    a write reaches every server, a watch fires, a silent session expires, timeouts are kept, vote changed,
    round adopted, last wait restarted, last wait interrupted, joined a running ensemble,
    connection left to the higher id, elected but not established, stepped down, zxid counter used up,
    two servers are LEADING, two leaders are established, epoch refused, server ahead of its leader,
    synchronised by DIFF, synchronised from disk, synchronised by SNAP, history truncated, joined under load,
    observer up to date, late NEWLEADER ACK not counted, logged transactions applied, applied before synced,
    snapshot after snapCount transactions, slow follower dropped, a proposal survives its leader, a proposal is lost
  ]
  bugs: [
    ack-outlives-log, ZOOKEEPER-4882, deleted-log-stays-open, leads-without-epoch, ZOOKEEPER-5094,
    trunc-of-committed, ZOOKEEPER-1549, trunc-keeps-next, ZOOKEEPER-2099, snap-keeps-log, trunc-after-snap,
    restart-forgets-pending, pending-blocks-joining, activated-before-commit, old-quorum-still-needed,
    config-write-may-fail, observer-keeps-leader, stale-vote-for-joiner, epoch-by-old-quorum, joiner-round-ignored,
    joiner-ahead-blocks, vote-for-removed-server, late-voter-unanswered, observer-acks-without-log,
    proposal-replaces-config, returned-session-writes, child-lost-in-replay, ZOOKEEPER-1419, ZOOKEEPER-975,
    ZOOKEEPER-1514, ZOOKEEPER-480, ZOOKEEPER-335, ZOOKEEPER-1343, ZOOKEEPER-1192, ZOOKEEPER-2959, ZOOKEEPER-1144,
    ZOOKEEPER-1270, ZOOKEEPER-596, bump-zxid-before-quorum, ZOOKEEPER-2845, ZOOKEEPER-3911, ZOOKEEPER-4643,
    ZOOKEEPER-4646, ZOOKEEPER-1282, log-writer-first, ZOOKEEPER-4394, ZOOKEEPER-3023, ZOOKEEPER-4712, ZOOKEEPER-3642,
    ZOOKEEPER-2355, ZOOKEEPER-962, ZOOKEEPER-1154, ZOOKEEPER-1156, ZOOKEEPER-1319, ZOOKEEPER-1136, ZOOKEEPER-1551,
    no-rollover, ZOOKEEPER-2247, ZOOKEEPER-1699, ZOOKEEPER-1783, ZOOKEEPER-1807, ZOOKEEPER-2172, ZOOKEEPER-2212,
    ZOOKEEPER-2819, ZOOKEEPER-1208, ZOOKEEPER-1367, ZOOKEEPER-1412, ZOOKEEPER-1496, ZOOKEEPER-3125, ZOOKEEPER-3145,
    replay-one-more, ZOOKEEPER-1653, ZOOKEEPER-1573, ZOOKEEPER-1513, ZOOKEEPER-2678, ZOOKEEPER-4858, ZOOKEEPER-1732,
    ZOOKEEPER-3104, ZOOKEEPER-2418, ZOOKEEPER-4785, ZOOKEEPER-4409, ZOOKEEPER-4925, ZOOKEEPER-1366, ZOOKEEPER-2872,
    ZOOKEEPER-3756, ZOOKEEPER-3829, ZOOKEEPER-4846, ZOOKEEPER-1506, ZOOKEEPER-2164, ZOOKEEPER-3991, ZOOKEEPER-4728,
    ZOOKEEPER-1633, ZOOKEEPER-2332, ZOOKEEPER-3644, ZOOKEEPER-3140, half-is-a-quorum, decide-without-quorum,
    count-any-round, never-change-vote, ignore-higher-rounds, no-finalize-wait, ignore-decided-servers,
    keep-every-connection, forget-accepted-epoch, forget-current-epoch, promise-twice, epoch-is-round,
    vote-ignores-zxid, vote-by-id, no-trunc, skip-initial-history, ack-before-sync, own-ack-at-proposal,
    commit-out-of-order, observers-count, epoch-not-in-zxid, no-step-down, deliver-at-proposal,
    commit-queue-survives, apply-twice, commit-with-old-quorum, commit-with-new-quorum, establish-with-old-quorum,
    commit-after-hand-over, two-changes-at-once, version-counts-up, activate-older, pending-not-stored,
    learners-expire, local-sync, clock-of-each-server, expiry-outlives-role, sessions-not-taken-over,
    timeouts-not-restarted, ignore-zxid-seen, answer-before-event, watch-gap, version-of-applied-znode,
    multi-not-undone, first-touch-only, ephemerals-not-indexed, watch-fires-again, moved-session-writes,
    ended-session-resumes, acked-proposal-times-out, ended-session-connected
  ]
  stories: [
    ack-before-sync, ack-outlives-log, ack-outlives-log-by-network, activated-before-commit, all-at-once,
    child-lost-in-replay, cut-off-master, deleted-log-stays-open, election, force-sync-off, fresh-five, full-disk,
    groups, grow-at-once, grow-by-restarts, half-is-a-quorum, herd, joiner-round-ignored, late-voter-delays-election,
    late-voter-unanswered, lost-create, move-splits, observers, one-write, paused-leader, replace-dead-server,
    restart-forgets-pending, resync-diff, resync-disk, resync-snap, resync-trunc, rolling-restart, rolling-upgrade,
    scale-down-and-up, split-brain, stale-read, stale-vote-for-joiner, standalone, three-to-five, trunc-keeps-next,
    trunc-of-committed, two-holders, vote-for-removed-server, vote-ignores-zxid, watch-once, weights,
    wiped-server-votes, zookeeper-2099, zookeeper-4643
  ]

profiles: [all, split-brain, elections, recovery, disk, network, sessions, clients, reconfig, writes, everything]

# By a command line that shows them with --json, and then by the path of an object. `*` is an item of a list.
# The lines run in their order, in one folder.
json:
  run one-write:
    .: [
      version, build, ok, verdict, checked, digest, leader, servers, outages, expectations, properties, warnings,
      rivalLeaders, writes, staleReads, staleReadCount, twoHolders, lateServers, waiting
    ]
    writes: [lost]
    expectations.*: [met]
    properties.*: [exercised]
    checked.*: [
      subject, name, file, verdict, summary, command, judged, failures, missed, warnings, idleSteps, acceptedBugs,
      knownBugs
    ]
    checked.*.judged.*: [kind, name, runs, wait]
  run idle.yaml:
    expectations.*: [met, unjudged]
    checked.*.missed.*: [kind, name, sentence, file, line, column]
  run roll.yaml:
    .: [roll]
  run split.yaml:
    .: [report]
    report: [harms, argument, continuations, damage, mistake, story, needs, causes, real]
    report.harms.*: [name, atMs, text]
    report.argument.*: [holds, servers, text, name, stake]
    report.mistake: [names, text]
    report.causes.*: [atMs, text, role]
  fuzz split.yaml --runs 1 --workers 1 --results results.ndjson:
    .: [
      ok, digest, runs, verdicts, properties, failures, faultKinds, maxFaults, stoppedProcedures
    ]
    failures.*: [shrunk]
    failures.*.shrunk: [isOutOfTime]
    checked.*.failures.*: [
      sentence, file, line, column, kind, name, run, seed, runs, condition, steps, atMs, explanation, values,
      knownBug, report, saved, output, commands, link
    ]
    checked.*.failures.*.commands: [repeat, shortest, replay, shrink, explain, view]
  fuzz --runs 30 --workers 1:
    checked.*.knownBugs.*: [bug, runs, harm, properties, run, command]
  report results.ndjson:
    .: [notFound, splitBrain, known, countedTwice]
  check roll.yaml --no-built-in:
    .: [ok, passed, failed, wrong, stories, programs, skipped, homework]
  explain split.yaml:
    .: [verdict, violated, atMs, chain, knownBug, waiting, report]
  explain one-write:
    .: [elections]
    elections.*: [winner, atMs, decidedBy, statements]
  diff one-write --release 3.4.14:
    .: [equal, difference]
  measure --runs 1 --servers 1:
    .: [ok, measurements]
  diagnose zoo.cfg:
    .: [
      text, answer, sound, failures, unknown, fetch, risks, advice, faults, notes, seed, servers, release, problems,
      leaders, outages, lateServers, waiting, sessions, data, cause, causes, remedy, repair, next
    ]

# The same, for commands that take seconds or need real ZooKeeper.
slowJson:
  shrink split.yaml:
    .: [harms, report]
  replay failure.zsim:
    .: [ok, breaks, exact, fidelity, report]
  explore one-write --states 20:
    .: [complete, states, violated, capsule, leftOut, expected, properties]
  diagnose paused-leader:
    .: [text, verdict]
    remedy: [kind, use, solves, price, setting, value, better]
  diagnose logs:
    .: [text, answer, leaders, outages, statements, healthy, advice, fetch, clocks]
    leaders.*: [id, epoch, from, to]
    outages.*: [from, to, lastedMs, endUnknown, cause]
    statements.*: [topic]
  diagnose disks:
    .: [text, answer]
    servers.*: [unknownFiles, certain, wouldStart, lastZxid]
  fuzz roll.yaml --find split-brain --runs 3 --workers 1:
    .: [found, splitBrain]
  fuzz roll.yaml --max-faults 1 --runs all --faults clock --workers 1:
    singleFaults: [faults, tried, harm, runs, kinds, servers, moments, lengthsMs, worst]
    levels.*: [stopped]
    guarantees.*: [
      name, faults, cause, capsule, result, fails, faultKinds, causeKind, bugs, remedy, command, excuse, withHealthyDisks,
      excused
    ]
    tried.*: [voters, mayBeDown, failoverMs, singleFaults, allSingleFaults, combinations, faultsMax, complete]
  fuzz --exec CLIENT --faults loseReply:
    .: [ok, failures, unfired, missedWrites, known]
    failures.*: [atEnd]
  conform rolling-upgrade --real /usr/share/java/zookeeper.jar:
    stories.*: [
      answer, compared, difference, before, error, race, harmVerdict, harms, helps, obstacles, unseen, violated
    ]

# Fields that only rare runs have, by the file that declares them.
rareJson:
  apps/conform/lockstep/difference.ts: [recorded]
  apps/conform/lockstep/harms.ts: [readAtUs]
  cli/commands/check/checkResult.ts: [path, line, label]
  cli/commands/run/run.ts: [wayOn]
  cli/output/report/inquiry.ts: [goesAwayWithout, budgetRanOut]
  cli/output/report/judgedRuns.ts: [longestMs, excusedMs, countedMs, claimRuns]
  scenarios/run/real/fidelity.ts: [approximations]
  scenarios/run/resultDocument.ts: [assumed]
  search/damage/neededSettings.ts: [name, value, usual]
