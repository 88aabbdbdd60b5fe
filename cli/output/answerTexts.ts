/** The sentences with which the summary of a run answers: who leads and why, and what became of the writes. */
import { type BootRefusal, zxidAsPair } from '../../model/index.ts';
import type { Beaten, Election, PassedOver } from '../../scenarios/run/narration/elections.ts';
import { count, grouped, list } from '../../scenarios/text/format.ts';
import { inBoth, measure, names } from '../../scenarios/text/narration/phrases.ts';
import type { Counted } from '../../scenarios/text/narration/words.ts';
import { refusals } from '../../scenarios/text/noLeader.ts';
import { messagesOf } from '../terminal/language/message.ts';
import { chinese } from './zh-CN/answerTexts.ts';

const needed = (one: Counted): string => (one.joint ? inBoth(one.joint) : `(${measure(one)})`);

type Servers = { readonly servers: readonly number[] };

const one = (servers: readonly number[], singular: string, plural: string): string =>
  servers.length === 1 ? singular : plural;

function beatenText({ by, servers, own, theirs }: Beaten): string {
  const than = `than ${names(servers)}`;
  if (by === 'peerEpoch') return `larger epoch ${than} (${own} > ${list(theirs, 'en')})`;
  if (by === 'zxid')
    return `larger zxid ${than} (${zxidAsPair(own)} > ${list(theirs.map(zxidAsPair), 'en')})`;
  return `same zxid as ${names(servers)}, and a larger id`;
}

const passedOverText = ({ why, servers }: PassedOver): string =>
  `${names(servers)} ${{ weight0: 'cannot be elected with weight 0', lowerRound: 'voted in an older round, which does not count', notStarted: 'had newer data, but had not started' }[why]}`;

function elected({ voters, beaten, passedOver = [] }: Election): string {
  const isById = beaten.length === 1 && beaten[0]?.by === 'leader';
  const reasons = isById ? ['same zxid, largest id'] : beaten.map(beatenText);
  const why = [...reasons, ...passedOver.map(passedOverText)].join('; ');
  return `elected by ${voters.length === 1 ? 'itself' : names(voters)}${why === '' ? '' : `: ${why}`}`;
}

/** A server that is cut off, or read-only, may still answer reads. `tick`: before 3.4.6 a new leader waits for its next tick. */
export type LateKind = keyof typeof lateKinds;

const lateKinds = {
  plain: 'could take no writes',
  stopped: 'could take no writes until stopped,',
  tick: 'led, but took no clients before its next tick,',
};

export const english = {
  'told.leads': (p: Election & { server: number; epoch: number }) =>
    `${p.server} leads epoch ${p.epoch}, ${elected(p)}`,
  'told.likewise': (p: Servers & { text: string }) => `${p.text}; the same for ${names(p.servers)}`,
  'leader.elected': (p: Election) => `, ${elected(p)}`,
  'leader.stalled': () => 'it still acts as leader, but no write can succeed',
  'leader.none': (p: { why: string }) => `none: ${p.why}`,
  'leader.noVoter': () => 'no server can vote',
  'leader.tooFew': (p: Servers & { measure: Counted }) =>
    `only ${names(p.servers)} can vote ${needed(p.measure)}`,
  'leader.unfollowed': (p: { measure: Counted }) =>
    `enough servers run ${needed(p.measure)}, but no leader is established`,
  'leader.refuses': (p: Servers & { refusal: BootRefusal }) =>
    `${p.servers.length === 1 ? '' : 'each of '}${names(p.servers)} refuses to start: ${refusals[p.refusal]}`,
  'writes.label': () => 'writes',
  'writes.answered': (p: { writes: number; isKept: boolean }) =>
    p.writes === 0 ? 'none answered' : `${grouped(p.writes)} answered${p.isKept ? ', none lost' : ''}`,
  'writes.lost': (p: { answered: number; lost: number; paths: string }) =>
    `${grouped(p.answered)} answered, ${grouped(p.lost)} of them lost (${p.paths})`,
  'writes.refused': (p: { writes: number }) => `${grouped(p.writes)} refused with an error`,
  'writes.unanswered': (p: { writes: number }) => `${grouped(p.writes)} got no reply`,
  'writes.fate': (p: { leader: number; has: string; lacks: string }) =>
    `server ${p.leader} ${[p.has && `has ${p.has}`, p.lacks && `lacks ${p.lacks}`].filter(Boolean).join(', and ')}`,
  'writes.more': (p: { first: string; more: number }) => `${p.first} and ${grouped(p.more)} more`,
  'writes.unsent': (p: { writes: number }) => `${grouped(p.writes)} not sent, for lack of a session`,
  'text.clauses': (p: { parts: readonly string[] }) => p.parts.join('; '),
  'late.servers': (p: Servers & { from: string; lasted: string | null; why: LateKind }) =>
    `${one(p.servers, 'server', 'servers')} ${names(p.servers)} ${lateKinds[p.why]} ${p.lasted === null ? `from ${p.from} to the end` : `for ${p.lasted}, from ${p.from}`}`,
  'late.more': (p: { times: number }) =>
    `and ${count(p.times, 'other period')} in which single servers could take no writes`,
  'end.label': () => 'end',
  'end.early': (p: { at: string }) => `the run ends at ${p.at}, before the servers have settled`,
  'end.restless': (p: { at: string }) => `the servers still keep changing at ${p.at}, where the run ends`,
  'checks.label': () => 'checks',
  'checks.counts': (p: { met: number; held: number; undecided: number; reached: number }) =>
    [
      ...(p.met === 0 ? [] : [`${count(p.met, 'expectation')} met`]),
      `${count(p.held, 'property', 'properties')} held`,
      ...(p.undecided === 0 ? [] : [`${p.undecided} undecided`]),
      ...(p.reached === 0 ? [] : [`${count(p.reached, 'coverage goal')} reached`]),
    ].join(', '),
  'next.long': (p: { lines: number }) => `shows ${count(p.lines, 'more decision')}`,
  'next.later': () => 'the same story, for a longer time',
};

export const answerMessage = messagesOf(english, chinese);
