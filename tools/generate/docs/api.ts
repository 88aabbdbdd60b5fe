/** The package as a program uses it: `docs/reference/api.md`, which names each export. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { type Exported, exportsOf } from './exported.ts';
import { readYaml } from '../../../scenarios/story/syntax/yaml/readYaml.ts';
import { wrap } from './markdown.ts';

interface Task {
  readonly title: string;
  /** Name of a file in `examples/`. */
  readonly example: string;
  readonly names: readonly string[];
  /** A last paragraph. */
  readonly more?: string;
}

/** The core, by task. */
const tasks: readonly Task[] = [
  {
    title: 'Run a story',
    example: 'runStory',
    names: ['Scenario', 'resolveScenario', 'runScenario', 'RunResult'],
  },
  {
    title: 'Read and write story files',
    example: 'storyFile',
    names: ['readStory', 'casesOf', 'writeStory'],
  },
  {
    title: 'Change a story for one run',
    example: 'changeStory',
    names: ['storyNamed', 'applySettings', 'withInterventions'],
  },
  {
    title: 'Describe a run in sentences',
    example: 'narrate',
    names: ['narrateAll', 'tell'],
  },
  {
    title: 'Stop a run, and continue it in two ways',
    example: 'steps',
    names: ['beginRun'],
  },
  {
    title: 'Search for failures',
    example: 'fuzz',
    names: ['fuzzCase', 'shrinkStory', 'explainFailure'],
  },
  {
    title: 'Keep a failure',
    example: 'capsule',
    names: ['capsuleOf', 'replayCapsule'],
  },
  {
    title: 'Test with fast-check',
    example: 'fastCheck',
    names: ['assertHolds'],
  },
  {
    title: 'Simulate your own protocol',
    example: 'world',
    names: ['World'],
    more: '[A longer example](../examples/own-protocol) has timers, disks, faults and a fast-check property.',
  },
];

/** What each entry of `package.json` is for, in the order of the page. */
const purposes: Readonly<Record<string, string>> = {
  zablab: 'reads, runs, narrates and fuzzes stories. `zablab/scenarios` is an alias.',
  'zablab/serve': 'starts a simulated ensemble that real clients connect to, [for your tests](serve.md)',
  'zablab/recipes': '[locks, queues and elections](recipes.md) for client programs',
  'zablab/test': '[claims and `assertHolds`](invariants.md), and generators of stories, for any test runner',
  'zablab/vitest':
    'everything in `zablab/test`, plus `invariant`, which declares a search as a test of vitest',
  'zablab/node-test': 'everything in `zablab/test`, plus `invariant` for `node:test`',
  'zablab/fast-check': 'generators (arbitraries) of stories and faults, for property tests with fast-check',
  'zablab/model': 'says which release of ZooKeeper has which bug',
  'zablab/sim': 'the deterministic simulator itself, which is independent of ZooKeeper',
};

const manifest = JSON.parse(readFileSync('package.json', 'utf8')) as {
  readonly exports: Readonly<Record<string, string | { readonly types: string }>>;
};

const entries = new Map<string, readonly Exported[]>();
for (const [path, target] of Object.entries(manifest.exports)) {
  if (typeof target === 'string' || path === './scenarios') continue;
  const entry = `zablab${path.slice(1)}`;
  if (!Object.hasOwn(purposes, entry))
    throw new Error(`tools/generate/docs/api.ts does not describe ${entry}`);
  entries.set(entry, exportsOf(target.types.replace('./dist/', '').replace('.d.ts', '.ts')));
}
const exportsOfEntry = (entry: string): readonly Exported[] => entries.get(entry) ?? [];
const all = Object.keys(purposes).flatMap(exportsOfEntry);

function outputsOfExamples(): Readonly<Record<string, string>> {
  const argv = ['tools/generate/docs/runExamples.ts'];
  const { stdout, stderr } = spawnSync(process.execPath, argv, { encoding: 'utf8' });
  if (stdout === '') throw new Error(stderr);
  return JSON.parse(stdout) as Readonly<Record<string, string>>;
}

const outputs = outputsOfExamples();

const sentences = readYaml(readFileSync('tools/generate/docs/apiSentences.yaml', 'utf8'), {
  options: {},
  refusesWarnings: true,
  prose: [],
  hasData: true,
}).parsed.toJS() as Readonly<Record<string, string>>;

