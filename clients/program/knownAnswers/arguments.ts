/** Paths, modes and changes of members at the edge of what a server takes. Source: `PathUtils.validatePath`, `PrepRequestProcessor`. */
import { bytesOf } from '../../../model/znodes/wire/utf8.ts';
import {
  create,
  createTtl,
  type Examination,
  getData,
  OPEN,
  remove,
  requireEqual,
  setData,
} from './examination.ts';

const VALID_NAMES = ['.a', 'a.', '..a', 'a..', '...', 'a b', '~', '\u00a0', '\ud7ff', '\uf900', '\uffef'];
const INVALID_NAMES = [
  '.',
  '..',
  './a',
  '../a',
  '/a',
  '',
  'a\0',
  '\u001f',
  '\u007f',
  '\u009f',
  '\ue000',
  '\ufff0',
];

export async function paths(exam: Examination): Promise<void> {
  const { root } = exam;
  await exam.expect({ type: 'multi', parts: VALID_NAMES.map((name) => create(`${root}/${name}`)) });
  for (const path of ['', 'a', ...INVALID_NAMES.map((name) => `${root}/${name}`)])
    await exam.expect(setData(path), 'BADARGUMENTS');
  for (const path of ['a', `${root}/.`, `${root}/a\0`, `${root}/`])
    await exam.expect(create(path), 'BADARGUMENTS');
  for (const path of ['a', '/', '/zookeeper', '/zookeeper/quota', `${root}/a\0`])
    await exam.expect(remove(path), 'BADARGUMENTS');
  const path = `${root}/..`;
  await exam.expect({ type: 'setACL', path, acl: OPEN, version: -1 }, 'BADARGUMENTS');
  await exam.expect({ type: 'multi', parts: [{ type: 'check', path, version: -1 }] }, 'BADARGUMENTS');
  await exam.expect({ type: 'exists', path: `${root}/a\0`, watch: false }, 'BADARGUMENTS');
  const numbered = await exam.expect(create(`${root}/`, 2));
  requireEqual('a name that is only a number', numbered, {
    type: 'path',
    path: `${root}/00000000${VALID_NAMES.length}`,
  });
}

const TTL_MAX_MS = 0xff_ffff_ffff;

export async function modes(exam: Examination): Promise<void> {
  const path = `${exam.root}/a`;
  for (const flags of [-1, 7, 5]) await exam.expect(create(path, flags), 'BADARGUMENTS');
  for (const ttlMs of [-1, 0, TTL_MAX_MS + 1]) await exam.expect(createTtl(path, 5, ttlMs), 'BADARGUMENTS');
  await exam.expect(createTtl(path, 0, 1), 'BADARGUMENTS');
  await exam.expect(createTtl(path, 5, TTL_MAX_MS));
  await exam.expect(createTtl(path, 6, TTL_MAX_MS));
  // In a multi the flags alone say what is made.
  for (const part of [create(`${path}/a`, 5), create(`${path}/a`, 7), create(`${path}/a`, 0, null)])
    await exam.expect({ type: 'multi', parts: [part] }, 'MARSHALLINGERROR');
  await exam.expect({
    type: 'multi',
    parts: [createTtl(`${path}/a`, 5, TTL_MAX_MS), createTtl(`${path}/b`, 0, 1)],
  });
  await exam.expect({
    type: 'multi',
    parts: [create(`${path}/c`, 4), { ...create(`${path}/d`, 1), type: 'create2' }],
  });
  await exam.expect({ type: 'setData', path, data: null, version: 0 });
  await exam.expect({ type: 'addWatch', path, mode: 2 }, 'MARSHALLINGERROR');
  for (const [prefix, paths] of [
    [null, [`${path}/d`]],
    [' ', [`${path}/d`]],
    [`${path}/e`, []],
  ] as const)
    requireEqual('getEphemerals', await exam.expect({ type: 'getEphemerals', prefix }), {
      type: 'ephemerals',
      paths,
    });
}

const line = (id: number, role = 'participant', host = `zoo${id}`): string =>
  `server.${id}=${host}:2888:3888:${role};2181`;

type Change = Partial<Record<'joining' | 'leaving' | 'members', string>> & { readonly from?: number };

/** No server has these ids, so what is well formed has no quorum. */
const CHANGES: readonly (readonly [Change, string])[] = [
  [{ leaving: '91', from: 7 }, 'BADVERSION'],
  [{ leaving: 'x' }, 'MARSHALLINGERROR'],
  [{ leaving: '1,2,3,4,5,6,7,8,9' }, 'BADARGUMENTS'],
  [{ leaving: '2, 3,4,5,6,7,8,9', joining: `${line(91)}, ${line(92)}` }, 'NEWCONFIGNOQUORUM'],
  [{ joining: 'server.91' }, 'BADARGUMENTS'],
  [{ joining: `${line(91)}=1` }, 'BADARGUMENTS'],
  [{ joining: 'server.x=zoo:2888:3888;2181' }, 'MARSHALLINGERROR'],
  [{ joining: 'server.91=zoo:2888:3888' }, 'BADARGUMENTS'],
  [{ joining: 'server.91=zoo:2888:2888;2181' }, 'BADARGUMENTS'],
  [{ joining: line(91, 'witness') }, 'BADARGUMENTS'],
  [{ joining: `${line(91)},${line(92, 'participant', 'ZOO91')}` }, 'BADARGUMENTS'],
  [{ members: `${line(91)},${line(92)}` }, 'NEWCONFIGNOQUORUM'],
  [{ members: line(91) }, 'BADARGUMENTS'],
  [{ members: `${line(91)},${line(92, 'observer')}` }, 'MARSHALLINGERROR'],
  [{ members: `${line(91)},${line(92)},tickTime=1` }, 'BADARGUMENTS'],
  [{ members: `${line(91)},server.92=a:1:2|b:1:2` }, 'BADARGUMENTS'],
  [{ members: `${line(91)},${line(92)},group.1=91` }, 'BADARGUMENTS'],
  [{ members: `${line(91)},${line(92)},group.1=91:92:93` }, 'MARSHALLINGERROR'],
  [{ members: `${line(91)},${line(92)},group.1=91,group.2=92,weight.91=2,weight.93=1` }, 'NEWCONFIGNOQUORUM'],
];

const reconfig = (change: Change) =>
  ({ type: 'reconfig', joining: null, leaving: null, members: null, from: -1, ...change }) as const;

export async function refusedChanges(exam: Examination): Promise<void> {
  // It changes nothing, so only a follower that is away can give it another error.
  const { error } = await exam.ask(reconfig({ leaving: '91' }));
  const config = await exam.expect(getData('/zookeeper/config'));
  const isAlone = config?.type === 'data' && config.data?.includes('server.2') !== true;
  if (error !== 'NEWCONFIGNOQUORUM')
    requireEqual('a reconfig of any client', error, isAlone ? 'BADARGUMENTS' : 'NOAUTH');
  await exam.expect({ type: 'auth', scheme: 'digest', auth: bytesOf('super:test') });
  for (const [change, refusal] of CHANGES) await exam.expect(reconfig(change), refusal);
}
