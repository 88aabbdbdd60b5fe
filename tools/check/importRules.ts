/**
 * The import rules of the repository, checked by dependency-cruiser in the folder this is run in: imports go
 * one way, nothing imports `test`, no cycles. Exits 1 and names the files where a rule is broken, and also when
 * the cruiser has not seen every source file, because a check of nothing must not pass.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { posix, sep } from 'node:path';
import { cruise, type IForbiddenRuleType } from 'dependency-cruiser';
import { sharedCodeIn } from './sharedCode.ts';

/** The folders that need neither Node nor a browser, lowest first. Each may import only those before it. */
const portable = ['sim', 'model', 'scenarios', 'clients', 'search', 'apps', 'api'];

/** Each folder, and the folders it may import besides itself. */
const mayImport: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(portable.map((folder, index) => [folder, portable.slice(0, index)])),
  viz: portable,
  cli: portable,
  bench: portable,
  tools: [...portable, 'viz', 'cli', 'bench'],
  test: [...portable, 'viz', 'cli', 'bench', 'tools'],
};
const folders = Object.keys(mayImport);

const oneWay: IForbiddenRuleType[] = Object.entries(mayImport).map(([folder, allowed]) => ({
  name: `${folder} imports only ${[folder, ...allowed].join(', ')}`,
  severity: 'error',
  // The configurations of the bundler are part of the build.
  from: { path: `^${folder}/`, pathNot: '^(cli|viz)/\\w+\\.config\\.ts$' },
  to: {
    path: `^(${folders.filter((other) => other !== folder && !allowed.includes(other)).join('|') || '$'})/`,
  },
}));

/** The folders within these, lowest first. Each may import only those before it. */
const layers: Readonly<Record<string, readonly string[]>> = {
  scenarios: ['text', 'story', 'run'],
  clients: ['host', 'history', 'session', 'program', 'recipes'],
  apps: ['serve', 'diagnose', 'conform'],
  cli: [
    'terminal',
    'files',
    'stories',
    'arguments',
    'output',
    'live',
    'real',
    'search',
    'commands',
    'entries',
  ],
  viz: [
    'look',
    'trace',
    'worker',
    'words',
    'state',
    'parts',
    'picture',
    'timeline',
    'tables',
    'experiment',
    'bugs',
    'fuzzer',
    'learn',
    'app',
  ],
};

const layered: IForbiddenRuleType[] = Object.entries(layers).flatMap(([top, names]) => [
  ...names.map((name, index) => ({
    name: `${top}/${name} imports only lower layers`,
    severity: 'error' as const,
    from: { path: `^${top}/${name}/` },
    to: {
      path: `^${top}/(?!(${names.slice(0, index + 1).join('|')})/)`,
      // A sentence may name the type of the values that it gets.
      ...(name === 'words' && { dependencyTypesNot: ['type-only' as const] }),
    },
  })),
  {
    name: `each folder of ${top} is a layer`,
    severity: 'error',
    from: { path: `^${top}/(?!(${names.join('|')})/)[^/]+/` },
    to: {},
  },
]);

/** The folders of `model`, lowest first. A type may come from any of them: the state of a run names servers and clients. */
const modelLayers = ['bugs', 'configuration', 'znodes', 'server', 'protocol', 'client', 'properties'];
const modelEntries = '(zab|withClients|index)\\.ts';

const layeredModel: IForbiddenRuleType[] = [
  ...modelLayers.map((name, index) => ({
    name: `model/${name} imports only lower layers`,
    severity: 'error' as const,
    from: { path: `^model/${name}/` },
    to: {
      path: `^model/(${[...modelLayers.slice(index + 1).map((above) => `${above}/`), modelEntries].join('|')})`,
      dependencyTypesNot: ['type-only' as const],
    },
  })),
  {
    name: 'the files that all of model shares import no layer',
    severity: 'error',
    from: { path: `^model/(?!${modelEntries})[^/]+$` },
    to: { path: '^model/[^/]+/' },
  },
  {
    name: 'each folder of model is a layer',
    severity: 'error',
    from: { path: `^model/(?!(${modelLayers.join('|')})/)[^/]+/` },
    to: {},
  },
];

