/** A claim with a slip does not pass, also in JavaScript, where no compiler finds the slip. A sound claim that looks like one passes. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext, runInThisContext } from 'node:vm';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { breachOf } from '../../api/fastCheck.ts';
import * as zablab from '../../cli/entries/test.ts';
import { answerOf, builtProgram, folderWith } from '../cli/host.ts';
import { slowCase } from '../support/amount.ts';

const { always, assertHolds, assertInvariant, never } = zablab;

const place = folderWith({});
afterAll(() => place.remove());
const folder = place.path;
const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true);

const story = {
  zablab: 3,
  ensemble: { servers: 3 },
  steps: [
    { at: '0s', start: 'all' },
    { at: '500ms', write: { path: '/config', value: 'v1' } },
    { at: '600ms', kill: 'leader', for: '600ms' },
    { at: '1500ms', create: { path: '/n-', data: 'off', sequential: true } },
    { at: '1600ms', delete: { path: '/n-0000000001' } },
    {
      at: '1700ms',
      multi: { parts: [{ create: { path: '/half' } }, { delete: { path: '/none' } }] },
      error: 'NONODE',
    },
  ],
  until: '2s',
};

const HELPERS = `
  const { always, never, atEnd, sometimes, within, asserting } = zablab;
  const LEADER = 'Leader', SERVING = ['leader', 'Follower'], ANY = 'any', modes = { leads: 'LEADING' };
  const leads = (s) => s.mode === 'Leader';
  const pairs = (all, f) => all.every((a) => all.every((b) => f(a, b)));
  const early = (s) => s.epoch < 2;
  const isChange = (t) => t.type === 'set' || t.type === 'multi';
  const shown = (value) => (typeof value === 'object' ? value.id : value);
  const requireEarly = (s) => { if (s.epoch > 9) throw new Error('late'); };
  let last = 'none';
`;

/** As a user without a compiler writes it. */
const written = (source: string): never =>
  (
    runInThisContext(`(zablab, assert, expect) => { ${HELPERS} return ${source}; }`) as (
      ...given: unknown[]
    ) => never
  )(zablab, assert, expect);

function textOf(options: zablab.HoldsOptions): string {
  try {
    assertHolds(story, { folder, ...options });
    return 'passed';
  } catch (error) {
    return (error as Error).message;
  }
}

const ofServer = (test: string): string => `never(({ servers }) => servers.some((s) => ${test}))`;

describe('a field that does not exist', () => {
  it.each([
    ['epoch', ofServer('s.zxid.epoch > 1')],
    ['id', ofServer('s.leader?.id === 9')],
    ['counter', 'never(({ servers, memory }) => (memory.first ??= servers[0]).zxid.counter > 1)'],
    ['term', 'never(({ servers }) => { try { return servers[0].term > 1; } catch { return false; } })'],
    ['name', ofServer("s.mode.name === 'leader'")],
    ['data', ofServer("s.read('/config')?.data === 'v1'")],
    ['size', ofServer('s.voters.size > 1')],
    ['size', ofServer("s.children('/')?.size > 1")],
    ['size', 'never(({ servers }) => [...servers].sort().size > 1)'],
    ['length', 'never(({ servers }) => new Set(servers.map((s) => s.epoch)).length > 1)'],
    ['size', 'never(({ faults }) => faults.some((fault) => fault.servers.size > 0))'],
    ['value', "never('committed', ({ data }) => data.record.value === 'off')"],
    ['data', "never('committed', ({ data }) => data.record.txn.data === 'off')"],
    ['size', "never('committed', ({ data }) => data.voters.size > 0)"],
    ['epoch', "never('voteChanged', ({ data }) => data.after.epoch > 0)"],
    ['data', "never('clientAnswered', ({ data }) => data.operation.data === 'v1')"],
    ['ok', "never('requestAnswered', ({ data }) => data.reply.ok === false)"],
    ['verb', "never('fault', ({ data }) => data.verb === 'kill')"],
    [
      'epoch',
      "never('voteChanged', (event) => structuredClone(event).atMs < 0 || event.data.after.epoch > 0)",
    ],
    ['id', "within('1s', 'kill', 'start', { key: ({ by }) => by.id ?? null })"],
  ])('is an error: %s in %s', (field, source) => {
    expect(textOf({ claim: written(source) })).toContain(`unknown field "${field}"`);
  });

  it('leaves numbers as they were', () => {
    textOf({ claim: written(ofServer('s.zxid.epoch > 1')) });
    expect(Object.getPrototypeOf(Number.prototype)).toBe(Object.prototype);
  });

  it.each(["data.record.data === 'off'", "data.record.path === '/config'", "data.record.type === 'set'"])(
    'an event has the transaction of a log: %s',
    (test) => {
      expect(textOf({ claim: written(`never('committed', ({ data }) => ${test})`) })).toContain('violated');
    },
  );
});

