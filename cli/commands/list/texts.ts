/** Texts that only `zablab list` prints. */
import { alternatives } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'list.elections': () => 'How a leader is elected',
  'list.recovery': () => 'Who leads after a crash',
  'list.writes': () => 'Which writes survive',
  'list.catchingUp': () => 'How a server catches up',
  'list.sessions': () => 'Sessions, watches and locks',
  'list.quorums': () => 'What quorums are for',
  'list.trouble': () => 'Pauses, bad links and lost disks',
  'list.operation': () => 'Restarts, upgrades and changes of members',
  'list.corners': () => 'Corner cases',
  'list.openBugs': () => 'Bugs that ZooKeeper still has',
  'list.fixedBugs': () => 'Bugs of older releases',
  'list.inventedBugs': () => 'What happens without a rule',
  'list.counted': (p: { heading: string; stories: number }) => `${p.heading} (${p.stories} stories)`,
  'list.next': () => 'Run one with "zablab run NAME".',
  'list.more': () => 'For titles, use "zablab list GROUP" or "zablab list --all".',
  'list.files': () => 'To change one, copy its file from this folder:',
  'wrong.group': (p: { word: string; known: readonly string[] }) =>
    `no group is named "${p.word}": expected ${alternatives(p.known, 'en')}`,
  'wrong.groupAndAll': () => 'give a group or --all, not both',
};

export const listMessage = messagesOf(english, chinese);
