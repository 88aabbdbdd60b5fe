/** Recordings of reconfiguration and read-only mode agree with the model, and would not with another. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { conformityWith, readService } from '../../scenarios/analysis/conformity/service/recordedService.ts';
import type { Settings } from '../../scenarios/analysis/conformity/service/recordedServers.ts';

const lines = gunzipSync(readFileSync('test/conformity/reconfig.ndjson.gz')).toString().trim().split('\n');
const lineOf = (name: string): string => lines.find((line) => line.includes(`"${name}"`)) ?? '';
const differingIn = (text: string, settings: Settings = {}): readonly string[] =>
  (readService([{ text, line: 1 }]) ?? [])
    .flatMap((recorded) => conformityWith(recorded, settings).differences)
    .map(({ field }) => field);

it('all 17 agree', () => {
  expect(lines.map((line) => differingIn(line))).toEqual(Array.from({ length: 17 }, () => []));
});

it.each([
  [
    'add-follower',
    '"synced_non_voting_followers":1',
    '"synced_non_voting_followers":0',
    'synced_non_voting_followers',
  ],
  ['add-follower', '"NodeDataChanged"', '"NodeDeleted"', 'events'],
  ['remove-follower', '"exitCode":1', '"exitCode":2', 'exitCode'],
  ['in-progress', 'RECONFIGINPROGRESS', 'OK', 'err'],
  ['read-only', '"text":"ro"', '"text":"rw"', 'text'],
])('%s differs if %s is changed', (name, from, to, field) => {
  expect(differingIn(lineOf(name).replace(from, to))).toEqual([expect.stringContaining(field)]);
});

it('a model that does not store the pending configuration differs', () => {
  expect(differingIn(lineOf('pending-is-lost'), { variants: ['pending-not-stored'] })[0]).toMatch(/\.next$/);
});

it.each([
  ['"do":"settle"', '"do":"dance"'],
  ['"members":["server.1=', '"members":["server.x='],
  ['"from":"0x100000000"', '"from":"soon"'],
])('refuses a recording in which %s is %s', (from, to) => {
  expect(() => differingIn(lineOf('add-follower').replace(from, to))).toThrow(/actions\[\d+\]/);
});
