/** Warnings of a live ensemble: for `serve`, the shell and programs. */
import { messagesOf } from '../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

const reasons = {
  notSimulated: 'not simulated',
  standalone: 'a standalone server has no leader',
  latencies: 'a live ensemble takes its latencies from --set only',
};

/** Why a setting is ignored: one of the reasons, or the release that does not have it. */
export type Ignored = keyof typeof reasons | { readonly release: string };

export const english = {
  'live.ignored': ({ keys, why }: { keys: readonly string[]; why: Ignored }) =>
    `ignored: ${keys.join(', ')} (${typeof why === 'string' ? reasons[why] : `unknown to ZooKeeper ${why.release}`})`,
  'live.manyConnections': (p: { server: number; max: number }) =>
    `warning: server ${p.server} has more than ${p.max} connections from one address, which ZooKeeper refuses by default (--set maxClientCnxns=${p.max} does so here)`,
  'live.notAMember': (p: { server: number }) =>
    `server ${p.server} exits: its configuration does not list it. Rewrite its zoo.cfg with "start ${p.server} members IDS", naming the members and itself`,
};

export const liveMessage = messagesOf(english, chinese);
