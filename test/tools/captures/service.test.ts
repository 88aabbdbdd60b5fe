/** The simulated server replies as a real 3.8.0 did, and the comparison fails when either side is changed. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import type { Settings } from '../../../tools/captures/service/recordedServers.ts';
import {
  conformityWith,
  readService,
  serviceConformityOf,
} from '../../../tools/captures/service/recordedService.ts';
import { isFull, oneIn, slowCase } from '../../support/amount.ts';

const textOf = (name: string): string =>
  gunzipSync(readFileSync(join(import.meta.dirname, `${name}.ndjson.gz`))).toString();
const read = (recording: string) =>
  readService(
    recording
      .trim()
      .split('\n')
      .map((text, index) => ({ text, line: index + 1 })),
  ) ?? [];
const differencesOf = (recording: string, settings: Settings = {}) =>
  read(recording).flatMap((recorded) => conformityWith(recorded, settings).differences);

const sequences = textOf('tree').split(/^(?=.*"theme")/m);
const sequenceWith = (pattern: RegExp): string => sequences.find((text) => pattern.test(text)) ?? '';
const [standalone = '', , leaderChange = ''] = textOf('sessions').split('\n');

it.each([
  ['tree', isFull ? 1_720 : 126],
  ['paths', 174],
  ['sessions', isFull ? 76 : 35],
])('the recording %s agrees in %d steps', (name, count) => {
  const conformities = oneIn(12, read(textOf(name))).map(serviceConformityOf);
  expect(conformities.filter(({ differences }) => differences.length > 0)).toEqual([]);
  expect(conformities.reduce((sum, { steps }) => sum + steps, 0)).toBe(count);
});

describe('a recording in which one thing is changed', () => {
  it.each(
    oneIn(3, [
      ['an error', /"err": "NODEEXISTS"/, '"err": "OK"', '.err'],
      ['a zxid', /"zxid": 9\b/, '"zxid": 8', '.zxid'],
      ['a stat', /"pzxid": 6\b/, '"pzxid": 5', '.pzxid'],
      ['a name', /"zxid": (\d+), "path": "/, '"zxid": $1, "path": "/x', '.path'],
      ['an owner', /"ephemeralOwner": "c0"/, '"ephemeralOwner": "c1"', '.ephemeralOwner'],
      ['a timeout', /}, "timeout": 30000/, '}, "timeout": 4000', '.timeout'],
      ['a resumed session', /"sameSession": true/, '"sameSession": false', '.sameSession'],
      ['an event', /\[\["NodeCreated", /, '[["NodeDeleted", ', '[0]'],
      ['a watcher at the end', /"watches": \[\[/, '"watches": [["/none", []], [', '.watches'],
    ]),
  )('differs there: %s', (_what, from, to, field) => {
    expect(differencesOf(sequenceWith(from).replace(from, to))).toMatchObject([
      { field: expect.stringContaining(field) as unknown },
    ]);
  });

  it.each(
    oneIn(3, [
      [
        'a session that ended a quarter of a tick too early',
        '"gone": 5.2855',
        '"gone": 5.16',
        'rows[0].gone',
      ],
      ['a session that lived a tick too long', '"gone": 6.2845', '"gone": 6.7845', 'rows[2].gone'],
      ['a timeout below two ticks', '"negotiated": 1000', '"negotiated": 500', 'rows[0].negotiated'],
    ]),
  )('differs in %s', (_what, from, to, field) => {
    expect(differencesOf(standalone.replace(from, to))).toMatchObject([{ field: `outcome.${field}` }]);
  });
});

describe('a simulated server that is wrong differs', () => {
  it('if it does not send the events that a client missed', () => {
    const [first] = differencesOf(sequenceWith(/"setWatches.*"events"/), { variants: ['watch-gap'] });
    expect(first).toEqual({
      field: expect.stringContaining('.events.') as unknown,
      recorded: expect.any(Array) as unknown,
      simulated: null,
    });
  });

  it('if only its followers are', () => {
    const [first] = differencesOf(sequenceWith(/"ephemeralOwner": "c/), { localSessionsEnabled: true });
    expect(first).toMatchObject({ through: 'follower' });
  });

  it('if it refuses a valid path', () => {
    const recording = '{"path": "/zookeeper/config/a", "plain": "ok", "sequential": "ok"}';
    expect(differencesOf(recording)).toEqual([]);
    expect(differencesOf(recording, { skipACL: false })).toMatchObject([{ simulated: 'NOAUTH' }]);
  });

  slowCase('if a new leader does not restart the timeouts', () => {
    expect(differencesOf(leaderChange, { variants: ['timeouts-not-restarted'] })).toMatchObject([
      { field: 'outcome.gone' },
    ]);
  });
});

describe('"connection lost" in place of the events of a client', () => {
  const lost = { c0: 'connection lost' };
  it.each([
    ['agrees after a failed auth', 'none', 'AUTHFAILED', lost, []],
    ['must be there after a failed auth', 'none', 'AUTHFAILED', {}, [{ simulated: lost.c0 }]],
    ['differs while the connection is open', 'digest', 'OK', lost, [{ recorded: lost.c0 }]],
  ])('%s', (_what, scheme, err, events, differences) => {
    const lines = [
      { seq: 1, theme: 'acl' },
      ...['c0', 'c1'].map((c) => ({ c, op: 'connect', args: { timeout: 30_000 } })),
      { c: 'c0', op: 'auth', args: { scheme, auth: 'a:b' }, err, zxid: 0, events },
      { c: 'c1', op: 'closeSession', args: {}, err: 'OK', zxid: 3 },
    ];
    expect(differencesOf(lines.map((line) => JSON.stringify(line)).join('\n'))).toMatchObject(differences);
  });
});
