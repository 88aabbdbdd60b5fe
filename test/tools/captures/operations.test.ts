/** Recordings of reconfiguration and read-only mode agree with the model, and would not with another. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { conformityWith, readService } from '../../../tools/captures/service/recordedService.ts';
import type { Settings } from '../../../tools/captures/service/recordedServers.ts';

const linesOf = (name: string) =>
  gunzipSync(readFileSync(`test/tools/captures/${name}.ndjson.gz`))
    .toString()
    .trim()
    .split('\n');
const lines = linesOf('reconfig');
/** One run each, on Debian's build of 3.8.0: other requests, ports, roles and words, and three open bugs. */
const further = linesOf('reconfig-3.8.0');
const lineOf = (name: string): string =>
  [...lines, ...further].find((line) => line.includes(`"${name}"`)) ?? '';
const differingIn = (text: string, settings: Settings = {}): readonly string[] =>
  (readService([{ text, line: 1 }]) ?? [])
    .flatMap((recorded) => conformityWith(recorded, settings).differences)
    .map(({ field }) => field);

it('all 17 agree', () => {
  expect(lines.map((line) => differingIn(line))).toEqual(Array.from({ length: 17 }, () => []));
});

it('15 further cases agree', () => {
  expect(further.map((line) => differingIn(line))).toEqual(Array.from({ length: 15 }, () => []));
});

it.each([
  ['joiner-restarts', 'not currently serving', 'serving', 'text'],
  ['forms-of-members', '\\nweight.4=0', '', 'data'],
  [
    'activated-before-commit',
    '"servers":[2,3],"zxid":"0x100000002"',
    '"servers":[2,3],"zxid":"0x100000009"',
    'servers',
  ],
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
