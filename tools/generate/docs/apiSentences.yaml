# The sentence of each export in docs/reference/api.md whose comment does not give one. It continues the name.
# Where two exports share a name, the key is `name in FILE`.

# Steps and expectations
after: returns a step that happens after an event, which is written as one line.
at: returns a step that happens at a time of the run.
every: returns a step that is repeated.
once: returns a step that happens when an event has occurred, or `wait` later.
thenAfter: returns a step that happens this long after the previous one.
lasting: returns the fault with a time after which it ends.
expectation: returns the action that checks an expectation.
start: starts servers.
restart: kills servers and starts them again.
kill: crashes servers. What they have written stays.
powerOff: cuts the power of servers, which loses what is not synced.
pause: stops servers, as a long garbage collection does.
resume: continues paused servers.
setClock: changes the rate of clocks, or makes them jump.
open: opens a session that stays open.
close: closes the session that `open` began.
write: lets a client write a value through a server.
read: lets a client read a value through a server.
sync: lets a client wait until its server has caught up with the leader.
cut: cuts the link between two servers in both directions.
cutOneWay: cuts the link from one server to another.
heal: repairs the link between two servers.
healAll: repairs all links.
delay: sets the latency between two servers.
flap: lets a link go down and up until it heals.
reset: resets the connections between two servers.
forget: lets a firewall drop the connections of two servers without notice.
dropPackets: loses packets between two servers. TCP sends them again, so they arrive late.
partition: splits the network into sides.
bridge: splits the network in two, and leaves one server connected to both sides.
ring: connects each server only to its two neighbours.
majoritiesRing: connects each server to a different majority.
blockPort: keeps other servers from one port of a server.
newAddress: gives the host of a server another IP address.
loseName: keeps the names of servers from resolving.
restoreName: lets the names of servers resolve again.
letGo: releases the messages that `hold` keeps.
settle: ends all faults of these servers, and cuts off the others.
slowDisk: sets the latency of disk operations.
failDisk: fails the next `failures` disk operations, by default all until `repairDisk`.
repairDisk: ends the failures of disks.
fillDisk: leaves no space on disks.
freeDisk: makes space on full disks.
loseDisk: replaces disks with empty ones.
flipByte: corrupts a log record, an epoch file or a snapshot on the disks of servers.
answeredAre: expects that the writes to these paths were answered.
unansweredAre: expects that a write to each of these paths was not answered.
breaksAre: expects that these properties are violated.
holdsAre: expects that these properties hold.
reachedAre: expects that the run has reached these coverage goals.
epochIs: expects the epochs of servers.
establishedIs: expects which leader a quorum has accepted.
leaderIs: expects which server is elected.
followersAre: expects which servers follow the leader.
logIs: expects how a log ends, or what it holds and lacks.
modeIs: expects the role in which a server serves.
stateIs: expects the states of servers.
outageIs: expects how long the longest outage has lasted.
syncIs: expects how a learner was last synchronised.
valueIs: expects the value that a server has at a path.
zxidIs: expects the last transaction that servers have applied.

# Stories
Scenario: is a story, with the same fields as a story file.
Story: is a built-in story.
StoryGroup: is a heading in the list of built-in stories.
StoryText: is a story that was read, with the positions of its parts in the text.
StoryTexts: holds the title, question and answer of a story.
stories: lists the built-in stories.
storyTitles: lists the names and titles of the built-in stories that teach, without loading them.
storyNamed: returns the built-in story with this name, or undefined. It also finds the stories about bugs.
loadStory: loads one built-in story, or returns null if none has this name.
readStory: >-
  reads a story from YAML or JSON text. If the text is invalid, it throws a `ScenarioError` with the line and column. A `roll` or a site
  becomes plain steps. A story with `forEach` or a `zooCfgFile` stays as it is written; give it to `casesOf`.
casesOf: >-
  turns a story with `roll`, `sites`, `forEach` or `zooCfgFile` into its cases, each with a `name` and a `story` of plain steps. The function
  gets the name of each file, and returns its text, as in `casesOf(story, (name) => readFileSync(name, 'utf8'))`. A file that cannot work keeps each case from passing.
