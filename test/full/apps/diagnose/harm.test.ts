/** No remedy loses what the original run kept, and its figures are those of the changed run. Checked with runs of their own. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type AuthoredStep,
  resolveScenario,
  runScenario,
  type Scenario,
  tell,
} from '../../../../api/index.ts';
import { say } from '../../../../api/message.ts';
import { diagnose, type Diagnosis } from '../../../../apps/diagnose/remedies/diagnose.ts';
import { findCauses, mainCause } from '../../../../apps/diagnose/remedies/findCause.ts';
import { remedyText } from '../../../../apps/diagnose/remedies/remedyText.ts';
import { anyIncident, expectNoHarm } from '../../../apps/diagnose/incidents.ts';

it('holds for random incidents', async () => {
  const remedies = (await fc.sample(anyIncident, { numRuns: 12, seed: 1 })).filter(expectNoHarm);
  expect(remedies.length).toBeGreaterThan(2);
});

const story = (steps: readonly AuthoredStep[], more: Partial<Scenario> = {}): Scenario => ({
  zablab: 3,
  ensemble: { servers: 3, clientExpiry: false },
  network: { partitions: 'stall' },
  steps,
  until: '60s',
  ...more,
});
const start = { at: '0s', start: 'all' } as const;

function said(scenario: Scenario) {
  const diagnosis = diagnose(scenario) as Diagnosis;
  const cause = mainCause(findCauses(scenario, diagnosis.before));
  const text = say(remedyText(diagnosis, resolveScenario(scenario).run.ensemble), 'en');
  return {
    ...diagnosis,
    text,
    cause: cause && tell(cause, 'en'),
    price: diagnosis.remedy?.price.map((one) => say(one, 'en')),
  };
}

describe('a server that is cut off', () => {
  it.each([2, 5, 9])(
    'does not serve from the cut on, with syncLimit %d, and no setting is advised',
    (syncLimit) => {
      const { before, remedy, cause } = said(
        story([start, { at: '10s', cut: [1, 3], for: '20s' }], { ensemble: { servers: 3, syncLimit } }),
      );
      expect(before.lateServers).toMatchObject([{ server: 1, fromUs: 10_000_000 }]);
      expect({ remedy, cause }).toEqual({ remedy: null, cause: 'The link between 1 and 3 is cut' });
    },
  );

  it('is replaced sooner as a leader with a lower syncLimit, at a price', () => {
    const { text, price } = said(story([start, { at: '10s', partition: [[3], [1, 2]], for: '26s' }]));
    expect(text).toMatch(
      /^Change syncLimit from 5 \(10s\) to 2 \(4s\): writes are unavailable for 3\.\ds instead of 9\.\ds$/,
    );
    expect(price).toContain(
      'If the leader pauses for 5s, there is an election; without the change there is none',
    );
  });
});

describe('a remedy is an action', () => {
  it('for lists that differ', () => {
    const servers = [{ id: 1, members: [1, 2, 3] }, { id: 2, members: [1, 2, 3] }, 3, 4, 5];
    const split = story(
      [
        { at: '0s', start: [1, 2] },
        { at: '5s', start: [3, 4, 5] },
      ],
      { ensemble: { servers }, until: '20s' },
    );
    expect(said(split).text).toBe(
      'Give all servers the same list of servers: with this change from the start, there would be one leader at a time',
    );
  });

  it('for a quorum of a lagging and an empty disk, which shows nothing about answered writes', () => {
    const servers = [{ id: 1, log: '1.1-1.2' }, 2, { id: 3, log: '1.1-1.7' }];
    const lagging = story(
      [
        { at: '0s', start: [1, 2] },
        { at: '5s', start: 3 },
      ],
      { ensemble: { servers }, until: '10s' },
    );
    expect(said(lagging).text).toBe(
      'Start 3 first: with this change from the start, no transaction would be lost',
    );
    const { properties } = runScenario(resolveScenario(lagging));
    expect(properties.find(({ name }) => name === 'nothing answered is lost')).toMatchObject({
      exercised: 0,
    });
  });

  it('for a server that has accepted a later epoch', () => {
    const servers = [
      { id: 1, log: '22.1-22.5', acceptedEpoch: 24 },
      { id: 2, log: '22.1-22.5' },
      { id: 3, log: '22.1-22.5' },
    ];
    const ahead = story(
      [
        { at: '0s', start: [2, 3] },
        { at: '5s', start: 1 },
      ],
      { ensemble: { servers }, network: { latency: '10ms' }, until: '20s' },
    );
    expect(said(ahead)).toMatchObject({
      text: expect.stringMatching(/^Restart the leader, 3, at 7s/) as unknown,
      cause: expect.stringMatching(/epoch is too low/) as unknown,
    });
  });
});

describe('a capped timeout', () => {
  const steps = [
    start,
    { at: '5s', create: { path: '/rs', ephemeral: true, by: 'a', timeout: '90s' } },
    { at: '20s', pauseClient: { by: 'a' }, for: '60s' },
  ] as const;

  it('is raised', () => {
    expect(said(story(steps, { until: '100s' }))).toMatchObject({
      remedy: { key: 'maxSessionTimeout', better: 90_000 },
      cause: 'a is paused',
    });
  });

  it('is only named where the story expects the expiry', () => {
    const expecting = story(steps, { until: '100s', expect: [{ session: { a: 'expired' } }] });
    expect(said(expecting)).toMatchObject({ remedy: null, declined: { key: 'maxSessionTimeout' } });
  });
});

it('a known bug is fixed by its release', () => {
  const steps = [
    { at: '0s', start: [2, 3] },
    { at: '2s', write: { path: '/w', value: 'x', through: 3, count: 6 } },
    { at: '2s', start: 1 },
  ] as const;
  expect(said(story(steps, { ensemble: { servers: 3, release: '3.8.0' }, until: '7s' })).text).toBe(
    'Upgrade from 3.8.0 to 3.9.3: then no property is violated',
  );
});
