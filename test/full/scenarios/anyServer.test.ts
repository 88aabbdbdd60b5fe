/** In format 3, a request that names no server finds one that serves. */
import { describe, expect, it } from 'vitest';
import { resolveScenario, runScenario, type Scenario } from '../../../api/index.ts';
import { remarkText } from '../../../api/message.ts';
import { badIn, missedIn } from '../../../scenarios/run/account/account.ts';

function played(zablab: number, steps: readonly object[], ensemble = {}) {
  const story = {
    zablab,
    ensemble: { servers: 3, spare: [4], ...ensemble },
    steps: [{ at: '0s', start: 'all' }, ...steps],
  };
  const { account, digest } = runScenario(resolveScenario(story as Scenario));
  return { digest, remarks: [...badIn(account), ...missedIn(account)].map((one) => remarkText(one, 'en')) };
}

const create = { create: { path: '/a' } };
const requests = [
  { write: { path: '/a', value: 1 } },
  { read: { path: '/a' } },
  { sync: {} },
  { open: {} },
  create,
  { set: { path: '/', data: 'x' } },
  { get: { path: '/' } },
  { children: { path: '/' } },
  { exists: { path: '/' } },
  { watch: { path: '/' } },
  { multi: { parts: [create] } },
  { reconfig: { add: [3] } },
];
const outage = [
  { at: '5s', kill: [2, 3] },
  { at: '50s', start: [2, 3] },
];
// Znode steps begin with server 1, and the others with server 2.
const hindrances = [1, 2].flatMap((id): [string, readonly object[], object][] => [
  [`${id} is dead`, [{ at: '5s', kill: id }], {}],
  [`${id} is off`, [{ at: '5s', powerOff: id }], {}],
  [`${id} is paused`, [{ at: '5s', pause: id }], {}],
  [`${id} is cut off`, [{ at: '5s', partition: [[id], [3 - id, 3, 4]] }], {}],
  [`${id} has just been cut off`, [{ at: '19s', partition: [[id], [3 - id, 3, 4]] }], {}],
  [`${id} is removed`, [{ at: '5s', reconfig: { remove: [id], by: 2 } }], {}],
  [`${id} is spare`, [], { servers: [3 - id, 3, 4], spare: [id] }],
]);

describe.each(requests)('%j', (request) => {
  const step = { at: '20s', ...request };

  it.each([
    ...hindrances,
    ['none serves', outage, {}],
    ['none serves in 3.9.3', outage, { release: '3.9.3' }],
  ])('takes effect if %s', (_, steps, ensemble) => {
    expect(played(3, [...steps, step], ensemble).remarks).toEqual([]);
  });

  it('has the digest of format 2 if its first server serves', () => {
    expect(played(3, [step])).toEqual(played(2, [step]));
  });
});

it('gives up in formats 1 and 2', () => {
  for (const format of [1, 2])
    expect(
      played(format, [
        { at: '5s', kill: 1 },
        { at: '6s', ...create },
      ]).remarks,
    ).toHaveLength(1);
});

it('outlasts the session of its client', () => {
  expect(played(3, [{ at: '2s', get: { path: '/' } }, ...outage, { at: '6s', ...create }]).remarks).toEqual(
    [],
  );
});

it('loses only the request that names a dead server', () => {
  const steps = [
    { at: '5s', kill: 1 },
    { at: '6s', ...create },
    { at: '6s', create: { path: '/b', through: 1 } },
  ];
  expect(played(3, steps).remarks).toEqual([expect.stringContaining('/b')]);
});
