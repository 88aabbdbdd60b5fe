/** The package as a program uses it: `docs/reference/api.md`, and the list of all other exports, which only the site has. */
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

/** Headings for the other exports of `zablab`, by the beginning of the path that declares them. The first that fits counts. */
const groups: readonly (readonly [title: string, path: RegExp])[] = [
  ['Steps and expectations of a story', /^scenarios\/story\/script/],
  ['Story format', /^scenarios\/story\/(?!builtIn|intervention|link)/],
  ['Built-in stories', /^scenarios\/story\/builtIn\//],
  ['Interventions', /^scenarios\/story\/intervention\//],
  ['Sentences and languages', /^scenarios\/(?:run\/narration|text)\/|^api\/message/],
  ['Fuzzing, shrinking, explaining', /^search\/(?:fuzz|shrink|explain)\//],
  ['Capsules and links', /^(?:search\/capsule|scenarios\/story\/link)\//],
  ['Captures of real ensembles', /^apps\/conform\//],
  ['Runs and results', /^/],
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
  'zablab/model': 'the simulated ZooKeeper servers, and the properties that zablab checks',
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

/** @returns What continues the name of an export to a sentence; undefined if nothing does. */
function predicateOf({ name, file, text, declaration }: Exported): string | undefined {
  const parts = file.split('/');
  const keys = [`${name} in ${parts.slice(-2).join('/')}`, `${name} in ${parts.at(-1)}`, name];
  const given = keys.find((key) => Object.hasOwn(sentences, key));
  if (given !== undefined) return sentences[given];
  if (text.startsWith('Deprecated. ')) return text.replace('Deprecated', 'is deprecated');
  const continued = text.replace(/^\w/, (first) => first.toLowerCase());
  const isFunction = /^(?:function |const \w+: [(<])/.test(declaration);
  if (/^(?:An?|The|One|What|How|Where|Why|Which|Whom) /.test(text))
    return `${isFunction ? 'returns' : 'is'} ${continued}`;
  return /^[A-Z][a-z]+[^s]s /.test(text) ? continued : undefined;
}

const undescribed = all.filter((one) => predicateOf(one) === undefined).map(({ name }) => name);
if (undescribed.length > 0)
  throw new Error(
    `no sentence for ${undescribed.join(', ')}: begin its comment with a verb or an article, or add it to apiSentences.yaml`,
  );

const entryOf = (exported: Exported): string =>
  `${wrap(`**\`${exported.name}\`** ${predicateOf(exported)}`)}\n\n\`\`\`ts\n${exported.declaration}\n\`\`\``;

const core = new Set(tasks.flatMap(({ names }) => names));

const listOf = (exported: readonly Exported[]): string =>
  exported
    .filter(({ name }) => !core.has(name))
    .toSorted((a, b) => (a.name.toLowerCase() < b.name.toLowerCase() ? -1 : 1))
    .map(entryOf)
    .join('\n\n');

function taskSection({ title, example, names, more }: Task): string {
  const lines = names.map((name) => {
    const exported = all.find((one) => one.name === name);
    if (exported === undefined) throw new Error(`${name} is not exported`);
    return entryOf(exported);
  });
  const code = readFileSync(`tools/generate/docs/examples/${example}.ts`, 'utf8').trimEnd();
  return `### ${title}\n\n${lines.join('\n\n')}\n\nFor example:\n\n\`\`\`ts\n${code}\n\`\`\`\n\nThe example prints:\n\n\`\`\`text\n${outputs[example]}\n\`\`\`\n${more === undefined ? '' : `\n${more}\n`}`;
}

const groupOf = ({ file }: Exported): string => groups.find(([, path]) => path.test(file))?.[0] ?? '';

const byGroup = groups
  .map(
    ([title]) =>
      `## ${title}\n\n${listOf(exportsOfEntry('zablab').filter((one) => groupOf(one) === title))}\n`,
  )
  .join('\n');

const entryList = Object.entries(purposes)
  .map(([use, text]) => wrap(`- \`${use}\`: ${text}`, '  '))
  .join('\n');

/** The entries for test runners repeat `zablab/test`. */
const ownExportsOf = (entry: string): readonly Exported[] =>
  exportsOfEntry(entry).filter(
    ({ name, file }) =>
      entry === 'zablab/test' ||
      !exportsOfEntry('zablab/test').some((one) => one.name === name && one.file === file),
  );

const sections = (names: readonly string[], level: string): string =>
  names.map((entry) => `${level} \`${entry}\`\n\n${listOf(ownExportsOf(entry))}\n`).join('\n');

export const apiPage = `# Using zablab in a program

The package has these entry points. Each has TypeScript types, and works with both \`import\` and \`require\`.

${entryList}

The entry points \`zablab\`, \`zablab/fast-check\`, \`zablab/model\` and \`zablab/sim\` also work with bundlers.

This page describes the core of the API, which is the supported way to use zablab from code. Your editor shows all other
exports with their types, and zablab's web site lists them on the page "Other exports". The declarations below omit \`readonly\` on fields.

Functions that take options throw an error if you pass an unknown option or an extra argument. They do accept the two extra arguments that
\`map\` passes to its callback (the index and the array), so \`scenarios.map(runScenario)\` works.

## The core

${tasks.map(taskSection).join('\n')}
${sections(['zablab/serve', 'zablab/test', 'zablab/vitest', 'zablab/node-test', 'zablab/recipes', 'zablab/fast-check'], '###')}`;

export const exportsPage = `# Other exports

This page lists the exports that are not part of [the core API](api.md). zablab's web page and commands use them. They keep working in later
versions, but their types may gain fields and cases as the simulation grows. The declarations below omit \`readonly\` on fields.

${byGroup}
${sections(['zablab/model', 'zablab/sim'], '##')}`;
