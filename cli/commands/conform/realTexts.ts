/** What `zablab conform --real` prints. */
import type { RealHarm } from '../../../apps/conform/lockstep/harms.ts';
import type { Compared, Help, PlayedDifference } from '../../../apps/conform/lockstep/outcome.ts';
import { zxid } from '../../../scenarios/text/narration/words.ts';
import type { Wait } from '../../../apps/conform/lockstep/races.ts';
import type { Obstacle } from '../../../scenarios/run/real/obstacles.ts';
import { realInEnglish } from '../../../search/damage/realWords.ts';
import { say } from '../../../api/message.ts';
import { count, duration, list, moment } from '../../../scenarios/text/format.ts';
import { propertyName } from '../../../scenarios/text/property.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/realTexts.ts';

const helps: Readonly<Record<Help['kind'], string>> = {
  syncEarly: 'its disk finished before that of the model',
  extraSync: 'its disk finished a write or sync that the model does not have',
  threadEarly: 'one of its threads went on before that of the model',
  timerEarly: 'a timer that was due fired before that of the model',
  timeoutEarly: 'a connection was closed a few milliseconds before its timeout',
  acksSwapped: 'packets of two of its threads were put in the order of the model',
  spinEnded: 'it logged one error again and again, and was stopped until the story ended',
  answerDropped: 'its answer to a vote, from a role that was ending, was left out',
  acceptedLate: 'it got the connection of a client only when it had begun to serve',
  notSent: 'its last packets on a connection were left out, as a thread of the model had not sent them yet',
  pingSkipped: 'a ping of the model was left out',
};

const fields: Readonly<Record<string, string>> = {
  up: 'whether it runs',
  state: 'its role',
  zxid: 'its last zxid',
  log: 'its log',
};

const titleOf = (property: string): string => say(propertyName(property), 'en');

function endOf({ servers, trees }: Compared): string {
  if (servers === 0) return 'no server was compared at the end, as each was paused or busy';
  const views = `at the end in the role, epochs and log of ${count(servers, 'server')}`;
  return trees === 0
    ? `${views}; znodes were not compared, as work was under way or no server opened a session`
    : `${views}, and the znodes of ${trees}`;
}

function differenceOf({ about, server, peer, field, recorded, simulated }: PlayedDifference): string {
  const other = peer === null ? 'a client' : `server ${peer}`;
  const sides = (show: (value: PlayedDifference['recorded']) => string): string =>
    `ZooKeeper: ${show(recorded)}; the model: ${show(simulated)}`;
  const plain = sides((value) => (value === null || value === '' ? 'nothing' : String(value)));
  const either = (yes: string, no: string): string => sides((value) => (value === true ? yes : no));
  switch (about) {
    case 'packet':
    case 'reply':
      return `what server ${server} sends to ${other}. ${plain}`;
    case 'vote':
      return `the vote of server ${server}. ${plain}`;
    case 'dial':
      return `the leader to which server ${server} connects. ${plain}`;
    case 'accept':
      return `a connection from ${other} to server ${server}. ${either('accepted', 'refused')}`;
    case 'close':
      return `the connection of server ${server} with ${other}. ${either('it closes it', 'it keeps it')}`;
    case 'exit':
      return `the process of server ${server}. ${either('it exits', 'it runs on')}`;
    case 'promise':
      return `what is on disk when server ${server} sends ${field} to ${other}. ${sides((ids) => (ids === '' ? 'it is not synced' : `it is synced on ${String(ids)}`))}`;
    case 'sync':
      return `what server ${server} syncs next. ${plain}`;
    case 'session':
      return `a new session on server ${server} at the end. ${either('it is opened', 'none is opened')}`;
    case 'harm':
      return 'the harm. ZooKeeper has the one below; the model does not';
    case 'state':
      return `server ${server} at the end, in ${fields[field] ?? field}. ${plain}`;
  }
}

function harmOf(harm: RealHarm): string {
  switch (harm.name) {
    case 'split-brain': {
      const [first, second] = harm.leaders;
      if (harm.zxid === null && first.epoch !== second.epoch)
        return `servers ${first.server} and ${second.server} both led, and each took a write`;
      return harm.zxid === null
        ? `servers ${first.server} and ${second.server} both led epoch ${first.epoch}`
        : `server ${first.server} committed ${zxid(harm.zxid)} after server ${second.server} had become the leader of epoch ${second.epoch} without it`;
    }
    case 'lost-write':
      return `${harm.value === null ? `the deletion of ${harm.path} was answered and is undone` : `${harm.path} = ${harm.value} was answered and is gone`}${harm.isEverywhere ? '' : ` on ${harm.servers.length === 1 ? 'server' : 'servers'} ${list(harm.servers, 'en')}`}${harm.found === null ? '' : `: clients read ${JSON.stringify(harm.found)}${harm.found === harm.value ? ' of an earlier write' : ''}`}`;
    case 'different-data':
      return `clients read different data: ${harm.path} is ${harm.values[0] ?? 'absent'} on server ${harm.servers[0]}, and ${harm.values[1] ?? 'absent'} on server ${harm.servers[1]}`;
    case 'outage':
      return `no write could succeed for another ${duration(harm.lastedUs)}, although the story had left a quorum started, and messages passed at once (still running: ${list(harm.servers, 'en') || 'none'})`;
    case 'exit':
      return `server ${harm.server} has exited with code ${harm.code}`;
  }
}

