/** What an access list may hold, and whom it lets in. Source: `PrepRequestProcessor.fixupACL`, `ZooKeeperServer.checkACL`. */
import type { RequestedAcl } from '../../../model/znodes/requests/request.ts';
import { bytesOf } from '../../../model/znodes/wire/utf8.ts';
import {
  type Asked,
  create,
  type Examination,
  getData,
  OPEN,
  remove,
  requireEqual,
  setData,
} from './examination.ts';

const entry = (scheme: string | null, id: string | null, perms = 31): RequestedAcl => ({ perms, scheme, id });

const auth = (credentials: string): Asked => ({ type: 'auth', scheme: 'digest', auth: bytesOf(credentials) });

/** With their ids. SHA-1 takes one, two and three blocks for them. */
const USERS = [
  ['alice:secret', 'alice:aYXlLOpEooaV1cRAvUL1fp9Qt7E='],
  [`bob:${'x'.repeat(52)}`, 'bob:SIgk+256nocML9/PetjTAb3i6N8='],
  [`zoë:${'y'.repeat(120)}`, 'zoë:8TvWtuKLob8ljgQl1uun/kM+B9M='],
] as const;

const INVALID_RANGES = [
  '1.2.3',
  '1.2.3.256',
  '1.2.3.x',
  '1.2.3.4/33',
  '1.2.3.4/x',
  '1:2',
  '1::2::3',
  '::g',
  '::1/129',
  '1:2:3:4::5:6:7:8',
];

const REFUSED: readonly (readonly [readonly RequestedAcl[] | null, string])[] = [
  [null, 'INVALIDACL'],
  [[], 'INVALIDACL'],
  [[entry('auth', '')], 'INVALIDACL'],
  [[entry('world', 'someone')], 'INVALIDACL'],
  [[entry('x', 'anyone')], 'INVALIDACL'],
  [[entry(null, 'anyone')], 'INVALIDACL'],
  [[entry('digest', 'alice')], 'INVALIDACL'],
  [[entry('digest', null)], 'MARSHALLINGERROR'],
  [[...OPEN, entry(null, 'anyone')], 'MARSHALLINGERROR'],
  [[entry('auth', ''), entry('auth', null)], 'MARSHALLINGERROR'],
  ...INVALID_RANGES.map((range) => [[entry('ip', range)], 'INVALIDACL'] as const),
];

async function aclOf(exam: Examination, path: string): Promise<readonly RequestedAcl[] | null> {
  const body = await exam.expect({ type: 'getACL', path });
  return body?.type === 'acl' ? body.acl : null;
}

export async function lists(exam: Examination): Promise<void> {
  const path = `${exam.root}/a`;
  for (const [acl, refusal] of REFUSED) await exam.expect(create(path, 0, acl), refusal);
  const different = [...OPEN, entry('world', 'anyone', 1), entry('ip', '10.0.0.1'), entry('ip', '10.0.0.2')];
  await exam.expect(create(path, 0, [...different, ...different]));
  requireEqual('a list with repetitions', await aclOf(exam, path), different);
}

/** Whether it has 127.0.0.1, the address of each client of a program. */
const RANGES = [
  ['127.0.0.1', true],
  ['127.0.0.2', false],
  ['127.0.0.0/31', true],
  ['127.0.0.2/31', false],
  ['126.9.9.9/7', true],
  ['126.9.9.9/8', false],
  ['0.0.0.0/0', true],
  ['::/0', false],
  ['1::', false],
  ['1:2:3:4:5:6:7:ffff/128', false],
] as const;

export async function addresses(exam: Examination): Promise<void> {
  const pathOf = (index: number): string => `${exam.root}/${index}`;
  await exam.expect({
    type: 'multi',
    parts: RANGES.map(([range], index) => create(pathOf(index), 0, [entry('ip', range)])),
  });
  for (const [index, [, isIn]] of RANGES.entries())
    await exam.expect(getData(pathOf(index)), isIn ? 'OK' : 'NOAUTH');
  await exam.expect({ type: 'auth', scheme: 'ip', auth: bytesOf('127.0.0.2') });
  await exam.expect(getData(pathOf(1)), 'NOAUTH');
  await exam.expect({ type: 'sasl' });
  await exam.expect({ type: 'auth', scheme: 'x', auth: bytesOf('a:b') }, 'AUTHFAILED');
}

export async function identities(exam: Examination): Promise<void> {
  const [own, shown] = [`${exam.root}/own`, `${exam.root}/shown`];
  for (const [credentials] of [...USERS, ...USERS]) await exam.expect(auth(credentials));
  await exam.expect(create(own, 0, [entry('auth', '')]));
  const ids = (await aclOf(exam, own))?.map(({ id }) => id ?? '');
  requireEqual(
    'the identities in a list',
    ids?.toSorted(),
    USERS.map(([, id]) => id),
  );
  await exam.expect(create(shown, 0, [entry('world', 'anyone', 1), entry('digest', USERS[0][1])]));
  const other = await exam.another();
  await other.expect(auth('alice:wrong'));
  await other.expect(getData(own), 'NOAUTH');
  requireEqual('a digest that is hidden', (await aclOf(other, shown))?.[1]?.id, 'alice:x');
  const who = await other.expect({ type: 'whoAmI' });
  const users = who?.type === 'who' ? who.users.map(({ user }) => user).toSorted() : null;
  requireEqual('whoAmI', users, ['127.0.0.1', 'alice']);
  await other.expect(auth('super:test'));
  await other.expect(setData(own));
}

/** Each request, with the permissions of which it needs one. */
const requestsOn = (path: string): readonly (readonly [Asked, number])[] => [
  [getData(path), 1],
  [{ type: 'exists', path, watch: false }, 1],
  [{ type: 'getChildren', path, watch: false }, 1],
  [{ type: 'getAllChildrenNumber', path }, 1],
  [{ type: 'getACL', path }, 1 | 16],
  [{ type: 'multi', parts: [{ type: 'check', path, version: -1 }] }, 1],
  [setData(path), 2],
  [create(`${path}/b`), 4],
  [remove(`${path}/a`), 8],
  [{ type: 'setACL', path, acl: OPEN, version: -1 }, 16],
];

export async function permissions(exam: Examination): Promise<void> {
  // Any two permissions differ in one of these.
  for (const perms of [1 | 4 | 8, 2 | 4, 8 | 16]) {
    const path = `${exam.root}/${perms}`;
    await exam.expect({ type: 'multi', parts: [create(path), create(`${path}/a`)] });
    await exam.expect({ type: 'setACL', path, acl: [entry('world', 'anyone', perms)], version: 0 });
    for (const [request, needed] of requestsOn(path))
      await exam.expect(request, (perms & needed) === 0 ? 'NOAUTH' : 'OK');
  }
}
