/** `zablab fuzz`, and the commands for what it finds: replay, explain, shrink. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { pathOfFailure } from '../../../tools/generate/pins/storedFailures.ts';
import { VERSION } from '../../../scenarios/run/version.ts';
import { FailureFolder } from '../../../cli/search/failureFolder.ts';
import { widthOf } from '../../../cli/terminal/width.ts';
import { bugNames, properties } from '../../../model/index.ts';
import { readCapsule, readStory, replayCapsule } from '../../../api/index.ts';
import { capsuleFromLink } from '../../../search/capsule/link.ts';
import { isFull } from '../../support/amount.ts';
import { type Answer, folderWith, smallStory, zablab } from '../../cli/terminal.ts';

const folder = folderWith({ 'calm.yaml': smallStory });
afterAll(() => folder.remove());

/** Most runs of four servers meet this bug. */
const search = ['fuzz', '--bug', 'half-is-a-quorum', '--servers', '4', '--seed', 'a b', '--runs', '6'];
const typed = [...search, '--workers', '1'];
const type = (argv: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<Answer> =>
  zablab(argv, { directory: folder.path, env });

/** The text after a label in the last failure. */
const behind = (label: string, out: string): string =>
  new RegExp(`^${label} +(.*)$`, 'm').exec(out)?.[1] ?? '';

let found: Answer;
beforeAll(async () => {
  found = await type(typed);
});

describe('zablab fuzz, with a failure', () => {
  it('exits with 1 and prints the failure as a short story', () => {
    expect(found.code).toBe(1);
    expect(found.out).toMatch(
      /^profile all · bug half-is-a-quorum · ZooKeeper 3\.10\.0 · 4 servers · seed a b ·\n(?:up to )?\d+ workers?\n/,
    );
    expect(found.out).toMatch(
      /^✗ (?:Split brain|Server \d leads).*^property +quorum behind a decision: violated in run \d+/ms,
    );
    expect(found.out).not.toMatch(/^setup/m);
    expect(found.out).not.toMatch(/busyMs|privateWrites|bimodal|[{]append/);
    expect(found.out).not.toMatch(/^shrunk|\d+ runs in|digest/m);
  });

  it('adds a short timeline with --detail', async () => {
    const [, out = ''] = (await type([...typed, '--detail'])).out.split(/\n\n(?=✗ )/);
    expect(found.out).not.toContain('This violates');
    expect(out).toMatch(/\d\.\d{3} s {2}This violates "A server becomes leader only with the votes/);
    const lines = out.match(/^ +\d+\.\d{3} s {2}(?!✗)/gm) ?? [];
    expect(lines.length).toBeGreaterThan(2);
    expect(lines.length).toBeLessThanOrEqual(13);
  });

  it('prints the steps of the shrunk story, and with --detail how far it was shrunk', async () => {
    const { out } = await type([...typed, '--detail']);
    const steps = found.out.match(/^ {4}- [{] (?:at|after|every|when): .*[}]$/gm) ?? [];
    const [, left = ''] = /shrunk +from \d+ steps to (\d+), [\d,]+ events/.exec(out) ?? [];
    expect(steps.length).toBe(Number(left));
  });

  it('prints a summary: runs, verdicts, probes, properties, digest', async () => {
    const { out } = await type([...typed, '--detail']);
    expect(out).toMatch(/^runs {8}6 with [\d,]+ events in/m);
    expect(out).toMatch(/^ +rate per CPU minute: [\d,.]+ runs, [\d,.]+ of them failures$/m);
    expect(out).toMatch(/recovered/);
    expect(out).toMatch(/^coverage {4}· \d+ of \d+ goals reached$/m);
    expect(out).toMatch(/^properties {2}✗ \d+ violated\n +✓ \d+ held, \d+ had nothing to check$/m);
    expect(out).toMatch(/^digest {6}[0-9a-f]{16}$/m);
  });

  it('fits 80 columns, except for commands and links', () => {
    const wide = found.out.split('\n').filter((line) => widthOf(line) > 80);
    expect(wide.filter((line) => !/^(repeat|explain|view|find harm| {4}- [{]) /.test(line))).toEqual([]);
  });

  it('prints a violated property to standard error at once, and no progress without a terminal', () => {
    expect(found.err).toMatch(/^run \d+ violates the property "quorum behind a decision"$/m);
    // A long campaign prints its progress every ten seconds, which may happen here on a slow
    // machine.
    const others = found.err
      .trimEnd()
      .split('\n')
      .filter((line) => !/^\d+ of \d+ runs/.test(line));
    expect(others.every((line) => line.startsWith('run '))).toBe(true);
  });

  it('prints a command that runs the failing run alone', async () => {
    const again = behind('repeat', found.out);
    expect(again).toMatch(/^zablab fuzz .* --seed "a b" --only \d+$/);
    const words = again.replace('"a b"', 'a_b').split(' ').slice(1);
    const { code, out } = await type([...words.map((word) => (word === 'a_b' ? 'a b' : word)), '--detail']);
    expect(code).toBe(1);
    expect(out).toContain('quorum behind a decision');
    // In detail, a single run has its configuration, and the link is whole.
    expect(out.match(/^setup/gm)?.length).toBe(1);
    expect(behind('link', out)).toMatch(/#run=[\w-]+$/);
    expect(behind('view', out)).toBe(behind('explain', found.out).replace(' explain ', ' view '));
  });

  it('gives the same results with one worker and with two', async () => {
    const two = await type([...search, '--workers', '2']);
    const withoutTimes = ({ out }: Answer): string =>
      out
        .replace(/per CPU minute: .*/, '')
        .replace(/\d workers?/, '')
        .replace(/events in.*\n.*events\/s\)/, '');
    expect(withoutTimes(two)).toBe(withoutTimes(found));
  });

  it('prints one JSON document that is the same each time, except for wall times', async () => {
    const { code, out, err } = await type([...typed, '--json']);
    expect(code).toBe(1);
    expect(err).toContain('quorum behind a decision');
    const document = JSON.parse(out) as Record<string, unknown>;
    const { elapsedMs, failures, ...rest } = document;
    expect(elapsedMs).toBeGreaterThan(0);
    expect(rest).toMatchObject({
      version: VERSION,
      profile: 'all',
      bug: 'half-is-a-quorum',
      release: '3.10.0',
      variants: ['half-is-a-quorum'],
      servers: 4,
      seed: 'a b',
      firstRun: 0,
      runs: 6,
      ok: false,
      digest: /digest +(\w+)/.exec((await type([...typed, '--detail'])).out)?.[1],
    });
    const probes = properties.filter(({ mood }) => mood === 'sometimes').map(({ name }) => name);
    expect((rest['probes'] as readonly { name: string }[]).map(({ name }) => name)).toEqual(probes);
    const [failure] = failures as readonly Record<string, unknown>[];
    expect(failure).toMatchObject({
      name: 'quorum behind a decision',
      seed: expect.stringMatching(/^a b\/\d$/) as string,
      shrunk: { steps: expect.any(Number) as number },
      explanation: { lines: expect.any(Array) as unknown[] },
      commands: { repeat: behind('repeat', found.out) },
    });
    const [{ failures: recorded }] = rest['checked'] as [{ failures: readonly object[] }];
    expect(failure).toMatchObject(recorded[0] ?? []);
  });

  it('prints Chinese only with --lang zh-CN', async () => {
    const { code, out } = await type(typed, { ZABLAB_LANG: 'zh-CN' });
    expect(code).toBe(1);
    expect(out).toMatch(/^性质 .*（quorum behind a decision）：在运行 \d 中被违反/m);
    expect(
      out
        .split('\n')
        .filter(
          (line) => !line.includes('http') && /\b(runs?|violated|reached|setup|recovered)\b/.test(line),
        ),
    ).toEqual([]);
  });
});

describe('a capsule file', () => {
  const capsules = (): readonly string[] =>
    readdirSync(join(folder.path, 'zablab-failures')).filter((name) => name.endsWith('.zsim'));

  it('is saved under a descriptive name, and only once', () => {
    expect(capsules()[0]).toMatch(/^all-half-is-a-quorum-3-10-0-a-b-\d-[a-z-]+\.zsim$/);
    // The same campaign has been run several times by now.
    expect(capsules().filter((name) => name.endsWith('-2.zsim'))).toEqual([]);
    expect(
      readdirSync(join(folder.path, 'zablab-failures')).filter((name) => name.endsWith('.part')),
    ).toEqual([]);
  });

  it('contains the same failure as the link', async () => {
    const path = behind('explain', found.out).split(' ').at(-1) ?? '';
    const kept = readCapsule(readFileSync(join(folder.path, path), 'utf8'));
    const link = (await type(['view', path, '--page', 'http://127.0.0.1:4173/'])).out.trim();
    expect(link).toMatch(/^http:\/\/127\.0\.0\.1:4173\/#run=[\w-]+$/);
    const linked = capsuleFromLink(link.split('#run=')[1] ?? '');
    expect(linked.failure).toEqual(kept.failure);
    expect(linked.digest).toBe(kept.digest);
    expect(replayCapsule(linked).isExact).toBe(true);
  });

  it('breaks the same property when replayed', async () => {
    const path = behind('explain', found.out).split(' ').at(-1) ?? '';
    const { code, out, err } = await type(['replay', path]);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out).toMatch(/✓ violated as recorded: /);
    expect(out).toMatch(/^fidelity {2}exact: /m);
    const json = await type(['replay', path, '--json']);
    expect(JSON.parse(json.out)).toMatchObject({ breaks: true, exact: true, ok: true });
  });

  it('exits with 1 when replayed if it no longer breaks', async () => {
    const path = behind('explain', found.out).split(' ').at(-1) ?? '';
    const text = readFileSync(join(folder.path, path), 'utf8');
    writeFileSync(
      join(folder.path, 'fixed.zsim'),
      text.replaceAll('"half-is-a-quorum"', '"never-change-vote"'),
    );
    const { code, out } = await type(['replay', 'fixed.zsim']);
    expect(code).toBe(1);
    expect(out).toMatch(/✗ no longer violated: the property "quorum behind a decision"/);
    expect(out).toMatch(/^fidelity {2}\d+(\.\d)? %: \d+ of \d+ recorded\s+decisions\s+and\s+faults/m);
    expect((await type(['explain', 'fixed.zsim'])).out).not.toMatch(/^property /m);
  });

  it('can be explained', async () => {
    const path = behind('explain', found.out).split(' ').at(-1) ?? '';
    const { code, out } = await type(['explain', path]);
    expect(code).toBe(0);
    expect(out).toMatch(/^property +"quorum behind a decision" is violated at /m);
    expect(out).toMatch(/\(\d\s+of\s+\d;\s+\d\s+needed\)/);
  });
});

describe('explain and shrink', () => {
  it('explain accepts the name of a built-in story', async () => {
    const { code, out, err } = await type(['explain', 'ack-outlives-log']);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out).toMatch(/^ack-outlives-log · seed 1\n\n✗ Lost write: \/x = 1 was answered at 2\.502 s/);
    expect(out).toContain('1 truncates 1.3 from its log');
  });

  it('shrink writes a story that violates the same property', async () => {
    const { code, out } = await type(['shrink', 'half-is-a-quorum', '--out', 'short.yaml']);
    expect(code).toBe(0);
    expect(out).toMatch(/^ {4}- \{ at: /m);
    expect(out).toMatch(/^shrunk +to 3 steps .*\s+but this one goes on until it does harm/m);
    const { scenario } = readStory(readFileSync(join(folder.path, 'short.yaml'), 'utf8'));
    expect(scenario.breaks?.length).toBeGreaterThan(0);
    expect((await type(['explain', 'short.yaml'])).code).toBe(0);
  });

  it('shrink writes a capsule next to the story by default', async () => {
    const { out } = await type(['shrink', 'half-is-a-quorum']);
    expect(behind('written', out)).toBe('half-is-a-quorum.short.zsim');
    expect((await type(['replay', 'half-is-a-quorum.short.zsim'])).code).toBe(0);
  });
});

/**
 * Copies a recorded failure and changes its story, as if the code had changed since.
 */
function otherSeed(name: string): void {
  const text = readFileSync(join(import.meta.dirname, `../../search/capsules/${name}.zsim`), 'utf8');
  writeFileSync(
    join(folder.path, `${name}.zsim`),
    text.replaceAll(/"seed": ?"capsule\/\d+"/g, '"seed": "other"'),
  );
}

describe('a capsule as a story', () => {
  const capsule = (): string => behind('explain', found.out).split(' ').at(-1) ?? '';

  it('can be run: the recorded property breaks', async () => {
    const { code, out, err } = await type(['run', capsule()]);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out).toMatch(/\(\d\s+of\s+\d;\s+\d\s+needed\)/);
    expect(out).toMatch(/^property +"quorum behind a decision" is violated at .*, as this story\s+expects/m);
  });

  it('can be checked: the recorded failure happens again', async () => {
    const { code, out } = await type(['check', capsule()]);
    expect(code).toBe(0);
    expect(out).toMatch(/^✓ \S+\.zsim +violated again at .*: the property "quorum behind a decision"$/m);
  });

  // The others take longer.
  it.each([
    ['ZOOKEEPER-335', 'a new epoch is higher'],
    ...(isFull
      ? [
          ['ZOOKEEPER-1154', 'history consistency'],
          ['no-trunc', 'history consistency'],
        ]
      : []),
  ])('that only breaks by what was decided in it is shrunk with that: %s', async (name, property) => {
    otherSeed(name);
    expect((await type(['replay', `${name}.zsim`])).out).toMatch(/^fidelity {2}100 %/m);
    const { code, out } = await type(['shrink', `${name}.zsim`, '--find', property]);
    expect(code).toBe(0);
    expect(out).toMatch(new RegExp(`^${name} · seed other\\n.*^property +"${property}" is violated`, 'ms'));
    expect(behind('written', out)).toBe(`${name}.short.zsim`);
    expect((await type(['replay', `${name}.short.zsim`])).code).toBe(0);
  });
});

it('shrinks a story that ends earlier after steps are removed', async () => {
  const story = join(import.meta.dirname, 'stories/ends-earlier.yaml');
  const { code, out } = await type(['shrink', story, '--out', 'earlier.yaml']);
  expect(code).toBe(0);
  expect(out).toMatch(/^shrunk +from \d+ steps to \d/m);
});

it.runIf(process.platform === 'linux')(
  'refuses a path where no directory can be created, without an endless loop',
  async () => {
    const one = ['fuzz', pathOfFailure('half-is-a-quorum'), '--runs', '1', '--out', '/proc/nothing'];
    const { code, err } = await type(one);
    expect(code).toBe(2);
    expect(err).toMatch(/cannot create the directory \/proc\/nothing/);
  },
);

it('shrink writes the format of the file extension', async () => {
  const { code, err } = await type(['shrink', 'half-is-a-quorum', '--out', 'short.txt']);
  expect(code).toBe(2);
  expect(err).toBe(
    'zablab: --out short.txt: expected the name of a capsule (….zsim) or a story (….yaml, ….json)\n',
  );
});

it('replay refuses a story and suggests run', async () => {
  const { code, err } = await type(['replay', 'half-is-a-quorum']);
  expect(code).toBe(2);
  expect(err).toMatch(/expected a capsule, found a story/);
});

it('says that a real bug is not modelled, and does not call it unknown', async () => {
  const { code, err } = await type(['fuzz', '--bug', '2307']);
  expect(code).toBe(2);
  expect(err).toMatch(/ZOOKEEPER-2307 is not modelled.*fixed in 3\.5\.8/);
});

it('an unknown bug number does not suggest an unrelated bug', async () => {
  const { code, err } = await type(['fuzz', '--bug', '9999']);
  expect(code).toBe(2);
  expect(err).not.toMatch(/did you mean/);
  expect((await type(['fuzz', '--bug', 'no-trnc'])).err).toMatch(/did you mean "no-trunc"/);
  const { out } = await type(['fuzz', '--help']);
  for (const name of bugNames) expect(out).toContain(name.replace('ZOOKEEPER-', ''));
});

describe('zablab fuzz, without a failure', () => {
  it('exits with 0, and creates no folder', async () => {
    const { code, out, err } = await type([
      'fuzz',
      '--runs',
      '2',
      '--servers',
      '3',
      '--workers',
      '1',
      '--out',
      'nothing',
    ]);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out).toMatch(/^properties {2}✓ \d+ held(, \d+ had nothing to check)?$/m);
    expect(existsSync(join(folder.path, 'nothing'))).toBe(false);
  });

  it('prints the drawn configuration of a single run', async () => {
    const { code, out } = await type(['fuzz', '--profile', 'writes', '--only', '3', '--servers', '3']);
    expect(code).toBe(0);
    expect(out).toMatch(/^setup {2}· 3 servers/m);
    expect(out).toMatch(/\n {7}· tickTime \d+ ms, /);
    // For a single run, missed situations are not listed.
    expect(out).not.toContain('not reached');
  });

  it('shows its progress in one line of a terminal', async () => {
    const { err } = await zablab(['fuzz', '--for', '3s', '--servers', '3', '--workers', '1'], {
      directory: folder.path,
      isErrorTTY: true,
    });
    expect(err).toMatch(/\d+ runs? · [\d,.]+\/s · [\d,]+ events\/s · \d+ of \d+ coverage goals .*left/);
    expect(err).not.toContain('\n');
  });
});

describe('zablab fuzz, interrupted', () => {
  it('prints the results so far and exits with 130', async () => {
    const { code, out } = await zablab(['fuzz', '--runs', '100000', '--servers', '3'], {
      directory: folder.path,
      interrupts: true,
    });
    expect(code).toBe(130);
    expect(out).toMatch(/Interrupted after \d+ runs?\. Results so far:/);
    expect(out).not.toMatch(/^digest/m);
  });

  it('is marked in the JSON document', async () => {
    const { code, out } = await zablab(['fuzz', '--json'], { directory: folder.path, interrupts: true });
    expect(code).toBe(130);
    expect(JSON.parse(out)).toMatchObject({ interrupted: true, ok: false, digest: null });
  });
});

it('a failure folder does not overwrite files', () => {
  const io = { directory: folder.path } as ConstructorParameters<typeof FailureFolder>[1];
  const kept = new FailureFolder('kept', io);
  const [one, other] = [Buffer.from('one'), Buffer.from('other')];
  const paths = [one, one, other, other].map((bytes) => kept.keep('x', bytes));
  expect(paths).toEqual(['kept/x.zsim', 'kept/x.zsim', 'kept/x-2.zsim', 'kept/x-2.zsim']);
});