const forbidden: IForbiddenRuleType[] = [
  ...oneWay,
  ...layered,
  ...layeredModel,
  {
    name: 'only the entries of the package import a list of public names',
    severity: 'error',
    from: { path: '^(cli|viz)/', pathNot: '^cli/entries/' },
    to: { path: '^api/(index|sim|model|fastCheck)\\.ts$' },
  },
  {
    name: 'a command imports no other command',
    severity: 'error',
    from: { path: '^cli/commands/([^/]+)/' },
    to: { path: '^cli/commands/[^/]+/', pathNot: '^cli/commands/$1/' },
  },
  // What a story means belongs in `scenarios`, where the library and the page have it, too.
  {
    name: 'cli/files plays no story',
    severity: 'error',
    from: { path: '^cli/files/' },
    to: {
      path: '^(api|search|clients|scenarios/run|apps/diagnose/remedies)/|judgeConfiguration|stepFiles',
      pathNot: '^scenarios/run/(version|harm/harm)\\.ts$',
      dependencyTypesNot: ['type-only'],
    },
  },
  {
    name: 'the narration does not ask which bugs are on',
    severity: 'error',
    from: { path: '^(scenarios/(run|text)/narration|viz/(trace|picture))/' },
    to: { path: '^(model/bugs/|model/protocol/leading/acknowledgements|scenarios/story/resolve/fixes)' },
  },
  {
    name: 'the safety argument knows neither the story nor its bugs',
    severity: 'error',
    from: { path: '^search/argument/' },
    to: { path: '^(model/(bugs/|protocol/|release)|scenarios/(story/|run/knownBug))' },
  },
  // A mistake in shared code would be in the prediction too.
  {
    name: 'the reference server imports only types and sim/data',
    severity: 'error',
    from: { path: '^model/properties/reference/' },
    to: { pathNot: '^(model/properties/reference|sim/data)/', dependencyTypesNot: ['type-only'] },
  },
  // Types too: files that import each other's types load one by one, but no reader can understand one without the other.
  { name: 'no cycles', severity: 'error', from: {}, to: { circular: true, viaOnly: { pathNot: '/zh-CN/' } } },
  // But a translation has the type of its original, which may import it.
  {
    name: 'no cycles of code',
    severity: 'error',
    from: {},
    to: { circular: true, viaOnly: { dependencyTypesNot: ['type-only'] } },
  },
  { name: 'imports resolve', severity: 'error', from: {}, to: { couldNotResolve: true } },
  {
    name: `${portable.join(', ')} know no node module`,
    severity: 'error',
    from: { path: `^(${portable.join('|')})/` },
    to: { dependencyTypes: ['core'] },
  },
  // The build reads the built-in stories before anything is compiled, and a release is recorded with the code of any commit.
  {
    name: 'only scenarios/story/syntax/yaml imports yaml',
    severity: 'error',
    from: {
      pathNot:
        '^(scenarios/story/syntax/yaml/|tools/(build/stories|generate/pins/recordRelease)\\.mjs$|test/)',
    },
    to: { path: '(^|/)node_modules/yaml/' },
  },
  // Client code may use `await`, so nothing that a world can call may reach it: it could not be forked.
  {
    name: 'only cli, test, zkCli, the search and its score import client code',
    severity: 'error',
    from: { pathNot: '^(cli|test|bench/score|clients|search|apps/serve/zkCli)/' },
    to: { path: '^(clients/(session|program|recipes)|apps/serve/zkCli)/' },
  },
];

function sourceFiles(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.tsx?$/.test(path) && !path.endsWith('.d.ts'))
    .map((path) => posix.join(folder, path.replaceAll(sep, '/')));
}

const result = await cruise(folders.filter(existsSync), {
  ruleSet: { forbidden },
  validate: true,
  tsPreCompilationDeps: true,
  exclude: { path: '^test/compat/(golden|inputs)/' },
  // `dist` is what tests of the package import under its own name.
  doNotFollow: { path: 'node_modules|^dist/' },
  enhancedResolveOptions: {
    exportsFields: ['exports'],
    conditionNames: ['import', 'node', 'default', 'types'],
  },
});
if (typeof result.output === 'string') throw new Error('dependency-cruiser gave text where a result was due');
const { modules, summary } = result.output;

const seen = new Set(modules.map((module) => module.source));
const onDisk = folders.flatMap(sourceFiles);
const unseen = onDisk.filter((path) => !seen.has(path));
const shared = onDisk.flatMap((path) => sharedCodeIn(path, readFileSync(path, 'utf8')));

for (const line of shared) console.error(line);
for (const { rule, from, to } of summary.violations) console.error(`${from} -> ${to}: ${rule.name}`);
for (const path of unseen) console.error(`${path}: the cruiser did not see this file`);
if (onDisk.length === 0) console.error('no source files here: nothing was checked');

const red = summary.violations.length + shared.length + unseen.length > 0 || onDisk.length === 0;
if (!red)
  console.log(`import rules hold: ${onDisk.length} files, ${summary.totalDependenciesCruised ?? 0} imports`);
process.exitCode = red ? 1 : 0;