export const english = {
  'real.heading': (p: { release: string; model: string; isFixed: boolean }) =>
    `ZooKeeper ${p.release} against the model of ${p.model}${p.isFixed ? " with zablab's fixes" : ', as released'}`,
  'real.playing': (p: { name: string }) => `running ${p.name}`,
  'real.agrees': (p: Compared) =>
    `agrees in ${count(p.votes, 'vote')}, ${count(p.packets, 'packet')} and ${count(p.replies, 'reply', 'replies')}; ${endOf(p)}`,
  'real.differs': (p: PlayedDifference) => `differs at ${moment(p.atUs)} in ${differenceOf(p)}`,
  'real.unplayable': (p: { obstacles: readonly Obstacle[] }) => realInEnglish.unplayable(p.obstacles),
  'real.stuck': (p: { server: number; error: string | null }) =>
    `cannot run on real servers: server ${p.server} ${p.error === null ? 'never comes to rest' : `does not start: ${p.error}`}`,
  'real.race': ({ race, difference }: { race: Wait; difference: PlayedDifference }) =>
    `cannot run on real servers beyond ${moment(race.fromUs)}: a race in server ${race.server}. It differs at ${moment(difference.atUs)} in ${differenceOf(difference)}. With another order of that server's threads, the model does as ZooKeeper did, but the test driver cannot force an order on them`,
  'real.verdict': (p: {
    verdict: string;
    missedAtUs: number | null;
    hasZnodes: boolean;
    names: readonly string[];
  }) =>
    p.verdict === 'present'
      ? 'The harm is still there'
      : p.verdict === 'gone'
        ? `The harm is gone: the real servers got each step of the story, and show no ${p.names.join(' or ')}`
        : `No verdict on the harm: ${p.missedAtUs !== null ? `the step at ${moment(p.missedAtUs)} was not seen to happen as in the model` : p.hasZnodes ? 'the real servers show none, but in the model the story only violates a property' : 'the znodes of a real server could not be read at the end'}`,
  'real.before': (p: { line: string }) => `before that: ${p.line}`,
  'real.error': (p: { server: number; error: string }) => `the last error of server ${p.server}: ${p.error}`,
  'real.page': (
    p: Record<'release' | 'javaVersion' | 'result' | 'steps' | 'command', string> & { servers: number },
  ) =>
    [
      `# A test of ZooKeeper ${p.release}\n\nThe test ran ${count(p.servers, 'server')} on Java ${p.javaVersion}, with their network, disks and clocks under its control. It compared them with a model of ZooKeeper.`,
      `## Result\n\n${p.result}`,
      `## Steps, with the times and replies of the model\n\n${p.steps}`,
      `## To repeat it\n\nInstall zablab, and run this in the folder of this page. \`--real\` names the ZooKeeper to test.\n\n${p.command}`,
      `## Files\n\nEach numbered folder has the \`zoo.cfg\`, the \`zookeeper.log\` and the data of one server. In the logs, time 0 is 22:13:20. \`packets.txt\` lists each request, packet, sync and fault. Its 1.6 is the zxid 0x100000006.`,
    ].join('\n\n'),
  'real.noReply': () => 'no verdict: a step of this story has no effect, and no client gets a reply',
  'real.nothing': () => 'no verdict: no server sends anything in this story',
  'real.harm': (p: { release: string; harm: RealHarm }) =>
    `On ZooKeeper ${p.release}, ${p.harm.readAtUs === undefined ? '' : `at ${moment(p.harm.readAtUs)}, `}${harmOf(p.harm)}`,
  'real.unseen': (p: { property: string; release: string }) =>
    `the story is written to violate "${titleOf(p.property)}", and does not in the model of ${p.release}: this run does not confirm that`,
  'real.violated': (p: { property: string; hasZnodes: boolean }) =>
    `with these steps the model violates "${titleOf(p.property)}"; ${p.hasZnodes ? 'clients of the real servers saw no harm' : "the harm is not known, because no real server's znodes could be read at the end"}`,
  'real.moreHarms': (p: { more: number }) => `and ${count(p.more, 'more write')}`,
  'real.help': (p: Help & { times: number }) =>
    `the test driver helped server ${p.server} at ${moment(p.atUs)}${p.times > 1 ? ` and ${count(p.times - 1, 'more time')}` : ''}: ${helps[p.kind]}`,
  'real.kept': (p: { path: string }) => `report, story, packets, logs and disks: ${p.path}`,
  'real.total': (p: {
    stories: number;
    agreeing: number;
    helped: number;
    differing: number;
    unplayed: number;
  }) =>
    `${count(p.stories, 'story', 'stories')}: ${p.agreeing} ${p.agreeing === 1 ? 'agrees' : 'agree'} (${p.helped} with help), ${p.differing} ${p.differing === 1 ? 'differs' : 'differ'}, ${p.unplayed} without a verdict`,
  'real.unknownRelease': (p: { release: string }) =>
    `the model has no release of the line of ZooKeeper ${p.release}: choose one with --release`,
  'real.cannotWrite': (p: { path: string; code: string }) =>
    `${p.path}: this folder cannot be written (${p.code})`,
  'real.missing': () =>
    'conform runs stories on real servers: add --real PATH, as in --real /usr/share/java/zookeeper.jar',
};

export const playMessage = messagesOf(english, chinese);
