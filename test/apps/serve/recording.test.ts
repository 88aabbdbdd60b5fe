/** What clients did is recorded, and repeated exactly. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { serve } from '../../../cli/entries/serve.ts';
import { openOutput } from '../../../cli/files/files.ts';
import { Recorder } from '../../../cli/live/serve/recorder.ts';
import { resolveScenario, runScenario, ScenarioError, tellError } from '../../../api/index.ts';
import { readRecorded } from '../../../clients/host/readRecorded.ts';
import { lostSessions } from '../../../search/explain/lostSessions.ts';
import { anyone, TestClient } from './testClient.ts';
import { withFullDisk } from '../../support/system.ts';

function mistakeIn(text: string): string {
  try {
    readRecorded(text);
    return 'none';
  } catch (error) {
    if (error instanceof ScenarioError) return tellError(error, 'en', 'night.ndjson');
    throw error;
  }
}

describe('a recording', () => {
  const folder = mkdtempSync(join(tmpdir(), 'zablab-'));
  const file = join(folder, 'night.ndjson');
  let text = '';

  beforeAll(async () => {
    const ensemble = await serve({ record: file });
    const [address = ''] = ensemble.connectString.split(',');
    const first = new TestClient(address);
    await first.open();
    await first.ask({ type: 'create', path: '/a', data: 'x', acl: anyone, flags: 1 });
    ensemble.do('partition 1|2,3 for 3s');
    ensemble.tick('15s');
    ensemble.expire();
    ensemble.reset();
    const second = new TestClient(address);
    await second.open();
    second.end();
    await ensemble.close();
    text = readFileSync(file, 'utf8');
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  it.each([1, 2])('gives the digest of the live run in part %d', (part) => {
    const { story, parts, end } = readRecorded(text, part);
    expect(parts).toBe(2);
    const { digest, events } = runScenario(resolveScenario(story));
    expect({ digest, events }).toEqual({ digest: end?.digest, events: end?.events });
  });

  it('says why clients lost their sessions', () => {
    const lost = lostSessions(readRecorded(text, 1).story);
    expect(lost.map(({ why }) => why)).toEqual([
      expect.objectContaining({ kind: 'silent', timeoutMs: 10_000, tickedUs: 15_000_000 }),
    ]);
    expect(lost[0]?.lines.at(-1)?.id).toBe('told.expiryCommitted');
  });

  it('is whole without its last newline', () => {
    expect(readRecorded(text.trimEnd())).toEqual(readRecorded(text));
  });

  it('opens up to its last whole record where it was cut off', () => {
    const lines = text.split('\n');
    const whole = readRecorded(text, 1).story.recorded ?? [];
    const cut = `${lines.slice(0, whole.length).join('\n')}\n${lines[whole.length]?.slice(0, 20)}`;
    const { story, end } = readRecorded(cut);
    expect(story.recorded).toEqual(whole.slice(0, -1));
    expect(end).toBeNull();
    expect(runScenario(resolveScenario(story)).endedAtUs).toBe(whole.at(-2)?.t);
  });

  it.each([
    [
      '{"t":1}',
      'night.ndjson:2:1: this recorded input is empty: add bytes, closed, expire, do, tick or clocks',
    ],
    [
      '{"t":1,"connection":1,"server":19,"bytes":"AA"}',
      'night.ndjson:2:32: server: there is no server 19 (servers are 1, 2, 3, 4, 5, 6, 7, 8, 9)',
    ],
    ['{"t":1,"do":"pause 9"}', 'night.ndjson:2:13: do: there is no server 9 (servers are 1, 2, 3)'],
  ])('names the place of what is wrong: %s', (line, message) => {
    const [header = ''] = text.split('\n');
    expect(mistakeIn(`${header}\n${line}\n`)).toBe(message);
  });

  it('of version 1 opens, and says why kazoo lost its session', () => {
    const night = readFileSync(new URL('night.ndjson', import.meta.url), 'utf8');
    const [lost] = lostSessions(readRecorded(night).story);
    expect(lost?.why).toMatchObject({ kind: 'silent', timeoutMs: 6_000, tickedUs: 12_000_000 });
  });

  it('of version 1 kills the first leader again if it repeats "kill leader for 1s"', () => {
    const { story, end } = readRecorded(readFileSync(new URL('twoKills.ndjson', import.meta.url), 'utf8'));
    const { events, elections } = runScenario(resolveScenario(story));
    expect([events, elections.map(({ leader }) => leader)]).toEqual([end?.events, [3, 1]]);
  });

  it('ends where the disk is full, and says so once', () => {
    const stops: string[] = [];
    const recorder = new Recorder(
      openOutput('full.ndjson', '--record', { directory: folder }, 'append'),
      (why) => stops.push(why),
    );
    withFullDisk(() => {
      recorder.keep();
      for (const us of [1, 2]) recorder.add({ kind: 'clocks', us }, { t: us, behind: 0 });
    });
    expect(stops).toEqual(['ENOSPC']);
  });
});
