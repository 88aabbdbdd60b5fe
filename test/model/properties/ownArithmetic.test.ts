/** The properties count quorums and judge permissions with code of their own. `test/full/wrongRules.test.ts` shows what that finds. */
import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { userProvedBy } from '../../../model/properties/reference/digest.ts';
import { type AccessRules, listFor, permits, READ } from '../../../model/properties/reference/permissions.ts';
import { isQuorum } from '../../../model/properties/reference/quorums.ts';

it('a quorum is more than half of the voters, each counted once', () => {
  const four = { kind: 'majority', voters: [1, 2, 3, 4] } as const;
  const sets = [
    [1, 2, 3],
    [1, 2],
    [1, 2, 2],
    [1, 2, 5],
  ];
  expect(sets.map((set) => isQuorum(four, set))).toEqual([true, false, false, false]);
});

it('or more than half of the weight in more than half of the groups that have any', () => {
  const weights = [[3, 1, 1], [1, 1], [1], [0], [0]];
  const groups = weights.map((own, index) => ({
    group: index + 1,
    members: own.map((weight, place) => ({ sid: 10 * (index + 1) + place, weight })),
  }));
  const system = { kind: 'hierarchical', voters: [], groups } as const;
  const sets = [
    [10, 30],
    [11, 12, 30],
    [20, 30, 40, 50],
    [20, 21, 30],
  ];
  expect(sets.map((set) => isQuorum(system, set))).toEqual([true, false, false, true]);
});

it.each([0, 51, 52, 60, 200])('the digest of a password of %i letters', (length) => {
  const credentials = `ann:${'x'.repeat(length)}`;
  expect(userProvedBy(credentials)).toBe(`ann:${createHash('sha1').update(credentials).digest('base64')}`);
});

const asker = (address: string) => ({ rules: { knowsIpv6: true } as AccessRules, address, users: [] });
const ofRange = (id: string) => [{ perms: READ, scheme: 'ip', id }];

it.each([
  ['10.1.2.3', '10.1.2.3', true],
  ['10.1.128.0/17', '10.1.200.9', true],
  ['10.1.128.0/17', '10.1.127.9', false],
  ['0.0.0.0/0', '::1', false],
  ['fe80::/10', 'feb0:0:0:0:0:0:0:1', true],
  ['fe80::1', 'fe80:1::', false],
])('the range %s and the address %s', (range, address, expected) => {
  expect(permits(ofRange(range), READ, asker(address))).toBe(expected);
});

it.each(['10.1.2', '10.1.2.256', '10.0.0.0/33', '1::2::3', 'host', ''])('"%s" is not a range', (range) => {
  expect(listFor(ofRange(range), asker('::1'))).toBe('invalid');
});
