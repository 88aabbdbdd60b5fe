/** The page loads what it needs, when it needs it: what a bundler takes from `scenarios` for one thing holds nothing of another. */
import { fileURLToPath } from 'node:url';
import { build, type Rolldown } from 'vite';
import { describe, expect, it } from 'vitest';
import { asData } from '../../../tools/build/asData.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const ENTRY = `${root}__entry.ts`;

/**
 * @param namesByFile - The exports to bundle, by their file, from the root of the repository.
 * @returns The files of which the bundle of these names holds code, from the root of the repository; what is loaded later is left out.
 */
async function filesFor(namesByFile: Record<string, string[]>): Promise<readonly string[]> {
  const code = Object.entries(namesByFile)
    .map(([file, names]) => `export { ${names.join(', ')} } from './${file}';`)
    .join('\n');
  const built = await build({
    root,
    configFile: false,
    logLevel: 'silent',
    build: {
      write: false,
      minify: false,
      rolldownOptions: { input: ENTRY, preserveEntrySignatures: 'strict' },
    },
    plugins: [
      asData(),
      {
        name: 'entry',
        resolveId: (id) => (id === ENTRY ? id : null),
        load: (id) => (id === ENTRY ? { code, moduleType: 'ts' } : null),
      },
    ],
  });
  const chunks = outputOf(built).flatMap((one) => (one.type === 'chunk' ? [one] : []));
  const reached = new Set<string>();
  const reach = (fileName: string): void => {
    if (reached.has(fileName)) return;
    reached.add(fileName);
    for (const next of chunks.find((chunk) => chunk.fileName === fileName)?.imports ?? []) reach(next);
  };
  for (const { fileName } of chunks.filter(({ isEntry }) => isEntry)) reach(fileName);
  return chunks
    .filter(({ fileName }) => reached.has(fileName))
    .flatMap(({ modules }) => Object.entries(modules))
    .flatMap(([id, { renderedLength }]) =>
      renderedLength > 0 && id.startsWith(root) && id !== ENTRY ? [id.slice(root.length)] : [],
    );
}

function outputOf(built: Awaited<ReturnType<typeof build>>): Rolldown.RolldownOutput['output'] {
  if ('output' in built) return built.output;
  throw new TypeError('one build, not several, and not a watcher');
}

const within = (files: readonly string[], ...parts: readonly RegExp[]): readonly string[] =>
  files.filter((file) => parts.some((part) => part.test(file)));

const CHECKS_AND_FORMAT = [
  /^model\/properties\/(?!titles|ownTitles|catalogue)/,
  /^(scenarios\/(?!text\/)|clients|search|apps|api)/,
];
const CHINESE = /zh-CN/;
/** What sentences of both languages are made with, and the catalogue itself. */
const SHARED =
  /\/(catalogue|format|hiddenCharacters|language|suggest|values|zooCfgWords|narration\/(words|noGate|reconfigWords))\.ts$/;

describe('what a bundler takes from scenarios', () => {
  it('for a run of a built-in story with its narration: no catalogue, and no code that handles failures', async () => {
    const files = await filesFor({
      'scenarios/story/builtIn/load.ts': ['loadStory'],
      'scenarios/story/resolve/resolveListed.ts': ['resolveListed'],
      'api/runs.ts': ['beginRun'],
      'scenarios/run/narration/narrate.ts': ['beginNarration', 'narrate'],
      'scenarios/run/run.ts': ['resultOf'],
      'scenarios/run/narration/ending.ts': ['narrateEnding'],
      'scenarios/text/mistakes/scenarioError.ts': ['ScenarioError'],
    });
    expect(files).toContain('model/zab.ts');
    const others = within(
      files,
      /^(clients|search|apps)\//,
      /^scenarios\/(story\/link|story\/builtIn\/(?!load|generated\/contents))/,
      /^scenarios\/text\/(?!(format|property|suggest|mistakes\/(scenarioError|wrongArgument))\.ts$)/,
      // The validator. The records of verbs bring only the shapes of their own fields.
      /^scenarios\/story\/shape\/(?!latency)\w+Shape\.ts$/,
      // The texts of bugs.
      /^model\/bugs\/(of|texts)/,
      // The descriptions of events and messages.
      /(bservation|[fF]ields?|eventRecords|server\/(sessions\/)?messages?)\.ts$(?<!shape\/fields\.ts)/,
      // A reconfig brings lines of a zoo.cfg, but no settings.
      /^model\/configuration\/zooCfg\/(?!(address|javaText|members|problem|properties|serverLine)\.ts$)/,
      /^node_modules\/(fflate|yaml)\//,
    );
    expect(others).toEqual([]);
  });

  it('for telling, before a language is known: no sentence', async () => {
    const files = await filesFor({
      'scenarios/text/catalogue.ts': ['sayIfHere'],
      'scenarios/text/load.ts': ['loadFirstTelling', 'loadTelling', 'loadMistakes'],
      'scenarios/text/mistakes/tellErrorFrom.ts': ['tellErrorFrom'],
      'scenarios/text/property.ts': ['propertyName'],
      'scenarios/text/language.ts': ['textIn'],
      'scenarios/text/format.ts': ['moment', 'list'],
      'scenarios/story/builtIn/load.ts': ['storyTitles'],
    });
    expect(files.toSorted()).toEqual([
      'scenarios/story/builtIn/generated/contents.ts',
      'scenarios/story/builtIn/load.ts',
      'scenarios/text/catalogue.ts',
      'scenarios/text/format.ts',
      'scenarios/text/hiddenCharacters.ts',
      'scenarios/text/language.ts',
      'scenarios/text/load.ts',
      'scenarios/text/mistakes/scenarioError.ts',
      'scenarios/text/mistakes/tellErrorFrom.ts',
      'scenarios/text/property.ts',
    ]);
  });

  it.each([
    ['firstInEnglish', 'scenarios/text/first.ts'],
    ['firstInChinese', 'scenarios/text/zh-CN/first.ts'],
  ])('for %s: not what properties say, and nothing of faults', async (name, from) => {
    const files = await filesFor({ [from]: [name] });
    expect(files.join()).toMatch(/narration\/(?:zh-CN\/)?election\.ts/);
    expect(
      within(
        files,
        /broadcast|synchronization|propertySentences|records\/(?!titles)|^model\/properties\/(?!titles|ownTitles)|breaches|explanation|interventionReasons/,
      ),
    ).toEqual([]);
  });

  it.each([
    ['englishTelling', 'scenarios/text/telling.ts'],
    ['englishMistakes', 'scenarios/text/mistakes/all.ts'],
  ])('for %s: no Chinese, and no property', async (name, from) => {
    const files = await filesFor({ [from]: [name] });
    expect(files.length).toBeGreaterThan(5);
    expect(within(files, CHINESE)).toEqual([]);
    expect(within(files, ...CHECKS_AND_FORMAT)).toEqual([]);
  });

  it.each([
    ['chineseTelling', 'scenarios/text/zh-CN/telling.ts'],
    ['chineseMistakes', 'scenarios/text/mistakes/zh-CN/all.ts'],
  ])('for %s: no English, and no property', async (name, from) => {
    const files = await filesFor({ [from]: [name] });
    expect(files.length).toBeGreaterThan(5);
    const english = within(files, /^scenarios\/text\//).filter(
      (file) => !CHINESE.test(file) && !SHARED.test(file),
    );
    expect(english).toEqual([]);
    expect(within(files, ...CHECKS_AND_FORMAT)).toEqual([]);
  });
});