describe('a comparison that cannot be true', () => {
  it.each([
    ['did you mean "leader"', ofServer("s.mode === 'Leader'")],
    ['never "LEADING"', "always(({ servers }) => servers.every(({ mode: role }) => 'LEADING' != role))"],
    ['never "Leader"', ofServer('s.mode === LEADER')],
    ['never "LEADING"', ofServer('s.mode === modes.leads')],
    ['never "Leader"', ofServer('leads(s)')],
    ['never "Leader"', 'never(({ servers }) => servers.filter(leads).length > 1)'],
    ['never "Leader"', "always(({ servers }) => pairs(servers, (a, b) => a === b || b.mode !== 'Leader'))"],
    ['never "Follower"', ofServer('SERVING.includes(s.mode)')],
    ['never "Leader"', "never(({ servers }) => servers.map((s) => s.mode).includes('Leader'))"],
    ['never "Leader"', ofServer("['Leader'].some((word) => s.mode === word)")],
    ['never "Leader"', ofServer('[s].some((0, leads))')],
    ['never "LEADING"', ofServer("s.mode.toUpperCase() === 'LEADING'")],
    ['never "Leader"', "never(({ servers }) => (servers.find((s) => s.id === 1) ?? {}).mode === 'Leader')"],
    [
      'never "Leader"',
      "never(({ servers }) => servers.map((s) => ({ role: s.mode })).some(({ role }) => role === 'Leader'))",
    ],
    [
      'never "Leader"',
      'never(({ servers }) => { let found; for (const s of servers) found = s; if (ANY) console.assert(true); return leads(found); })',
    ],
    ['never "config"', "never(({ answered }) => answered.some(({ path }) => path === 'config'))"],
    ['never "Lead"', ofServer("s.mode.startsWith('Lead')")],
    ['never "/LEAD/"', ofServer('/LEAD/.test(s.mode)')],
    [
      'never "up"',
      "never((view) => { for (const s of view.servers) switch (s.mode) { case 'up': return true; } return false; })",
    ],
    ['never "Leader"', "always(asserting(({ servers }) => { expect(servers[0].mode).not.toBe('Leader'); }))"],
    ['never "Leader"', "always(asserting(({ servers }) => assert.notEqual(servers[0].mode, 'Leader')))"],
    ['never "setData"', "never(({ committed }) => committed.some((t) => t.type === 'setData'))"],
    ['never "setData"', "never('applied', ({ data }) => data.record.type === 'setData')"],
    ['never "set"', "never('requestAnswered', ({ data }) => data.request.type === 'set')"],
    ['never "NoNode"', "never('clientAnswered', ({ data }) => data.error === 'NoNode')"],
    ['never "leader"', "never('stateChanged', ({ data }) => data.to === 'leader')"],
    ['never "crash"', "never(({ faults }) => faults.some(({ kind }) => kind === 'crash'))"],
    ['2 * 2 ** 32 + 1', ofServer("s.zxid === '2.1'")],
    ['2 * 2 ** 32 + 1', ofServer('s.zxid < 2.1 && s.zxid > 0')],
    ['number is never "2"', ofServer("s.epoch === '2'")],
    ['string is never 1', ofServer("s.read('/config') === 1")],
    ['null is never undefined', ofServer("s.read('/config') === undefined")],
    ['number is never object', ofServer('s.leader === servers[0]')],
  ])('is an error: %s in %s', (text, source) => {
    expect(textOf({ claim: written(source) })).toContain(text);
  });

  it('does not compile, and neither does a field of a zxid', () => {
    // @ts-expect-error -- a mode is one of a few words
    const word = never(({ servers }) => servers.some(({ mode }) => mode === 'Leader'));
    // @ts-expect-error -- a zxid is a number
    const field = always(({ servers }) => servers.every(({ zxid }) => zxid.epoch !== 9));
    // @ts-expect-error -- the transaction of an event has the words of a log
    const type = never('committed', ({ data }) => data.record.type === 'setData');
    for (const claim of [word, field, type]) expect(textOf({ claim })).toMatch(/is never|unknown field/);
  });

  it('is found in a helper from another realm, as in jest', () => {
    const source = "const leads = (s) => s.mode === 'Leader'; ({ servers }) => servers.some(leads)";
    expect(textOf({ claim: never(runInNewContext(source) as () => boolean) })).toContain('never "Leader"');
  });
});

