/** What is said about stale reads. */
import { CONFIG_PATH } from '../../model/configuration/membership.ts';
import { memberIdsIn, type NewerWrite, type StaleRead } from '../../scenarios/run/staleReads.ts';
import type { TwoHolders } from '../../scenarios/run/twoHolders.ts';
import { clientText } from '../../scenarios/text/narration/party.ts';
import { count, dataText, list, moment } from '../../scenarios/text/format.ts';
import { messagesOf } from '../terminal/language/message.ts';
import { unbroken } from '../terminal/width.ts';
import { chinese } from './zh-CN/staleReadTexts.ts';

const at = (us: number): string => unbroken(moment(us));

function found({ path, shown, verb }: StaleRead): string {
  switch (shown.kind) {
    case 'absent':
      return verb === 'read' ? `no value at ${path}` : `no ${path}`;
    case 'exists':
      return `${path} with version ${shown.version}`;
    case 'children':
      return shown.children.length > 10
        ? `${shown.children.length} children of ${path}`
        : `the children [${shown.children.join(', ')}] of ${path}`;
    case 'data':
      if (path === CONFIG_PATH) return `the members ${list(memberIdsIn(shown.data), 'en')}`;
      return `${path} = ${dataText(shown.data ?? '')}${shown.version === null ? '' : ` (version ${shown.version})`}`;
  }
}

function change({ type, path, data }: NewerWrite): string {
  switch (type) {
    case 'create':
      return `create ${path}${data === null || data === '' ? '' : ` = ${dataText(data)}`}`;
    case 'set':
      return `set ${path} = ${dataText(data ?? '')}`;
    case 'delete':
      return `delete ${path}`;
    case 'closeSession':
      return `close the session that owns ${path}`;
    case 'reconfig':
      return `change the members to ${list(memberIdsIn(data), 'en')}`;
  }
}

export const english = {
  'stale.label': () => 'stale reads',
  'stale.read': (p: StaleRead & { reader: number | string; writer: number | string }) =>
    `${clientText(p.reader)} asked server ${p.server} at ${at(p.askedUs)}${p.isAfterSync ? ', after sync,' : ''} and got ${found(p)}. Server ${p.missed.server} had answered ${clientText(p.writer)} at ${at(p.missed.answeredUs)}: ${change(p.missed)}.`,
  'stale.rivals': () => 'two leaders',
  'stale.holdersLabel': () => 'two holders',
  'stale.holders': (p: TwoHolders & { before: number | string; after: number | string }) =>
    `${clientText(p.after)} got ${p.path} from server ${p.second.server} at ${at(p.second.atUs)}. ${clientText(p.before)} had it since ${at(p.first.atUs)}, and had not noticed its loss.`,
  'stale.more': (p: { reads: number }) => `${count(p.reads, 'more read was', 'more reads were')} stale.`,
  'stale.allowed': (p: { isAfterSync: boolean }) =>
    `ZooKeeper allows this: each server answers reads from its own copy${p.isAfterSync ? ', and a leader answers sync without asking a quorum' : ''}.`,
};

export const staleMessage = messagesOf(english, chinese);
