/**
 * Each recording in `recordings` reaches a rule of format 1 or 2 that today's model lacks. zablab 0.6.0 had both rules, and its replay
 * gave the values below.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readRecorded } from '../../clients/host/readRecorded.ts';
import { migrated } from '../../scenarios/run/migration/migrate.ts';
import { zablab } from '../cli/terminal.ts';

const directory = join(import.meta.dirname, 'recordings');
const storyOf = (file: string) => readRecorded(readFileSync(join(directory, file), 'utf8')).story;

it.each([
  // Three times `kill leader for 1s`, which killed server 3 each time.
  ['first-leader.ndjson', 1, '0x200000000'],
  // The check at 80 s deletes two containers. One at 60 s would delete a third, which gets a child at 64 s.
  ['containers.ndjson', 3, '0x10000000d'],
  // The connection ended at its SASL request, so the create behind it did nothing.
  ['sasl.ndjson', 3, '0x100000001'],
  // The followers, of 3.4.5, read a transaction that is larger than jute.maxbuffer.
  ['large-create.ndjson.gz', 3, '0x100000002'],
  // A session with four ephemerals ends, and a read-only server opens another.
  ['read-only.ndjson', null, '0x100000008'],
  // Its story kills the leader at the event `delivered`.
  ['old-event.ndjson', 2, '0x100000001'],
  // Its last create needs the identity that a password gave.
  ['password.ndjson', 3, '0x100000003'],
])('%s passes, and ends with the leader %s and the zxid %s on server 1', async (file, leader, zxid) => {
  const { code, out } = await zablab(['run', file, '--json'], { directory });
  const document: unknown = JSON.parse(out);
  expect([code, document]).toMatchObject([0, { verdict: 'passed', leader }]);
  expect(document).toHaveProperty('servers[0].lastProcessedZxid', zxid);
});

it('a story with old inputs, as a link or a trace has it, is migrated like its recording', () => {
  const [header = '', ...lines] = readFileSync(join(directory, 'first-leader.ndjson'), 'utf8')
    .trim()
    .split('\n');
  const { story } = JSON.parse(header) as { story: Parameters<typeof migrated>[0] };
  const recorded = lines.slice(0, -1).map((line) => JSON.parse(line) as { t: number; do: string });
  const current = migrated({ ...story, recorded, until: '12s' });
  expect(current).toMatchObject({ zablab: 3, recording: 3 });
  expect(current.recorded).toMatchObject([
    { do: 'kill leader for 1s' },
    { do: 'kill 3 for 1s' },
    { do: 'kill 3 for 1s' },
    { do: 'cut 3 follower for 1s' },
  ]);
});

it('a migrated recording is not migrated again', () => {
  const story = storyOf('password.ndjson');
  expect(migrated(story)).toBe(story);
});
