/** Texts that only `zablab list` prints. */
import type { Language } from '../../../scenarios/text/language.ts';
import { originOf } from '../../../model/bugs/affected.ts';
import { type UnmodelledBug, unmodelledBugs } from '../../../model/bugs/unmodelled.ts';
import { fixedHistoryText, fixText, mistakeOf } from '../../../scenarios/text/bugs.ts';
import { unmodelledInChinese } from '../../../scenarios/text/zh-CN/records/unmodelled.ts';
import { type CliMessage, messagesOf } from '../../terminal/language/message.ts';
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
  'list.more': () => 'Search with "zablab list WORDS". For titles, use "zablab list GROUP" or --all.',
  'list.files': () => 'To change one, copy its file from this folder:',
  'list.stories': () => 'Stories',
  'list.weak': () => 'No story fits well. These have some of your words',
  'list.nearest': (p: { names: readonly string[] }) => `Nearest to your words: ${p.names.join(', ')}.`,
  'list.guess': () => 'A story shows one possible cause. To find yours, pass logs to "zablab diagnose".',
  'list.causes': () => `No leader, or a server cannot join: the usual causes, each with its story
Half or more of the listed voters are down, or wait for the first pod to be ready: start a majority together (two-of-five)
"Exception while listening": its own name did not resolve yet, or is a NAT address. Set quorumListenOnAllIPs=true, and restart (own-name-unresolved)
Port 3888 of a running server refuses or closes connections: it may listen on loopback, or behind a sidecar or virtual IP. The same setting can help (own-name-loopback)
"connect timed out", or "No route to host": open 2888 and 3888 between all servers, in firewalls and network policies (blocked-port)
"UnknownHostException": check DNS; a headless service needs publishNotReadyAddresses. SSL and SASL are not simulated
Two logs have the same [myid:N]: give each server its own id, the N of its line server.N (same-myid)
"not in the peer list": correct myid or the list, which may be an old dynamic file on a kept volume (scale-down-and-up)
Two leaders, "Mode: standalone", or a new server is ignored: the lines server.N differ or are missing. Make them agree, and restart (different-server-lists)
A start script's reconfig fails or hangs: it needs a quorum, so start the old members without it. If they are gone, restart the rest with a list of only themselves, which can lose writes (quorum-lost-for-good)
Elections succeed, then "Exception when following the leader", again and again: with much data, raise initLimit (slow-snapshot)
A restarted server stays LOOKING while the others serve: restart the others one by one, or upgrade. Look for 0.0.0.0 (zookeeper-2164) or a new IP (zookeeper-1506)
"epoch is less than": restart the leader until its epoch is high enough (higher-epoch)
After a long calm, only "Notification time out": restart a server that waits (forgotten-connection)
To tell them apart, pass all logs or configurations to "zablab diagnose"`,
  'list.outside': (p: { word: string }) =>
    `"${p.word}" is outside the simulation, which has no TLS, SASL, Netty, proxies, operators, observer masters or multiAddress. If the cause is there, no story reproduces it`,
  'list.reconfig': () =>
    'A leader refuses a reconfig with NewConfigNoQuorum until a quorum of the new voters is connected and in sync (start them first), with ReconfigInProgress until the last change is committed, and with ReconfigDisabled unless reconfigEnabled=true',
  'list.verbs': () => 'Verbs of --do',
  'list.withoutStory': () => 'Bugs without a story',
  'list.leftOut': (p: { release: string }) => `Known bugs of ${p.release} that its simulation lacks`,
  'list.others': (p: { stories: number }) => `and ${p.stories} more, with --all`,
  'list.try': () => 'Try',
  'wrong.notModelled': (p: { id: string }) => `${p.id} is not modelled, at least not by this number`,
  'wrong.leftOut': (p: { id: string; sentence: string; history: string }) =>
    `${p.id} is not modelled, so no simulated release has it (${p.history}). ${p.sentence}`,
  'wrong.noStory': (p: { id: string; sentence: string; fix: string | null }) =>
    `${p.id} is modelled, but has no story${p.fix === null ? '' : ` (${p.fix})`}. ${p.sentence}`,
  'wrong.groupAndAll': () => 'give a group or --all, not both',
};

export const listMessage = messagesOf(english, chinese);

const sentenceOf = ({ sentence, number }: UnmodelledBug, language: Language): string =>
  language === 'en' ? sentence : unmodelledInChinese[number];

/** @returns What goes wrong in a bug, whether the model has it or not. */
export function bugSentence(id: string, language: Language): string {
  const bug = unmodelledBugs.find(({ name }) => name === id);
  return bug === undefined
    ? (mistakeOf(originOf(id)?.name ?? id, language) ?? '')
    : sentenceOf(bug, language);
}

function unmodelledMessage(id: string): CliMessage {
  const bug = unmodelledBugs.find(({ name }) => name === id);
  if (bug === undefined) return listMessage('wrong.notModelled', { id });
  const about = (language: Language) => ({
    id,
    sentence: sentenceOf(bug, language),
    history: fixedHistoryText(bug, language),
  });
  return { en: english['wrong.leftOut'](about('en')), 'zh-CN': chinese['wrong.leftOut'](about('zh-CN')) };
}

/** @param bug - The name under which the model has it, if it does. */
export function bugMessage(id: string, bug?: string): CliMessage {
  if (bug === undefined) return unmodelledMessage(id);
  const about = (language: Language) => ({
    id,
    sentence: mistakeOf(bug, language) ?? '',
    fix: fixText([bug], language),
  });
  return { en: english['wrong.noStory'](about('en')), 'zh-CN': chinese['wrong.noStory'](about('zh-CN')) };
}