/** @returns What continues the name of an export to a sentence. */
function predicateOf({ name, text, declaration }: Exported): string {
  const given = sentences[name];
  if (given !== undefined) return given;
  const continued = text.replace(/^\w/, (first) => first.toLowerCase());
  const isFunction = /^(?:function |const \w+: [(<])/.test(declaration);
  if (/^(?:An?|The|One|What|How|Where|Why|Which|Whom) /.test(text))
    return `${isFunction ? 'returns' : 'is'} ${continued}`;
  if (/^[A-Z][a-z]+[^s]s /.test(text)) return continued;
  throw new Error(
    `no sentence for ${name}: begin its comment with a verb or an article, or add it to apiSentences.yaml`,
  );
}

const entryOf = (exported: Exported): string =>
  `${wrap(`**\`${exported.name}\`** ${predicateOf(exported)}`)}\n\n\`\`\`ts\n${exported.declaration}\n\`\`\``;

const core = new Set(tasks.flatMap(({ names }) => names));

/** @returns The exports of an entry that the core does not describe, by their names. */
const restOf = (entry: string): readonly Exported[] =>
  exportsOfEntry(entry)
    .filter(({ name }) => !core.has(name))
    .toSorted((a, b) => (a.name.toLowerCase() < b.name.toLowerCase() ? -1 : 1));

function taskSection({ title, example, names, more }: Task): string {
  const lines = names.map((name) => {
    const exported = all.find((one) => one.name === name);
    if (exported === undefined) throw new Error(`${name} is not exported`);
    return entryOf(exported);
  });
  const code = readFileSync(`tools/generate/docs/examples/${example}.ts`, 'utf8').trimEnd();
  return `### ${title}\n\n${lines.join('\n\n')}\n\nFor example:\n\n\`\`\`ts\n${code}\n\`\`\`\n\nThe example prints:\n\n\`\`\`text\n${outputs[example]}\n\`\`\`\n${more === undefined ? '' : `\n${more}\n`}`;
}

const entryList = Object.entries(purposes)
  .map(([use, text]) => wrap(`- \`${use}\`: ${text}`, '  '))
  .join('\n');

const namesOf = (label: string, exported: readonly Exported[]): readonly string[] =>
  exported.length === 0 ? [] : [wrap(`${label}: ${exported.map(({ name }) => `\`${name}\``).join(', ')}.`)];

const isType = ({ declaration }: Exported): boolean => /^(?:interface|type) /.test(declaration);
const isBuilder = ({ file }: Exported): boolean => file.startsWith('scenarios/story/script/');

/** A line for each function and class. Builders and types have only their names. */
function briefSection(entry: string): string {
  const rest = restOf(entry);
  const lines = rest
    .filter((exported) => !isType(exported) && !isBuilder(exported))
    .map((exported) => wrap(`- \`${exported.name}\` ${predicateOf(exported)}`, '  '));
  return [
    `### \`${entry}\``,
    lines.join('\n'),
    ...namesOf('Builders of [steps](verbs.md) and expectations', rest.filter(isBuilder)),
    ...namesOf('Types', rest.filter(isType)),
  ].join('\n\n');
}

const inEntry = (entry: string, { name }: Exported): Exported | undefined =>
  exportsOfEntry(entry).find((exported) => exported.name === name);

const fullSection = (entry: string, exported: readonly Exported[], ...more: readonly string[]): string =>
  [`### \`${entry}\``, ...exported.map(entryOf), ...more].join('\n\n');

const isOfTests = (exported: Exported): boolean => inEntry('zablab/test', exported) !== undefined;
const ownOf = (entry: string): readonly Exported[] =>
  restOf(entry).filter((exported) => !isOfTests(exported));

const sections = [
  ...['zablab', 'zablab/sim', 'zablab/model'].map(briefSection),
  fullSection('zablab/serve', restOf('zablab/serve')),
  // `zablab/test` wraps the functions of `zablab/fast-check`, which have the readable declarations.
  fullSection(
    'zablab/test',
    restOf('zablab/test').map((exported) => inEntry('zablab/fast-check', exported) ?? exported),
  ),
  fullSection('zablab/vitest` and `zablab/node-test', ownOf('zablab/vitest')),
  fullSection('zablab/recipes', restOf('zablab/recipes')),
  fullSection(
    'zablab/fast-check',
    ownOf('zablab/fast-check'),
    ...namesOf('As in `zablab/test`', restOf('zablab/fast-check').filter(isOfTests)),
  ),
];

export const apiPage = `# Using zablab in a program

The package has these entry points. Each has TypeScript types, and works with both \`import\` and \`require\`.

${entryList}

The entry points \`zablab\`, \`zablab/fast-check\`, \`zablab/model\` and \`zablab/sim\` also work with bundlers.

This page names every export. The declarations below omit \`readonly\` on fields.

Except in \`zablab/sim\`, functions throw an error if you pass an unknown option. Those that run a given story accept the two extra arguments that
\`map\` passes to its callback (the index and the array), so \`scenarios.map(runScenario)\` works.

## The core

${tasks.map(taskSection).join('\n')}
## By entry point

${sections.join('\n\n')}
`;