writeStory: writes a story as YAML.
writeSteps: returns the steps of a story as YAML, without indentation.
checkScenario: returns the value as a story, or throws a `ScenarioError`.
jsonSchema: returns the JSON Schema of stories, in draft 2020-12.
resolveScenario: validates a story and fills in its defaults. The result is what `runScenario` takes.
resolveListed: does what `resolveScenario` does, for a story without a `zoo.cfg` or decisions.
ResolvedScenario: is a checked story with its defaults filled in.
UndecidedScenario: is a story without `decisions`.
ListedScenario: is a story that lists its servers instead of having a `zoo.cfg`.
RunDescription: is the plain data that determines a run.
Expectation: is a claim that is checked when its step comes.
AuthoredEnsemble: is the `ensemble` of a story.
AuthoredServerList: is an ensemble that lists its servers and settings.
AuthoredZooCfg: is an ensemble that is given as the text of `zoo.cfg`.
AuthoredEpochs: names the epochs that an expectation demands.
AuthoredExpectation: is an expectation as a story writes it.
AuthoredLog: is what an expectation demands of a log.
AuthoredStep: is a step of a story, which has a time and an action.
AuthoredTargets: names one server or several.
AuthoredWhen: names the event that a step waits for.
AuthoredWrite: holds the fields of a `write` step.
AuthoredLatency: is a constant such as `2ms`, a range such as `1ms..3ms`, or a skewed distribution.
Text: is one text for both languages, or one for each.
Time: is a number with a unit, such as `1.5s`.
Path: lists the keys and indices that lead to a part of a story.
ScenarioError: reports an error in a story, with its place.
ScenarioWarning: reports something doubtful in a story.
isAboutOption: returns whether an error is about an option such as `--set`, and not about the file.
applySettings: changes a story as `--set` does.
applyChanges: changes a story as `--set` and `--do` do, but keeps its format.
Setting: is one change of `--set`.
SettingKey: is a key of `--set`.
settingKeys: lists the keys of `--set`.
notText: returns the error for a file that is not text.
tooLarge: returns the error for a file that is too large for a story.
STORY_BYTES_MAX: is the size of the largest story file.
readTimeFrom: reads a time such as `1.5s` as microseconds, and refuses one below `minUs`.
storyFromLink: reads the story in a link.
storyToLink: packs a story for a link. A dozen steps take about 500 characters.
Start: is the start of a server.
startTimes: returns when the servers of a story start.
FirstQuorum: describes the first quorum to start, and the leader that it elects.

# Interventions
withInterventions: adds faults and requests at exact moments, as `--do` does, but keeps the story's format.
InterventionOptions: holds the options of `withInterventions`.
positionAfterEvent: returns the number after the slash of an intervention that directly follows an event.
eventsOfInstant: counts the events of an instant, up to and including the event of a given trace entry.
holdOfMessage: returns the `hold` for the message that a trace entry sends, or null if it sends none.
HoldOfMessage: holds the fields by which a `hold` finds exactly one message.
momentAt: returns the fields of a step that happens at this time.
PossibleFault: is a verb, with the reason if it is not possible now.
ServerFacts: is what `possibleFaults` needs to know of a server.
InterventionGroup: is the menu in which a verb appears.
InterventionName: is a verb that an intervention can have.
InterventionVerb: describes the arguments of a verb.
interventionVerbs: lists the verbs in the order of menus and help.
targetWords: lists the roles by which an intervention can name a server.