it('sound claims pass', () => {
  const sources = [
    "never('clientAnswered', ({ data }) => data.error === 'BADVERSION')",
    "never('committed', ({ data: { record } }) => record.txn.type === 'set' && record.txn.body?.type === 'delete')",
    "always('applied', ({ by, data }, { servers }) => servers[by - 1].has(data) && servers[by - 1].has(data.record))",
    "always(['proposed', 'applied'], ({ kind, data }) => kind === 'applied' || data.epoch === data.record.epoch)",
    "always(({ servers, memory }) => memory.mode !== 'fast' && memory.deep?.er === undefined && servers[0].epoch < 9)",
    'always(({ answered }) => answered.filter(isChange).length < 9)',
    "always(({ servers }) => servers.every((s) => ANY === 'any' || s.mode === ANY) && servers[0].epoch < 9)",
    'always(({ servers }) => (servers[0].mode !== last || true) && (last = servers[0].mode) !== null)',
    "always(({ servers }) => { let mode = 'none'; for (const s of servers) if (s.mode !== mode) mode = s.mode; return true; })",
    "always(({ servers }) => servers.every((s) => shown(s.mode) !== '' && shown(s) > 0))",
    ofServer("[{ mode: 'fast' }].some(({ mode }) => mode === 'slow') || s.mode.toUpperCase() === 'OBSERVER'"),
    ofServer(
      "s.epoch == '9' || s.zxid.toString(16) === '900000001' || s.vote?.leader === undefined && s.id > 9",
    ),
    ofServer("(s.leader === null || s.leader === undefined) && s.mode === 'leader'"),
    'always(asserting(({ servers }) => servers.forEach(requireEarly)))',
    'always(asserting(({ servers }) => assert.deepStrictEqual(servers[0].voters, [1, 2, 3])))',
    "always('committed', asserting(({ data }) => assert.deepStrictEqual(data.voters, [...data.voters])))",
    'always(({ faults, servers }) => structuredClone([faults, servers[0].voters]).length === 2)',
    // A step tries to write the first path, and the second one exists only for a while.
    ofServer("s.exists('/half')"),
    "atEnd(({ servers }) => !servers[0].exists('/n-0000000001'))",
    ofServer("s.exists('/other') || s.read('/config') === 'v2'"),
  ];
  const claims = Object.fromEntries(sources.map((source) => [source, written(source)]));
  expect(textOf({ claims })).toBe('passed');
});

it.each([
  ["never(({ servers }) => servers.filter((s) => s.mode === 'follower') > 1)", 'add .length'],
  ['never(({ servers }) => 3 === servers[0].log)', 'add .length'],
  [ofServer("s.children('/')?.includes('/config') === true"), 'not paths'],
  [
    'always(({ servers }) => servers.every((s) => s.epoch > 0 && s.log.filter((t) => t.epoch > 9)))',
    'even if it is empty',
  ],
])('a condition that is the same in each run is an error: %s', (source, text) => {
  expect(textOf({ claim: written(source) })).toContain(text);
});

it.each([
  "always(({ answered }) => answered.every((w) => w.path !== '/config' || w.data === 'v1'))",
  "never(({ committed }) => committed.some((t) => t.path === '/none'))",
])('a comparison with a path of the story is sound: %s', (source) => {
  expect(() => assertHolds(story, { claim: written(source) })).not.toThrow();
});

