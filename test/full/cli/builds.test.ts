/** Files name the build that wrote them, and a trace of another build says so if this one runs its story differently. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { readCapsule } from '../../../api/index.ts';
import { capsuleFromLink, capsuleToLink } from '../../../search/capsule/link.ts';
import { BUILD, VERSION } from '../../../scenarios/run/version.ts';
import { folderWith, repository, smallStory, zablab } from '../../cli/terminal.ts';

const folder = folderWith({
  'small.yaml': smallStory,
  'program.mjs': "export default async (client) => { await (await client.connect()).create('/a', '1'); };\n",
});
afterAll(() => folder.remove());

const type = (line: string) =>
  zablab(line.split(' '), { directory: folder.path, env: { ZABLAB_PAGE: 'https://example.org/' } });
const read = (name: string): string => readFileSync(join(folder.path, name), 'utf8');

describe('the build', () => {
  it.each([
    ['run small.yaml --trace', 'a.trace'],
    ['run one-write --history', 'a.history'],
    ['run program.mjs --history', 'b.history'],
    ['run program.mjs --record', 'a.recording'],
    ['fuzz small.yaml --runs 1 --workers 1 --results', 'a.results'],
  ])('is in the first line of the file of %s', async (line, name) => {
    const { code, err } = await type(`${line} ${name}`);
    expect(code, err).toBe(0);
    const first = JSON.parse(read(name).split('\n')[0] ?? '') as Record<string, unknown>;
    expect([first['zablab'] ?? first['version'], first['build']]).toEqual([VERSION, BUILD]);
  });

  it('is in a capsule and its link, in JSON and in SARIF', async () => {
    await type('shrink half-is-a-quorum --out a.zsim');
    const capsule = readCapsule(read('a.zsim'));
    expect([capsule.build, capsuleFromLink(capsuleToLink(capsule)).build]).toEqual([BUILD, BUILD]);
    const { out, err } = await type('replay a.zsim --json');
    expect(JSON.parse(out)).toMatchObject({ version: VERSION, build: BUILD, capsule: { build: BUILD } });
    expect(err).toContain(`written by zablab ${VERSION} (${BUILD})`);
    await type('run small.yaml --sarif a.sarif');
    expect(JSON.parse(read('a.sarif'))).toMatchObject({
      runs: [{ tool: { driver: { properties: { build: BUILD } } } }],
    });
  });

  it('changes with the model, and not with a tool beside it', () => {
    const cwd = join(folder.path, 'tree');
    const folders = ['sim', 'model', 'clients', 'search', 'apps', 'cli/search', 'cli/live/programs'];
    for (const name of folders) mkdirSync(join(cwd, name), { recursive: true });
    for (const name of ['package.json', 'scenarios/stories', 'scenarios/story/builtIn/generated'])
      cpSync(join(repository, name), join(cwd, name), { recursive: true });
    const buildWith = (file: string): string => {
      writeFileSync(join(cwd, file), 'export {};\n');
      execFileSync(process.execPath, [join(repository, 'tools/build/generate.mjs')], { cwd });
      return readFileSync(join(cwd, 'scenarios/run/generated/build.ts'), 'utf8');
    };
    const first = buildWith('sim/a.ts');
    expect(buildWith('apps/a.ts')).toBe(first);
    expect(buildWith('model/a.ts')).not.toBe(first);
  });
});

describe('a trace of another build', () => {
  async function view(change: (header: Record<string, unknown>) => object) {
    await type('run small.yaml --trace own.trace');
    const [first = '', ...rows] = read('own.trace').split('\n');
    const header = JSON.parse(first) as Record<string, unknown>;
    writeFileSync(join(folder.path, 'other.trace'), [JSON.stringify(change(header)), ...rows].join('\n'));
    return { ...(await type('view other.trace')), digest: String(header['digest']) };
  }

  it.each([
    ['an earlier release', { version: '0.2.0', build: undefined }],
    ['the same version', { build: 'abcdefabcdef' }],
  ])('of %s warns unless its replay gives its digest', async (_, origin) => {
    expect(await view((header) => ({ ...header, ...origin }))).toMatchObject({ code: 0 });
    const other = '0123456789abcdef';
    const { code, err, digest } = await view((header) => ({ ...header, ...origin, digest: other }));
    expect(code).toBe(0);
    expect(err).toContain(
      `zablab ${VERSION} (${BUILD}) runs its story differently: the digest is ${digest} instead of ${other}`,
    );
    expect(err).toContain(origin.build ?? 'zablab 0.2.0 wrote');
  });

  it('with a damaged first line is refused for that', async () => {
    const { code, err } = await view((header) => ({ ...header, build: 'abc', events: -1 }));
    expect([code, err]).toEqual([2, expect.stringContaining('events')]);
  });
});