# Runs
runScenario: runs a story to its end.
beginRun: returns a run at virtual time 0. You can advance the run, inspect it, and fork it into independent copies.
resultOf: returns the result of a run so far.
RunOptions: holds the options of `runScenario` and `beginRun`.
RunResult: holds the state of the servers, the elections, and the results of all expectations and properties at the end of a run. `verdict` says whether the run passed, failed or has no verdict, and `account` lists the reasons. `isOk` is true if the run passed.
Account: lists what was asked of a run, and what happened to each of it.
Entry: is one thing in an account, which was seen, was missed or is bad.
Remark: is an entry that was missed or is bad.
Verdict: is `passed`, `failed` or `noVerdict`.
verdictOf: computes the verdict of an account.
badIn: lists what makes an account fail.
missedIn: lists what keeps an account from a verdict.
together: merges the accounts of the runs of a search.
remarkText: puts such an entry into a sentence.
ServerResult: is the state of a server at the end of a run. Fields are null while it is down.
ExpectationResult: says whether an expectation was met, and what was found instead.
ResultDocument: is what `zablab run --json` prints.
resultDocument: returns what `zablab run --json` prints.
KnownBug: names the bug behind a violation, and the release that fixes it.
OpenBugs: says on which open bugs of ZooKeeper a result depends.
Chronicle: holds the elections, synchronisations and other facts that a run has recorded.
claimOf: returns what an expectation claims about a run.
PropertyResult: says whether a property was violated, held, or had nothing to check.
propertyResult: returns the result of a property from its verdict.
byResult: groups properties by their result.
Outages: holds the outages of a run, and the times with several leaders.
OutageCause: is the reason for an outage.
outageText: returns the message about the cause of an outage.
ownProperty: defines a property for `runScenario`, `beginRun` and `breachOf`. It is [deprecated](invariants.md#deprecated-forms).
OwnPropertyDefinition: names the events that a property watches, the state that it keeps, and how it checks them.
EventKind: is the name of an event.
ZabStates: gives the state of each server and client at one instant.
establishedLeader: returns the leader that a quorum has accepted, or null. Of several it returns that of the highest epoch.
modeOf: returns the role in which a server serves, or `looking` if it does not serve.
serverAt: returns a server, or null if it is down.
LossReason: is the reason why a session was lost.
LostSession: is a session that was lost, with its reason.
lostSessions: returns the sessions that a recording loses, in order.
isRecorded: returns whether a file begins like one of `--record`.
readRecorded: reads a file of `--record` as a story.
RecordedPart: describes one part of a recording. Each `reset` begins another.
RECORDED_BYTES_MAX: is the size of the largest recording.
VERSION: is the version of zablab.

# Sentences
Language: is English or Simplified Chinese.
languages: lists the languages of zablab.
textIn: returns an author's text in a language.
Catalogue: holds all sentences of one kind in one language.
ParamsOf: gives the parameters of a sentence.
sayIfHere: does what `sayFrom` does, but returns null for a sentence that is not loaded.
Message: is a sentence as plain data, in no language.
MessageId: identifies a sentence.
Mistake: is a message about an error in an input.
Mistakes: is the catalogue of sentences about errors in inputs.
Telling: is the catalogue of sentences about a run.
TellingMessage: is a message about a run.
Words: is a message about an expectation or a property.
alternatives: joins items as in `1, 2 or 3`.
list: joins items as in `1, 2 and 3`.
count: writes an amount with its noun, as in `3 servers`.
duration: returns the shortest text for a virtual duration.
grouped: writes a number as in `1,234,567`.
latencyText: writes a latency as a story does.
moment: writes a time of the run in seconds, with 0 to 6 decimals.
ordinal: writes a position as in `2nd`.
propertyName: returns the title of a property as a message.
propertySentence: returns what a property says as a message, which is empty for an unknown name.
tellError: writes an error as one line.
tellWarning: writes a warning as one line.
tellErrorFrom: writes an error as one line, from a catalogue that you have loaded.
tellWarningFrom: writes a warning as one line, from a catalogue that you have loaded.
Line: is a message about one entry of a trace.
Weight: says whether a line belongs to the summary or to the details.
Narration: is what a narration remembers of the trace entries that it has read.
copyNarration: copies a narration, so that it can continue in two ways.
narrate: reads the next trace entry, and returns its line if it has one.
narrateAll: turns the events of a trace into the lines of a narration. A line is plain data, which `tell` puts into words.
narrateEnding: returns the lines about the end of a run.
tell: returns the sentence for one line of a narration, in English or Chinese.

# Searches
fuzzCase: generates a random story from a seed, and runs it until it ends or violates a property.
FuzzCase: is a generated story with its outcome.
Convergence: says whether the servers recovered after the faults of a run.
describeSwarm: returns messages about the ensemble and the faults that were generated for a run.
ASSERTION: replaces the name of a property when an assertion of the model has failed.
Failure: is the first violation of a run.
knownBugBehind: returns the known bug whose fix lets the property hold, or null.
Played: is a run with its failure, if it has one.
PlayOptions: holds the options of `playStory`.
profileNames: lists the values of `--profile`.
searchNames: lists the values of `--search`.
shrinkStory: returns a shorter story that violates the same property. It returns null if the given story does not violate that property.
Shrunk: is the shortest story that was found, with the work that it took.
ShrinkOptions: holds the options of `shrinkStory`.
explainFailure: returns the chain of events from a fault to a violation.
Explanation: is a chain of events that leads to a violation.
EXPLORED_MAX: is the highest value of a part of a bound.
boundNames: lists the parts of a bound.
Exploration: tries each order of events after a story, as `zablab explore` does.
Found: is a violation that an exploration has found, with the steps to it.
Capsule: is a failure with its story and its random decisions.
CAPSULE_VERSION: is the format of capsules.
CAPSULE_BYTES_MAX: is the size of the largest capsule.
capsuleOf: records a failure so that it can be reproduced after the code has changed.
decisionsOf: returns the random decisions of a run, as lines for the field `decisions` of a story.
capsuleFromLink: reads the capsule in a link, and computes what the link leaves out.
capsuleToLink: packs a capsule for a link, without what a run of its story can compute again.
capsuleTooLarge: returns the error for a file that is too large for a capsule.
readCapsule: reads the contents of a `.zsim` file.
replayCapsule: runs a capsule again, and compares the run with the recorded one.
Replay: says whether a failure happened again, and how closely.
ReplayOptions: holds the parts and limits of a replay.
ReplayDifference: is a recorded value beside that of the replay.
beginReplay: returns a replay at time 0, which you can advance and fork.
anyStory: returns a fast-check arbitrary that generates whole stories. fast-check shrinks a generated story that fails.
anyFaultPlan: returns a fast-check arbitrary that generates lists of faults, which you add to the steps of your own story.
breachOf: runs a story, and returns its first violation, or null if the story passes.
StoryConstraints: limits the stories that `anyStory` generates.
FaultPlanConstraints: limits the faults that `anyFaultPlan` generates.
faultWords: lists the kinds of faults that the arbitraries generate. Shrinking replaces a fault by a kind that is earlier in this list.
FuzzOptions: holds the options of a search.
FaultWord: is a kind of fault that the arbitraries can generate.

# Analyses
diagnose: finds the outages of a story, their causes and a remedy. It returns null if the run has too many events.
Diagnosis: holds the problems of a run and their remedy.
Remedy: is a change that solves a problem, with its price.
SafetyRemedy: is a setting that prevents a loss of data.
remedyText: returns the message about a remedy.
wrongAddresses: returns the wrong addresses in a configuration that keep clients waiting.
droppedPacketsNote: returns a note if dropped packets would change the outages of a story in format 1, or else null.
Distribution: holds the median, the 95th percentile and the longest of some times.
distributionOf: returns the distribution of some times.
OutageSample: is the outage of one run, with its story.
sampleOutages: runs an ensemble once for each kind of outage, as `zablab measure` does.
Situation: is a fault that `zablab measure` tries.
situations: lists the faults that `zablab measure` tries.
checkHistory: checks a client history against ZooKeeper's guarantees.
readHistory: reads a client history of zablab, Jepsen or Porcupine.
History: holds what clients sent and received.
HistoryOperation: is one request of a client history, with its reply.
HistoryOptions: holds the options of `checkHistory`.
HistoryRecorder: makes a client history from the entries of a trace.
HistoryReport: holds a finding for each guarantee.
HistoryVerdict: is the verdict on a guarantee. It is `none` or `unknown` if the guarantee is not checked.
Finding in guarantees.ts: is the verdict on one guarantee, with the operations that show it.
Guarantee: is a promise of ZooKeeper to its clients.
Conformity: says under which seed the model agrees with a captured case, or where it differs.
readRecording: reads one captured case of a real ensemble.
Recording in recording.ts: is one captured case of a real ensemble.
readService: reads a capture of what a real server answered its clients. It returns null for a capture of another kind.
RecordedService: holds captured requests, paths or sessions.
ServiceConformity: lists the captured steps at which the model differs.

# Clients
serve: starts an ensemble for real clients, and resolves once it is ready.
ServeOptions: holds the options of `serve`.
Ensemble: is a running simulated ensemble that real clients connect to. Common verbs of `zablab serve` are methods, and `do` takes any verb as a line of text.
invariant: adds a test that searches for a run in which an invariant does not hold.
InvariantOptions: is either a `StoryInvariant` or a `ProgramInvariant`.
EnsembleView: is the state of the ensemble at one instant, as an invariant receives it.
ServerView: is the state of one server at one instant, as an invariant receives it.
Client in programClient.ts: is the argument that a client program receives. It opens sessions, and sleeps in virtual time.
ZooKeeper: is one session of a client program, with the usual methods of a ZooKeeper client.
RecipeClient: lists the methods that the recipes need from a client. Every ZooKeeper client library has such methods.
Agreed: "is a check for client programs: `says` throws if two clients report different values."
AtMostOne: "is a check for client programs: `begins` throws if another client has begun and not yet ended, as when two clients hold one lock."
OnlyOnce: "is a check for client programs: `happens` throws if it is called twice with the same value."
Together: "is a check for barriers: `passes` throws if a client passes before all clients have entered."
Fenced: stands for a resource that a lock protects with fencing tokens. `accepts` returns false for a token once it has seen a larger one.
changeConfiguration: changes a shared configuration without losing a concurrent change.
configurationOf in configuration.ts: yields a shared configuration, and again after each change.
Leadership: is the result of `becomeLeader`. It holds the leader's term, and a function to resign.
joinGroup: adds this client to a group. The client leaves the group when its session ends.
membersOf: yields the members of a group, and yields them again after each change. Several quick changes may be reported as one.
newId: returns a number that no other call gets. The numbers may have gaps, because a lost reply uses one up.
doAsMaster: runs the steps of a job while this client is the elected master. A master that loses its connection stops before the next step.
Lock: is a lock that this client holds. It has the fencing token, and a function to release the lock.
Name: is the result of `ownName`. It has the fencing token, and a function to give the name up.
acquireReadLock: waits until this client holds a shared read lock, which it gets once all writers that asked earlier are done.
acquireWriteLock: waits until this client holds the exclusive write lock, which it gets once all readers and writers that asked earlier are done.
SynchronousQueue: is a queue that has opened because all its members have joined.
askSites: "begins a two-phase commit: the coordinator asks each participant (site) for its vote."
decide: is called by the coordinator of a two-phase commit. It waits for the votes of the participants, and returns the decision.
vote: casts the vote of one participant in a two-phase commit, and returns the decision. After voting, the participant must be ready both to commit and to abort.

# Claims and recipes
assertInvariant: does the search of `invariant` inside a test of any test runner, such as jest. It returns a promise, which the test must return or await.
assertHolds: runs a story once, and throws unless the run passes. A run passes if the built-in properties, the story's expectations and your claims hold, and every step takes effect. Given a fast-check arbitrary instead of a story, it runs many generated stories.
always: returns a claim that a condition holds in every state of every run. If you pass the name of an event before the condition, the condition must hold at every such event instead.
never: returns a claim that a condition is never true, in any run. If you pass the name of an event, the claim is that no such event happens.
sometimes: returns a claim that at least one run of a search reaches a given state or event.
atEnd: returns a claim that a condition holds at the end of every run.
within: "returns a claim with a deadline. If you pass a condition, then whenever it turns false, it must be true again within the given time. If you pass two events, the second must follow the first within that time. The option `excuse` says [which faults stop the time](invariants.md#time-limits), and `key` matches each wait to its own event."
asserting: turns a function with assertions into a condition for `always` or `atEnd`. The condition is true unless the function throws.
ClaimEvent: is an event as a claim receives it, with its virtual time (`atMs`) and the server or client at which it happened (`by`).
ClaimView: is the state of the ensemble as a claim receives it.
WriteView: is an answered write as a claim receives it, with its client and that client's previous answered write.
DrawnOptions: holds the options of `assertHolds` for stories that fast-check generates.
DrawnInvariant: holds the options of `invariant` for claims that must hold in every story that a fast-check arbitrary generates.
ClaimInvariant: holds the options of `invariant` for claims that must hold in one story under random faults.
ProgramInvariant: holds the options of `invariant` for a client program. The program reports a violation by throwing an error.
StoryInvariant: holds the options of `invariant` for a test that gives its condition as a function in the option `always`. New tests should write the option `claim` instead (see `ClaimInvariant`).
TestOptions: is any of the forms of options that `invariant` accepts.
HoldsOptions: "holds the options of `assertHolds`: the claims to check, and how to report a failure."
FaultView: describes a fault that is currently in force, as a claim receives it.
acquireLock: waits until this client holds a lock. Clients get the lock in the order in which they asked for it.
becomeLeader: enters this client in an election among clients, and resolves once this client is their leader.
closeBarrier: closes a barrier, so that clients which call `passBarrier` wait.
openBarrier: opens a barrier, so that all clients waiting in `passBarrier` continue.
enterTogether: enters a double barrier, and resolves once `size` clients have entered it.
leaveTogether: leaves a double barrier, and resolves once all clients have left it.
joinQueue: joins a queue that opens only when all its members are present, and resolves once they have all joined.
ownName: waits until no other client owns the znode at `path`, and then makes this client its only owner.
take: removes the first item from a queue and returns it. If the queue is empty, it waits for an item.

# The model
zab: returns ZooKeeper's protocol as an actor for the simulator.
hasBug: returns whether a release of ZooKeeper, modelled or not, has a bug; null if that is not known.
bugNamed: returns a bug by its name or JIRA id, or null.
bugNames: lists the names that `bugNamed` knows, beginning with the bugs that can be injected.
BugMode: says whether the open bugs are fixed.
bugModes: lists the values of `--bugs`.
configurationOf in configuration/configuration.ts: returns the settings of an ensemble, with their defaults.
ListedMember: is a server as a `zoo.cfg` lists it.
EnsembleConfig: describes an ensemble as plain data.
EnsembleServer: describes one server of an ensemble.
ServiceOptions: holds the system properties and settings that a server does not have by default.
InitialDisk: is what a disk holds before a run.
isConsistentDisk: returns whether a server would start with this disk.
LearnerType: says whether a server votes.
quorumSystemOf: returns which sets of these servers are quorums.
FINALIZE_WAIT_MS: is how long a server with a quorum waits for a better vote.
electedLeader: returns the server that is LEADING with the votes of a quorum, or null. Of several it returns that of the highest round.
voteHeld: returns the current vote of a server, or null.
Handshake: is the first message on an election connection.
Wake: makes a thread look into its queue.
ZabMessage: is a message between two processes; [events.md](events.md#messages) lists their fields.
ConnectionLostReason: is the reason why an election connection ended.
ConnectionObservation: is an event of the election port.
ElectionObservation: is an event of an election.
IgnoredReason: is the reason why a vote was ignored.
StateChanged: is the event of a server that changes its state.
VoteSet: names the votes of this round, or those of servers that have decided.
BootRefusal: is the reason why a server refuses to start.
StepDownReason: is the reason why a leader gives up its role.
BroadcastObservation: is an event of a proposal or a commit.
ClientObservation: is an event of a client that writes or reads.
DiscoveryObservation: is an event of the choice of a new epoch.
EndObservation: is an event of the end of a role.
SynchronizationObservation: is an event of a learner that catches up.
SessionObservation: is an event of a session.
RelayObservation: is an event of a connection from outside.
ZabObservation: is any event that the model records; [events.md](events.md) lists their fields.
Phase: is a phase of ZAB.
SyncMode: is a way to synchronise a learner.
containsQuorum: returns whether these servers are a quorum.
isQuorumOf: returns whether these servers are a quorum, as a leader counts.
isVoter: returns whether a server votes.
isParticipant: returns whether a server takes itself for a voter.
QuorumGroup: is a group of a hierarchical quorum.
QuorumMember: is a server with its weight.
QuorumSystem: says which sets of servers are quorums.
asServer: returns a process as a server, or null if it is down or a client.
copyServer: copies the first level of a server.
Role: holds what only the current role of a server knows.
Server: is the state of a server. Handlers assign to its fields, and never edit what a field holds.
ZabOutbox: is what a handler of the model may ask for.
ZabVocabulary: names the types of the model's messages, items, records and events.
ClientCommand: is what a story asks a client to do.
Client in clientState.ts: is the state of a client of a story.
Database: holds the tree of a server and its committed log.
recordOf: returns the log record of a transaction.
priorRecord: returns a transaction from before the run, which writes its own zxid.
Tree: is the result of the transactions that a server has applied.
znodesOf: returns the znodes of a tree.
LeaderRole: is the state of a leader.
LearnerHandler: is what a leader keeps for one learner.
LearnerRole: is the state of a follower or an observer.
NamedRelease: is a release, or a name such as `~3.6.3` for the nearest known one.
nearestRelease: returns the nearest known release of the same line, or null.
NearestRelease: is a known release, and whether it behaves like the one that was asked for.
releaseMeant: returns the release that a name stands for, by default the newest.
releaseNamed: returns the release that a name stands for, or null.
FlagName: is a setting that is true or false.
flagNames: lists the settings that are true or false.
Flags: holds the settings that are true or false.
DEFAULT_RELEASE: is the newest modelled release.
isRelease: returns whether a name is that of a modelled release.
Release: is a modelled release of ZooKeeper.
ReleaseRules: holds what a release does where releases differ.
releases: lists the modelled releases, oldest first.
properties: lists the properties that each run checks.
propertyCatalogue: describes each property, in the order in which they are shown.
PropertyName: is the name of a built-in property.
PropertyText: holds the kind (`mood`), title and sentence of a property.
propertyTitle: returns the title of a property, or else its name.
recoveryBoundMs: returns how long servers may take to recover once their faults have ended.
resolveTarget: returns the servers that a role stands for now, or undefined for an unknown word.
targetNames: lists the roles by which a story can name a server.
Variant: describes a bug that a story can inject.
variants: lists the bugs that a story can inject.
VariantName: is the name of a bug that a story can inject.
openBugs: lists the bugs that ZooKeeper 3.9.5 still has.
compareVotes: compares two votes by epoch, then zxid, then server id.
isSameVote: returns whether two votes are equal.
ServerState: is the state of a server as votes carry it.
Zxid: is an epoch and a counter in one number.
counterOf: returns the counter of a zxid.
makeZxid: returns the zxid with this epoch and counter.
UNTRUSTED_ZXID: marks an empty database that keeps its server out of elections (ZOOKEEPER-261).
Bytes: is text with one character from 0 to 255 for each byte.
permissions: holds the bit of each permission.
isWriteRequest: returns whether a request goes through the leader.
ServiceRequest: is a request of a client.
CONFIG_PATH: is the znode that lists the members.
portsOf: returns the ports by which a simulated server is listed.
ErrorCode: is the name of an error in a reply.
errorCodes: holds the number of each error on the wire.
pathMistake: returns the message of a real client for an invalid path, or null for a valid one.
sequentialPathMistake: does what `pathMistake` does, for a sequential create.
Reply: is the reply to a request.
ReplyBody: is the result in a reply.
ServiceChange: is what a transaction changes in the tree.
WatchEvent: is the event of a watch.
RelayCommand: passes a message from outside to a server.
SessionMessage: is a message between a client and its server.
passwordOf: returns the password of a session, as 32 hexadecimal digits.
FrameSplitter: splits a stream of bytes into frames.
ConnectRequest: is the first message of a client.
connectRequestFrame: writes the first frame of a client.
connectResponseFrame: writes the first frame of a server.
readConnectRequest: reads the first frame of a client.
readConnectResponse: reads the first frame of a server.
NEW_SESSION: is the id with which a client asks for a new session.
refusedSession: returns the response that reports an expired session.
JuteReader: reads the values of a frame.
MalformedFrame: is thrown for a frame that cannot be read.
typeOfOpcode: returns the kind of request that a number stands for, or undefined.
bugRecords: holds the ids, release and fix of each bug.
variantNames: lists the names of the bugs that a story can inject.
Variants: says which bugs are injected.
DecidingRung: names the field in which two votes first differ.
SyncRule: names the rule by which a leader chose DIFF, TRUNC or SNAP.
xids: holds the fixed ids of pings and other requests that a client does not count.

# The simulator
World: is a simulation of processes with their network, disks and clocks. One seed determines all of its random choices.
WorldOptions: holds the options of a `World`.
Vocabulary: names the types that a protocol adds to those of the kernel.
Input: is an event that a handler receives.
ProcessId: identifies a process.
AssertionError: is thrown when the simulator or a model contradicts itself.
Backlog: is an immutable queue.
Digest: computes the hash that identifies a run.
DecisionOptions: says which random decisions are given, and whether all are kept.
Decisions: keeps the random decisions of a run by their meaning.
RunDifference: is the first event in which two runs differ.
Disk: is the immutable state of a disk.
DiskOperationKind: is a kind of disk operation.
DiskCondition: says how a disk is slow, failing or full.
DiskFault: is a fault of a disk.
Fault: is something that happens to a world from outside.
FaultKind: is a kind of fault.
firstDifferingLeaf: returns the first leaf in which two hash trees differ, or null if one run begins with the other.
HASH_BLOCK_EVENTS: is the number of events in a leaf of a hash tree.
HashTree: holds levels of hashes, from the leaves to the root.
hashTree: builds a hash tree from its leaves.
Latency: is a distribution of delays.
Plain: is a value that JSON can write.
Action: is a fault or an expectation.
Moment: says when a step happens.
Plan: lists what happens to a world from outside.
PlanStep: is an action with its moment.
Mood: "is the kind of a property: safety (`always`), liveness (`eventually`) or coverage goal (`sometimes`)."
PropertyDefinition: names the events that a property watches, the state that it keeps, and how it checks them.
property: makes a property from its definition.
Run: advances a world by a plan, and checks its properties.
SharedLog: is an immutable list whose copies share their records.
SharedMap: is an immutable map whose copies share their entries.
Trace: holds the events of a run.
TraceRow: is one entry of a trace.
always in claims/forms.ts: returns a claim that a condition holds in every state of every run. If you pass the name of an event before the condition, the condition must hold at every such event instead.
never in claims/forms.ts: returns a claim that a condition is never true, in any run. If you pass the name of an event, the claim is that no such event happens.
sometimes in claims/forms.ts: returns a claim that at least one run of a search reaches a given state or event.
within in claims/forms.ts: returns a claim with a deadline. If you pass a condition, then whenever it turns false, it must be true again within the given time. If you pass two events, the second must follow the first within that time. The option `excuse` says [which faults stop the time](invariants.md#time-limits), and `key` matches each wait to its own event.
asserting in claims/forms.ts: turns a function with assertions into a condition for `always` or `atEnd`. The condition is true unless the function throws.