describe('a path that never exists', () => {
  it.each([
    ofServer("s.read('/confg') === 'off'"),
    ofServer("s.mode === 'leader' && s.exists('/n-')"),
    ofServer("s.exists('/none')"),
    "always(({ answered }) => answered.filter((w) => w.path === '/confg').every((w) => w.data === 'v2'))",
    "sometimes(({ servers }) => servers[0].mode === 'follower' && servers[0].children('/confg') === null)",
    "within('1s', 'kill', ({ servers }) => servers[0].version('/confg') === null)",
    "never('applied', (_, { servers }) => servers[0].owner('/confg') === 1)",
  ])('leaves no verdict: %s', (source) => {
    expect(textOf({ claim: written(source) })).toMatch(/^No verdict[^]*never\s+existed/);
  });

  const calm = { ...story, steps: story.steps.slice(0, 1) };
  const inEpoch2 = (path: string) => written(ofServer(`s.epoch > 1 && s.read('${path}') === 'off'`));
  const stories = fc.noBias(fc.constantFrom(calm, story));

  it('a story in which the claim reads no path does not make up for that', () => {
    expect(() => assertHolds(stories, { claim: inEpoch2('/confg'), runs: 6 })).toThrow('/confg');
  });

  it('is pointed out if the claim also reads a real one', () => {
    const claim = written(ofServer("s.read('/config') === 'off' || s.read('/confg') === 'off'"));
    assertHolds(story, { claim });
    expect(printed).toHaveBeenCalledWith(expect.stringContaining('had the znode /confg'));
  });

  it('one story that has the path is enough', () => {
    assertHolds(stories, { claim: written(ofServer("s.read('/config') === 'off'")), runs: 6 });
  });
});

describe('a result that is dropped', () => {
  it.each([
    ['has no assertion', '{ claim: always(asserting(({ servers }) => { servers.every(early); })) }'],
    [
      'has no assertion',
      '{ claim: atEnd(asserting(({ servers }) => { for (const s of servers) early(s); })) }',
    ],
    ['has no assertion', '{ claim: always(asserting(({ servers }) => { expect(servers.every(early)); })) }'],
    [
      'has no assertion',
      '{ claim: always(asserting(({ servers }) => { expect(servers.every(early)).toBeTruthy; })) }',
    ],
    ['is dropped', '{ claim: always(({ servers }) => { servers.forEach(early); return true; }) }'],
    ['is a return missing?', '{ claim: always(({ servers }) => { servers.every(early); }) }'],
    ['is a return missing?', "{ claim: always('leaderEstablished', ({ data }) => { early(data); }) }"],
  ])('does not pass: %s in %s', (text, source) => {
    expect(textOf(written(source))).toContain(text);
  });
});

it('a claim about `clientAnswered` sees the reply to a `create` step', () => {
  const claim = always('clientAnswered', ({ data: { operation } }) => operation.type !== 'service');
  const creating = { ...story, steps: story.steps.filter((step) => !('write' in step)) };
  expect(breachOf(creating, { claim })?.property).toBe('claim');
});

describe.each([
  ['unknown field "epoch"', 2, ofServer('s.zxid.epoch > 1')],
  ['never "Leader"', 2, ofServer('leads(s)')],
  ['/confg', 3, ofServer("s.read('/confg') === 'off'")],
])('each interface says %s', (text, exitCode, source) => {
  it('breachOf and assertInvariant', async () => {
    const claim = written(source);
    expect(() => breachOf(story, { claim })).toThrow(text);
    await expect(assertInvariant('slip', { story, claim, runs: 2, folder })).rejects.toThrow(text);
  });

  slowCase('a module', async () => {
    const module = `import * as zablab from 'zablab/test';${HELPERS}export default { story: ${JSON.stringify(story)}, claim: ${source} };`;
    writeFileSync(join(folder, 'slip.mjs'), module);
    const { code, out, err } = await answerOf(
      await builtProgram(),
      ['fuzz', 'slip.mjs', '--runs', '2', '--workers', '1'],
      { directory: folder },
    );
    expect([code, out + err]).toEqual([exitCode, expect.stringContaining(text)]);
  });
});
