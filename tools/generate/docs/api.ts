/** `docs/api.md`: the package as a program uses it. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { type Exported, exportsOf } from './exported.ts';
import { wrap } from './markdown.ts';

interface Task {
  readonly title: string;
  /** Name of a file in `examples/`. */
  readonly example: string;
  readonly names: Readonly<Record<string, string>>;
}

/** The twenty exports to start with, by task. */
const tasks: readonly Task[] = [
  {
    title: 'Run a story',
    example: 'runStory',
    names: {
      Scenario: 'A story: servers, steps, expectations. The same fields as in a story file.',
      resolveScenario: 'Checks a story and fills in the defaults.',
      runScenario: 'Runs it to its end.',
      RunResult: 'Servers, elections, expectations and properties at the end; `isOk` if all is as expected.',
    },
  },
  {
    title: 'Read and write story files',
    example: 'storyFile',
    names: {
      readStory: 'Reads YAML or JSON. A `ScenarioError` has the line and column of a mistake.',
      writeStory: 'Writes a story as YAML.',
    },
  },
  {
    title: 'Change a story for one run',
    example: 'changeStory',
    names: {
      storyNamed: 'Returns a built-in story.',
      applySettings: 'Changes settings, as `--set` does.',
      withInterventions: 'Adds faults and requests at exact moments, as `--do` does.',
    },
  },
  {
    title: 'Describe a run in sentences',
    example: 'narrate',
    names: {
      narrateAll: 'Turns the rows of a trace into lines: plain data, in no language.',
      tell: 'Returns the sentence of a line in English or Chinese.',
    },
  },
  {
    title: 'Stop a run, and continue it in two ways',
    example: 'steps',
    names: { beginRun: 'Returns a run at time 0, which you advance, inspect and fork.' },
  },
  {
    title: 'Search for failures',
    example: 'fuzz',
    names: {
      fuzzCase: 'Draws a story from a seed and runs it until a property is violated.',
      shrinkStory: 'Returns a shorter story that violates the same property.',
      explainFailure: 'Returns the chain of events from a fault to the violation.',
    },
  },
  {
    title: 'Keep a failure',
    example: 'capsule',
    names: {
      capsuleOf: 'Records a failure so that it can be reproduced after the code has changed.',
      replayCapsule: 'Runs it again and compares.',
    },
  },
  {
    title: 'Test with fast-check',
    example: 'fastCheck',
    names: {
      anyStory: 'Draws stories for a property test; they shrink by the rules of fast-check.',
      breachOf: 'Runs a story and returns the first property that is violated, or null.',
    },
  },
  {
    title: 'Simulate your own protocol',
    example: 'world',
    names: { World: 'Processes, network, disks and clocks, all driven by one seed.' },
  },
];

/** Headings for the other exports of `zablab`, by the beginning of the path that declares them. The first that fits counts. */
const groups: readonly (readonly [title: string, path: RegExp])[] = [
  ['Steps and expectations of a story', /^scenarios\/story\/script/],
  ['Story format', /^scenarios\/story\/(?!builtIn|intervention|link)/],
  ['Built-in stories', /^scenarios\/story\/builtIn\//],
  ['Interventions', /^scenarios\/story\/intervention\//],
  ['Sentences and languages', /^scenarios\/(?:run\/narration|text)\//],
  ['Fuzzing, shrinking, explaining', /^scenarios\/\w+\/(?:fuzz|shrink|explain)\//],
  ['Capsules and links', /^scenarios\/\w+\/(?:capsule|link)\//],
  ['Recordings of real ensembles', /^scenarios\/analysis\/conformity\//],
  ['Runs and results', /^/],
];

/** What each entry of `package.json` is for, in the order of the page. */
const purposes: Readonly<Record<string, string>> = {
  zablab: 'stories, runs, sentences, fuzzing. `zablab/scenarios` is the same.',
  'zablab/serve': 'an ensemble that serves real clients, [for your tests](serve.md)',
  'zablab/recipes': '[locks, queues and elections](recipes.md) for client programs',
  'zablab/vitest': '[your own invariants](invariants.md), as tests of vitest',
  'zablab/node-test': 'the same for `node:test`',
  'zablab/fast-check': 'arbitraries for property tests',
  'zablab/model': "ZooKeeper's servers, and the properties that are checked",
  'zablab/sim': 'the simulator, which knows nothing of ZooKeeper',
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
  const argv = ['--import', 'tsx', 'tools/generate/docs/runExamples.ts'];
  const { stdout, stderr } = spawnSync(process.execPath, argv, { encoding: 'utf8' });
  if (stdout === '') throw new Error(stderr);
  return JSON.parse(stdout) as Readonly<Record<string, string>>;
}

const outputs = outputsOfExamples();

const lineOf = ({ use, text }: Pick<Exported, 'use' | 'text'>): string =>
  wrap(`- \`${use}\`${text === '' ? '' : `: ${text}`}`, '  ');

const listOf = (exported: readonly Exported[]): string =>
  exported
    .toSorted((a, b) => (a.name.toLowerCase() < b.name.toLowerCase() ? -1 : 1))
    .map(lineOf)
    .join('\n');

function taskSection({ title, example, names }: Task): string {
  const lines = Object.entries(names).map(([name, text]) => {
    const exported = all.find((one) => one.name === name);
    if (exported === undefined) throw new Error(`${name} is not exported`);
    return lineOf({ use: exported.use, text });
  });
  const code = readFileSync(`tools/generate/docs/examples/${example}.ts`, 'utf8').trimEnd();
  return `### ${title}\n\n${lines.join('\n')}\n\n\`\`\`ts\n${code}\n\`\`\`\n\nprints\n\n\`\`\`text\n${outputs[example]}\n\`\`\`\n`;
}

const groupOf = ({ file }: Exported): string => groups.find(([, path]) => path.test(file))?.[0] ?? '';

const byGroup = groups
  .map(
    ([title]) =>
      `### ${title}\n\n${listOf(exportsOfEntry('zablab').filter((one) => groupOf(one) === title))}\n`,
  )
  .join('\n');

const entryList = Object.entries(purposes)
  .map(([use, text]) => lineOf({ use, text }))
  .join('\n');

const otherEntries = Object.keys(purposes)
  .filter((entry) => entry !== 'zablab')
  .map((entry) => `## All of \`${entry}\`\n\n${listOf(exportsOfEntry(entry))}\n`)
  .join('\n');

export const apiPage = `# Using zablab in a program

The package has typed entries for Node.js 20 and later:

${entryList}

\`zablab\`, \`zablab/fast-check\`, \`zablab/model\` and \`zablab/sim\` also work with bundlers.

All exports keep working in later versions. A function that gets a new name keeps the old one as a
deprecated alias.

## Start here

${tasks.map(taskSection).join('\n')}
## All of \`zablab\`

${byGroup}
${otherEntries}`;
