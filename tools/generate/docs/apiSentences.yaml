# The sentence of each export in docs/reference/api.md whose comment does not give one. It continues the name.

acquireLock: waits until this client holds a lock. Clients get the lock in the order in which they asked for it.
acquireReadLock: waits until this client holds a shared read lock, which it gets once all writers that asked earlier are done.
acquireWriteLock: waits until this client holds the exclusive write lock, which it gets once all readers and writers that asked earlier are done.
Agreed: "is a check for client programs: `says` throws if two clients report different values."
always: returns a claim that a condition holds in every state of every run. If you pass the name of an event before the condition, the condition must hold at every such event instead.
anyFaultPlan: returns a fast-check arbitrary that generates lists of faults, which you add to the steps of your own story.
anyStory: returns a fast-check arbitrary that generates whole stories. fast-check shrinks a generated story that fails.
applySettings: changes a story as `--set` does.
askSites: "begins a two-phase commit: the coordinator asks each participant (site) for its vote."
assertHolds: runs a story once, and throws unless the run passes. A run passes if the built-in properties, the story's expectations and your claims hold, and every required step takes effect. Given a fast-check arbitrary instead of a story, it runs many generated stories.
asserting: turns a function with assertions into a condition for `always` or `atEnd`. The condition is true unless the function throws.
assertInvariant: does the search of `invariant` inside a test of any test runner, such as jest. It returns a promise, which the test must return or await.
atEnd: returns a claim that a condition holds at the end of every run.
AtMostOne: "is a check for client programs: `begins` throws if another client has begun and not yet ended, as when two clients hold one lock."
becomeLeader: enters this client in an election among clients, and resolves once this client is their leader.
beginRun: returns a run at virtual time 0. You can advance the run, inspect it, and fork it into independent copies.
breachOf: runs a story, and returns its first failure, even a violation that the story lists in `breaks`, or null. It throws if the run has no verdict.
capsuleOf: records a failure so that it can be reproduced after the code has changed.
casesOf: >-
  turns a story with `roll`, `sites`, `forEach` or `zooCfgFile` into its cases, each with a `name` and a `story` of plain steps. `readFile`
  gets the name of each file, and returns its text, as in `casesOf(story, (name) => readFileSync(name, 'utf8'))`. A file that cannot work keeps each case from passing.
changeConfiguration: changes a shared configuration without losing a concurrent change.
ClaimEvent: is an event as a claim receives it, with its virtual time (`atMs`) and the server or client at which it happened (`by`).
ClaimInvariant: holds the options of `invariant` for claims that must hold in one story under random faults.
ClaimView: is the state of the ensemble as a claim receives it.
Client: is the argument that a client program receives. It opens sessions, and sleeps in virtual time.
closeBarrier: closes a barrier, so that clients which call `passBarrier` wait.
configurationOf: yields a shared configuration, and again after each change.
decide: is called by the coordinator of a two-phase commit. It waits for the votes of the participants, and returns the decision.
doAsMaster: runs the steps of a job while this client is the elected master. A master that loses its connection stops before the next step.
DrawnInvariant: holds the options of `invariant` for claims that must hold in every story that a fast-check arbitrary generates.
DrawnOptions: holds the options of `assertHolds` for stories that fast-check generates.
Ensemble: is a running simulated ensemble that real clients connect to. Common verbs of `zablab serve` are methods, and `do` takes any verb except `quit` as a line of text.
EnsembleView: is the state of the ensemble at one instant, as an invariant receives it.
enterTogether: enters a double barrier, and resolves once `size` clients have entered it.
establishedLeader: returns the leader that a quorum has accepted, or null. Of several it returns that of the highest epoch.
eventsOfInstant: counts the events of an instant, up to and including the event of a given trace entry.
explainFailure: returns the chain of events from a fault to a violation.
Exploration: tries each order of events after a story, as `zablab explore` does.
FaultPlanConstraints: limits the faults that `anyFaultPlan` generates.
FaultView: describes a fault that is currently in force, as a claim receives it.
FaultWord: is a kind of fault that the arbitraries can generate.
faultWords: lists the kinds of faults that the arbitraries generate. Shrinking replaces a fault by a kind that is earlier in this list.
Fenced: stands for a resource that a lock protects with fencing tokens. `accepts` returns false for a token once it has seen a larger one.
fuzzCase: generates a random story from a seed, and runs it until it ends or violates a property.
hasBug: returns whether a release of ZooKeeper, modelled or not, has a bug; null if that is not known.
holdOfMessage: returns the `hold` for the message that a trace entry sends, or null if it sends none.
HoldsOptions: "holds the options of `assertHolds`: the claims to check, and how to report a failure."
invariant: adds a test that searches for a run in which an invariant does not hold.
InvariantOptions: is either a `ClaimInvariant` or a `ProgramInvariant`.
joinGroup: adds this client to a group. The client leaves the group when its session ends.
joinQueue: joins a queue that opens only when all its members are present, and resolves once they have all joined.
Leadership: is the result of `becomeLeader`. It holds the leader's term, and a function to resign.
leaveTogether: leaves a double barrier, and resolves once all clients have left it.
Lock: is a lock that this client holds. It has the fencing token, and a function to release the lock.
membersOf: yields the members of a group, and yields them again after each change. Several quick changes may be reported as one.
Name: is the result of `ownName`. It has the fencing token, and a function to give the name up.
narrateAll: turns the events of a trace into the lines of a narration. A line is plain data, which `tell` puts into words.
never: returns a claim that a condition is never true, in any run. If you pass the name of an event, the claim is that no such event happens, or none that meets the condition.
newId: returns a number that no other call gets. The numbers may have gaps, because a lost reply uses one up.
OnlyOnce: "is a check for client programs: `happens` throws if it is called twice with the same value."
openBarrier: opens a barrier, so that all clients waiting in `passBarrier` continue.
ownName: waits until no other client owns the znode at `path`, and then makes this client its only owner.
positionAfterEvent: returns the number after the slash of an intervention that directly follows an event.
ProgramInvariant: holds the options of `invariant` for a client program. The program reports a violation by throwing an error.
readCapsule: reads the contents of a `.zsim` file.
readStory: >-
  reads a story from YAML or JSON text. If the text is invalid, it throws a `ScenarioError` with the line and column. A `roll` or a site
  becomes plain steps. A story with `forEach` or a `zooCfgFile` stays as it is written; give it to `casesOf`.
