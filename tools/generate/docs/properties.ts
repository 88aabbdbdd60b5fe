/** `docs/reference/properties.md`: what each property says. */
import { propertyCatalogue } from '../../../model/index.ts';
import { oldNames } from '../../../scenarios/story/oldNames.ts';
import type { Mood } from '../../../sim/index.ts';
import { table } from './markdown.ts';

const rows = (mood: Mood): readonly (readonly string[])[] =>
  Object.entries(propertyCatalogue)
    .filter(([, property]) => property.mood === mood)
    .map(([name, { sentence }]) => [name, sentence]);

const head = ['property', 'what must hold'];

export const propertiesPage = `# Properties

zablab checks the properties on this page in each run of a story or a search. \`explore\` checks no liveness property, and \`measure\` checks only with \`--strict\`. \`zablab run STORY --detail\` prints the result for each property.

| kind | meaning |
|---|---|
| [safety property](#safety-properties) | It must hold at every moment of a run. |
| [liveness property](#liveness-properties) | It requires something to happen by a deadline. |
| [coverage goal](#coverage-goals) | It is a state that some runs should reach. Missing it is not a violation. |

A run fails if it violates a safety or liveness property. If a story is meant to show a violation, list the property under
\`breaks\`, as in \`breaks: [counted votes were cast]\`. That violation then does not fail the run.

zablab's own tests violate each safety and liveness property with an [injected bug](bugs.md), which shows that the check can
fail. The checks count quorums with separate code, so a bug in how the simulated servers count cannot hide itself.

## Safety properties

A server *serves* while it accepts clients. A server *applies* a transaction when it makes that change to its znodes. A *learner* is a follower
or an observer. The [glossary](glossary.md) has the other terms. A check of what is synced leaves out a release or setting that does not promise it.

${table(head, rows('always'))}

## Liveness properties

${table(head, rows('eventually'))}

### What excuses a wait

A fault excuses a wait only while the fault, or work that it delayed, lasts, and only if it can explain the wait. The deadline begins after that.
A property that is still excused or waiting at the end counts as *undecided*, not as held (\`undecided\` in JSON). Besides a stopped server, a link or port that does not work, a held message and a wrong name or address, these faults can explain a wait:

- a pause, a thread that hangs, and a disk that is full or keeps failing
- a disk operation or a message that takes more than a tenth of the shortest timeout; in an election, a disk operation that takes more than a hundredth
- a loss of packets that makes more than one message in 10,000 late by that timeout
- a clock that runs at less than half speed

### Timeouts

"Timeouts are kept" checks the length of each wait when that wait ends, even while later faults are still to come. Servers that reach each other must not time out, stall in an election or take too long to join.
A silent peer must be dropped after \`syncLimit\` ticks, and a silent session must expire within one tick after its timeout. The property leaves out a server with a hung thread, a wrong clock, a slow or failing disk, or messages that are held or lost.

## The reference server

"Replies match the reference" and "events match the reference" compare replies and watch events with those of a second, sequential implementation of ZooKeeper.
The comparison leaves out what depends on timing, such as a permission while a \`setACL\` is pending, and ends once servers disagree about their history.

## What a long run keeps

To save memory in long runs, \`zablab run\`, \`zablab check\` and \`runScenario\` discard transactions that all servers have stored permanently. That changes neither verdicts nor digests.
Searches, client programs and the web page discard nothing. Nor does a story that damages a disk, injects a bug, has a fault of one client or a trigger, or expects a \`log\`.
In code, \`beginRun(scenario, { forgets: true })\` starts a run that discards; do not add faults to it.

## Coverage goals

A coverage goal is a state that only some runs reach. A search that reaches few coverage goals has tested little, even if it finds no
violation. A story can require that its run reaches a goal, as in \`expect: [{ reached: [stepped down] }]\`.

${table(['coverage goal', 'reached when'], rows('sometimes'))}

## Older names

Stories and other files may have these older names. Options, programs and all output use only the current ones.

${table(['older name', 'property or coverage goal'], [...oldNames.properties])}
`;
