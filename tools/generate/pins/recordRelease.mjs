// `npm run pin:release -- CHECKOUT` records what the build in that checkout offers. See docs/internals/releasing.md.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import ts from 'typescript';
import { readYaml } from '../../../scenarios/story/syntax/yaml/readYaml.ts';
import { shapeOf } from './shape.ts';

const [GOLDEN, INPUTS] = ['test/compat/golden', 'test/compat/inputs'];
const checkout = resolve(process.argv[2] ?? '.');
const git = (...words) => execFileSync('git', words, { cwd: checkout, encoding: 'utf8' });
const read = (...path) => readFileSync(join(...path), 'utf8');
const load = (path) => import(pathToFileURL(join(checkout, path)).href);
const table = (keys, valueOf) => Object.fromEntries(keys.map((key) => [key, valueOf(key)]));
const mapped = (object, change) => table(Object.keys(object), (key) => change(object[key]));
const pick = (object, keys) => table(keys.split(' '), (key) => object[key]);
const grouped = (all, keyOf, use) =>
  table([...new Set(all.map(keyOf))], (key) => use(all.filter((one) => keyOf(one) === key)));

const commit = git('rev-parse', 'HEAD').slice(0, 8);
const plan = readYaml(read(INPUTS, 'plan.yaml'), { options: {}, isAsWritten: true }).parsed.toJS();
const others = readdirSync(GOLDEN).filter((name) => name !== commit);
const earlier = (file) => others.flatMap((name) => JSON.parse(read(GOLDEN, name, file)));
const lab = await load('dist/api/index.js');
const lines = plan.commands.map((line) => {
  const [words, ...input] = line.split(' < ');
  const argv = words.match(/"[^"]*"|\S+/g).map((word) => word.replaceAll('"', ''));
  return { argv, ...(input.length > 0 && { input }) };
});

const typed = [...earlier('commands.json'), ...lines].flatMap(({ argv }) =>
  argv.map((word) => `${argv[0]} ${word.split('=')[0]}`),
);
const set = [...earlier('names.json'), plan].flatMap(({ settings }) =>
  Object.keys(settings).map((key) => key.replace(/\.\d+$/, '.N')),
);
const { commands } = await load('dist/cli/commands/commandTable.js');
const lacking = commands
  .flatMap(({ name, options }) =>
    Object.keys(options).map((flag) => `${name} --${flag.replaceAll(/[A-Z]/g, '-$&').toLowerCase()}`),
  )
  .concat(lab.settingKeys)
  .filter((one) => !typed.includes(one) && !set.includes(one));
if (lacking.length > 0) throw new Error(`Add these to ${INPUTS}/plan.yaml: ${lacking.join(', ')}`);
if (git('status', '--porcelain', '-uno') !== '') throw new Error(`${checkout} has uncommitted changes`);

const cwd = mkdtempSync(join(tmpdir(), 'zablab-release-'));
process.on('exit', () => rmSync(cwd, { recursive: true }));
const MAIN = join(checkout, 'dist/bin/main.cjs');
const env = { PATH: process.env.PATH, NODE_PATH: resolve('node_modules'), MAIN };
const shell = (script) => execFileSync('sh', ['-ecx', script], { cwd, env, stdio: 'pipe', encoding: 'utf8' });
const zablab = (argv, input = []) =>
  spawnSync(process.execPath, [MAIN, ...argv], {
    cwd,
    env,
    input: `${input.join('\n')}\n`,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });

/** Values below this depth take one line. */
function json(value, depth, indent = '\n') {
  if (depth === 0 || typeof value !== 'object') return JSON.stringify(value);
  const isList = Array.isArray(value);
  const items = Object.entries(value).map(
    ([key, one]) => `${indent}  ${isList ? '' : `"${key}": `}${json(one, depth - 1, `${indent}  `)}`,
  );
  return isList ? `[${items.join()}${indent}]` : `{${items.join()}${indent}}`;
}
const save = (name, depth, value) => writeFileSync(join(GOLDEN, commit, name), `${json(value, depth)}\n`);

async function writeFiles() {
  cpSync(join(INPUTS, 'files'), cwd, { recursive: true });
  shell(
    `zablab() { node "$MAIN" "$@"; }; fails() { "$@" && return 1; test $? = 1; }\n${plan.write}rm -r zablab-failures`,
  );
  const { answerTo, caseOf } = await load('dist/scenarios/story/homework.js');
  const { homeworkParameters } = await load('dist/scenarios/story/link/handIn.js');
  const links = plan.students.map((student) => {
    const asked = { homework: '1', student };
    const query = new URLSearchParams(homeworkParameters({ ...asked, answer: answerTo(caseOf(asked)) }));
    return `https://example.org/#${query.toString()}\n`;
  });
  writeFileSync(join(cwd, 'homework.txt'), links.join(''));
  rmSync(join(GOLDEN, commit), { recursive: true, force: true });
  cpSync(cwd, join(GOLDEN, commit, 'files'), { recursive: true });
  cpSync(join(INPUTS, 'types.ts.txt'), join(GOLDEN, commit, 'types.ts.txt'));
  shell('gunzip pair.ndjson.gz');
}

