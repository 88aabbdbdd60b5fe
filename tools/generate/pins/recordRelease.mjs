// `npm run pin:release -- CHECKOUT` stores the files that the build in that checkout writes, with its verdicts on them. See docs/internals/releasing.md.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parse } from 'yaml';
import { outcomeOf, wordsOf } from './outcome.ts';

const INPUTS = 'test/compat/inputs';
const checkout = resolve(process.argv[2] ?? '.');
const git = (...words) => execFileSync('git', words, { cwd: checkout, encoding: 'utf8' });
const load = (path) => import(pathToFileURL(join(checkout, path)).href);

if (git('status', '--porcelain', '-uno') !== '') throw new Error(`${checkout} has uncommitted changes`);
const folder = join('test/compat/golden', git('rev-parse', 'HEAD').slice(0, 8));
const plan = parse(readFileSync(join(INPUTS, 'plan.yaml'), 'utf8'));

const scratch = mkdtempSync(join(tmpdir(), 'zablab-release-'));
process.on('exit', () => rmSync(scratch, { recursive: true }));
const written = join(scratch, 'written');
/** Some commands change the file that they open, so they get a copy. */
const opened = join(scratch, 'opened');
const MAIN = join(checkout, JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')).bin.zablab);
const env = { PATH: process.env.PATH, NODE_PATH: resolve('node_modules'), MAIN };

function zablab(words) {
  const options = { cwd: opened, env, encoding: 'utf8', maxBuffer: Infinity };
  const answer = spawnSync(process.execPath, [MAIN, ...words, '--json'], options);
  console.log(answer.status, ...words);
  if (answer.status === 2) throw new Error(answer.stderr);
  return answer;
}

async function homework() {
  const { answerTo, caseOf } = await load('scenarios/story/homework.ts');
  const { homeworkParameters } = await load('scenarios/story/link/handIn.ts');
  const links = plan.students.map((student) => {
    const asked = { homework: '1', student };
    const query = new URLSearchParams(homeworkParameters({ ...asked, answer: answerTo(caseOf(asked)) }));
    return `https://example.org/#${query.toString()}\n`;
  });
  return links.join('');
}

async function writeFiles() {
  cpSync(join(INPUTS, 'files'), written, { recursive: true });
  const functions = 'zablab() { node "$MAIN" "$@"; }; fails() { "$@" && return 1; test $? = 1; }';
  const script = `${functions}\n${plan.write}rm -r zablab-failures`;
  execFileSync('sh', ['-ecx', script], { cwd: written, env, stdio: 'pipe', encoding: 'utf8' });
  writeFileSync(join(written, 'homework.txt'), await homework());
}

function commandEntry(line) {
  const { status, stdout } = zablab(wordsOf(line));
  return `${JSON.stringify(line)}: ${JSON.stringify(outcomeOf(status, stdout))}`;
}

async function linkEntries() {
  const { readAddress } = await load('viz/state/address.ts');
  const { runStory } = await load('viz/worker/runStory.ts');
  return plan.links.map((name) => {
    const { stdout } = zablab(['view', name, '--page', 'https://example.org/']);
    const link = new URL(JSON.parse(stdout).link).hash;
    const address = readAddress(link, '');
    const violated = runStory(address).summary.breach?.property ?? null;
    return JSON.stringify({ name, link, address: { source: { kind: address.source.kind } }, violated });
  });
}

await writeFiles();
cpSync(written, opened, { recursive: true });
const verdicts = `{
  "commands": {
    ${plan.open.map(commandEntry).join(',\n    ')}
  },
  "links": [
    ${(await linkEntries()).join(',\n    ')}
  ]
}
`;
rmSync(folder, { recursive: true, force: true });
cpSync(written, join(folder, 'files'), { recursive: true });
writeFileSync(join(folder, 'verdicts.json'), verdicts);
