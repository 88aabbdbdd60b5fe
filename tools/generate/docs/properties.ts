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

zablab checks the properties on this page in every run. \`zablab run STORY --detail\` prints the result for each of them.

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
or an observer. The [glossary](glossary.md) has the other terms.

${table(head, rows('always'))}

## Liveness properties

A fault [excuses a wait](../internals/properties.md#what-excuses-a-wait) only while the fault, or work that it delayed, lasts, and only if it can explain the wait.
The deadline begins after that. A property that is still excused or waiting at the end counts as *undecided*, not as held (\`undecided\` in JSON).

${table(head, rows('eventually'))}

### Timeouts

"Timeouts are kept" checks the length of each wait of a server when that wait ends, even while later faults are still to come. For example, a leader
must close the connection of a silent follower after \`syncLimit\` ticks. [Inside the properties](../internals/properties.md#timeouts) lists all such waits.

## The reference server

"Replies match the reference" and "events match the reference" compare each reply and each watch event with those of a second, sequential implementation of ZooKeeper.
[Inside the properties](../internals/properties.md) lists the cases that this comparison leaves out, and the properties that check each of ZooKeeper's promises to clients.

## What a long run keeps

To save memory in long runs, \`zablab run\`, \`zablab check\` and \`runScenario\` [discard transactions](../internals/properties.md#what-a-long-run-keeps) that all servers have stored permanently.
That changes neither verdicts nor digests. Searches, client programs and the web page never discard transactions.

## Coverage goals

A coverage goal is a state that only some runs reach. A search that reaches few coverage goals has tested little, even if it finds no
violation. A story can require that its run reaches a goal, as in \`expect: [{ reached: [stepped down] }]\`.

${table(['coverage goal', 'reached when'], rows('sometimes'))}

## Older names

Stories and other files may have these older names. Options, programs and all output use only the current ones.

${table(['older name', 'property or coverage goal'], [...oldNames.properties])}
`;