async function exported(entry) {
  const program = ts.createProgram([join(checkout, entry.types)], { module: ts.ModuleKind.NodeNext });
  const checker = program.getTypeChecker();
  const module = checker.getSymbolAtLocation(program.getSourceFile(join(checkout, entry.types)));
  const [values, declared, types] = [await load(entry.default), checker.getExportsOfModule(module), {}];
  for (const one of declared) {
    const symbol = one.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one;
    if (!(symbol.flags & ts.SymbolFlags.Type)) continue;
    const [[node], type] = [symbol.declarations, checker.getDeclaredTypeOfSymbol(symbol)];
    // The state of the model follows ZooKeeper, so its fields are not promised.
    const isPromised = type.isClassOrInterface() && !node.getSourceFile().fileName.includes('/dist/model/');
    types[one.name] = {
      parameters: node.typeParameters?.filter((parameter) => !parameter.default).length ?? 0,
      fields: (isPromised ? type.getProperties() : [])
        .filter(
          ({ name, valueDeclaration }) =>
            /^[a-z]/i.test(name) && !/^(?:private|protected) /.test(valueDeclaration?.getText()),
        )
        .map(({ name }) => name),
    };
  }
  // A bundle also exports what other bundles need of it.
  const names = Object.keys(values).filter((name) => declared.some((one) => one.name === name));
  return {
    values: grouped(
      names,
      (name) => typeof values[name],
      (all) => all,
    ),
    types,
  };
}

async function named() {
  const model = await load('dist/model/index.js');
  const { verbRecords } = await load('dist/scenarios/story/verbs/all.js');
  const { eventRecords, messageRecords } = await load('dist/scenarios/story/words/eventRecords.js');
  const samples = { server: [1], integer: [1], zxid: ['1.2'], boolean: [true], text: ['late'] };
  const valuesOf = (type) => (type.orNull ? [...valuesOf(type.orNull), null] : (type.words ?? samples[type]));
  const fieldsOf = ({ fields }) => mapped(fields, ({ type }) => type && valuesOf(type));
  const namesOf = (all) => all.map(({ name }) => name);
  return {
    stories: namesOf([...lab.stories, ...lab.bugStories]),
    releases: model.releases,
    variants: model.variantNames,
    bugs: model.bugNames,
    profiles: lab.profileNames,
    languages: lab.languages,
    faultWords: (await load('dist/api/fastCheck.js')).faultWords,
    properties: grouped(
      lab.resultDocument(resultOf('pair.yaml'), 'en').properties,
      ({ mood }) => mood,
      namesOf,
    ),
    settings: plan.settings,
    // The examples are for three servers, and the test has five.
    interventions: lab.interventionVerbs.map(
      ({ verb }) => `${verb} ${verbRecords[verb].example.replace('|3', '|rest')}`,
    ),
    events: {
      ...mapped(eventRecords, fieldsOf),
      ...table(
        Object.values(eventRecords).flatMap((one) => one.plainName ?? []),
        () => ({}),
      ),
    },
    messages: mapped(messageRecords, fieldsOf),
  };
}

const resultOf = (file) => lab.runScenario(lab.resolveScenario(lab.readStory(read(cwd, file)).scenario));

async function opened() {
  const { readAddress } = await load('viz/state/address.ts');
  const { runStory } = await load('viz/worker/runStory.ts');
  const capsule = (file) => pick(lab.readCapsule(read(cwd, file)), 'digest failure');
  return {
    stories: table(plan.stories, (file) => pick(resultOf(file), 'digest leader isOk verdict')),
    capsules: table(plan.capsules, capsule),
    findings: table(plan.findings, capsule),
    links: plan.links.map((name) => {
      const { stdout } = zablab(['view', name, '--page', 'https://example.org/', '--json']);
      const link = new URL(JSON.parse(stdout).link).hash;
      const address = readAddress(link, '');
      const { digest, breach } = runStory(address).summary;
      return {
        name,
        link,
        address: { source: pick(address.source, 'kind') },
        digest,
        breach: breach?.property ?? null,
      };
    }),
  };
}

const listIn = (text) => JSON.parse(`[${text.trim().replaceAll('\n', ',')}]`);

function answered({ argv, input }) {
  const before = readdirSync(cwd, { recursive: true });
  const { status: code, stdout, stderr } = zablab(argv, input);
  console.log(code, ...argv, code === 2 ? `\n  ${stderr}` : '');
  const files = readdirSync(cwd, { recursive: true }).filter((file) => !before.includes(file));
  if (!argv.includes('--json')) return { argv, input, code, files };
  const document = input ? listIn(stdout) : JSON.parse(stdout);
  // Of all searches, only a named profile promises its runs.
  const isPinned = argv.includes('--profile') || !argv.some((word) => word.endsWith('fuzz'));
  const has = pick(document, `ok verdict equal exact complete${isPinned ? ' digest leader runs' : ''}`);
  return { argv, input, code, files, has, shape: shapeOf(document) };
}

function traced() {
  zablab(['run', 'everything.yaml', '--trace', 'everything.ndjson']);
  const [head, ...rows] = listIn(read(cwd, 'everything.ndjson'));
  const data = grouped(
    rows,
    ({ kind }) => kind,
    (all) => shapeOf(...all.map((row) => row.data)),
  );
  return { head: shapeOf(head), row: shapeOf(...rows.map(({ data: _data, ...row }) => row)), data };
}

await writeFiles();
const entries = {};
for (const [name, entry] of Object.entries(JSON.parse(read(checkout, 'package.json')).exports))
  if (entry.types) entries[name] = await exported(entry);
save('exports.json', 3, entries);
save('names.json', 2, await named());
save('opened.json', 2, await opened());
save('commands.json', 1, lines.map(answered));
save('trace.json', 2, traced());
