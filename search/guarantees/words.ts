/** The faults, the cause and the remedy of a broken guarantee, short enough for a table: English. */
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import { duration, list } from '../../scenarios/text/format.ts';
import { sayInEach } from '../../scenarios/text/translated.ts';
import type { Change } from '../answers/otherSearches.ts';
import { isLengthTold, namesInOrder } from './faultNames.ts';
import type { ClientGuarantee } from './guarantee.ts';
import { chinese } from './zh-CN/words.ts';

export type Target = 'leader' | 'all' | readonly number[];

/** By their verbs. Any other fault is called by its verb. */
const faultNames: Readonly<Record<string, string>> = {
  kill: 'crash',
  powerOff: 'power failure',
  cut: 'cut link',
  bridge: 'partition',
  majoritiesRing: 'partition',
  reset: 'reset connection',
  flap: 'flapping link',
  delay: 'slow link',
  dropPackets: 'lost packets',
  hold: 'late message',
  clock: 'wrong clock',
  slowDisk: 'slow disk',
  failDisk: 'disk error',
  fillDisk: 'full disk',
  disconnect: 'client disconnected',
  isolate: 'client cut off',
  loseRequest: 'lost request',
  loseReply: 'lost reply',
  commitLate: 'late commit',
  pauseClient: 'client pause',
};

function targetText(target: Target): string {
  if (typeof target === 'string') return target === 'all' ? 'all servers' : 'the leader';
  return `${target.length === 1 ? 'server' : 'servers'} ${list(target, 'en')}`;
}

const bugsText = (bugs: readonly string[]): string =>
  `${bugs.length === 1 ? 'bug' : 'bugs'} ${list(bugs, 'en')}`;

export const english = {
  faults: (p: { verbs: readonly string[] }) =>
    p.verbs.length === 0 ? 'without any added fault' : namesInOrder(p.verbs, faultNames).join(', '),
  fault({ verb, target, forUs }: { verb: string; target: Target | null; forUs: number }) {
    const [name = verb] = namesInOrder([verb], faultNames);
    const length = isLengthTold(verb, forUs) ? ` for ${duration(forUs)}` : '';
    if (target === null) return name + length;
    const who = targetText(target).replace(/^the /, '');
    if (verb === 'pause' || verb === 'partition')
      return `${who} ${verb === 'pause' ? 'paused' : 'cut off'}${length}`;
    return `${name} ${verb === 'clock' || verb.endsWith('Disk') ? 'at' : 'of'} ${targetText(target)}`;
  },
  bug: (p: { bugs: readonly string[]; isOpen: boolean; fixedIn: string | null }) =>
    `${bugsText(p.bugs)}${p.isOpen ? ', no fix yet' : p.fixedIn === null ? '' : `, fixed in ${p.fixedIn}`}`,
  injected: (p: { bugs: readonly string[] }) => `injected ${bugsText(p.bugs)}`,
  keys: (p: { lines: readonly string[] }) => `your setting ${p.lines.join(', ')}`,
  differentFiles: (p: { blames: 'lists' | 'weights' }) =>
    `your files differ in their ${p.blames === 'lists' ? 'server.N' : 'group.N or weight.N'} lines`,
  /** `what`: the verb of the step, or `newFile`. */
  step: (p: { number: number; what: string }) =>
    `your step ${p.number} (${p.what === 'newFile' ? 'a file with other quorums' : p.what})`,
  design: (p: { name: ClientGuarantee }): string =>
    p.name === 'two-lock-holders' ? 'by design: use a fencing token' : 'by design: sync asks no quorum',
  unknown: () => 'no known bug, key or step explains it',
  remedy: ({ kind, value, instead }: Change & { readonly instead: readonly HarmName[] }) =>
    ({
      release: `upgrade to ZooKeeper ${value}`,
      upgradeTo: `upgrade to ZooKeeper ${value} instead`,
      upgradeFrom: `upgrade to ZooKeeper ${value} first`,
      setting: `set ${value}`,
      oneByOne: `change one server in each step, ${value} apart`,
      inRounds: `add or remove one server at a time, and restart all, ${value} apart, before the next`,
      leaderLast: `add or remove one server at a time, and restart all, ${value} apart and the leader last, before the next`,
      slower: `leave ${value} between the steps`,
    })[kind] + (instead.length === 0 ? '' : `; the same faults then lead to ${list(instead, 'en')}`),
};

export const guaranteeWords = sayInEach(english, chinese);