RecipeClient: lists the methods that the recipes need from a client. Every ZooKeeper client library has such methods.
replayCapsule: runs a capsule again, and compares the run with the recorded one.
resolveScenario: validates a story and fills in its defaults. The result is what `runScenario` takes.
resultDocument: returns the core of what `zablab run --json` prints. The command adds fields such as `verdict`, `checked`, `writes` and `report`.
RunResult: holds the state of the servers, the elections, and the results of all expectations and properties at the end of a run. `verdict` says whether the run passed, failed or has no verdict, and `account` lists the reasons. `isOk` is true if the run passed.
runScenario: runs a story to its end.
Scenario: is a story of plain steps, with the fields of a story file except `sites` and `forEach`.
ScenarioError: reports an error in a story, with its place.
serve: starts an ensemble for real clients, and resolves once it is ready.
ServeOptions: holds the options of `serve`.
ServerView: is the state of one server at one instant, as an invariant receives it.
shrinkStory: returns the simplest story found that violates the same property. It returns null if the given story does not violate that property.
sometimes: returns a claim that at least one run of a search reaches a given state or event.
StoryConstraints: limits the stories that `anyStory` generates.
storyNamed: returns the built-in story with this name, or undefined. It also finds the stories about bugs.
SynchronousQueue: is a queue that has opened because all its members have joined.
take: removes the first item from a queue and returns it. If the queue is empty, it waits for an item.
tell: returns the sentence for one line of a narration, in English or Chinese.
tellError: writes an error as one line.
TestOptions: is any of the forms of options that `invariant` accepts.
Together: "is a check for barriers: `passes` throws if a client passes before all clients have entered."
Trace: holds the events of a run.
vote: casts the vote of one participant in a two-phase commit, and returns the decision. After voting, the participant must be ready both to commit and to abort.
within: "returns a claim with a deadline. If you pass a condition, then whenever it turns false, it must be true again within the given time. If you pass two events, the second must follow the first within that time. The option `excuse` says [which faults stop the time](invariants.md#time-limits), and `key` matches each wait to its own event."
withInterventions: adds faults and requests at exact moments, as `--do` does, and returns a story of format 3.
World: is a simulation of processes with their network, disks and clocks. One seed determines all of its random choices.
writeStory: writes a story as YAML.
WriteView: is an answered write as a claim receives it, with its client and that client's previous answered write.
ZooKeeper: is one session of a client program, with the usual methods of a ZooKeeper client.
