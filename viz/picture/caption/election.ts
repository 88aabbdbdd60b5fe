/** The captions of elections and synchronisations, which are shorter than the lines of the terminal and name several servers at once. */
import type { Line } from '../../../scenarios/run/narration/line.ts';
import { counterOf, zxidAsPair } from '../../../model/zxid.ts';
import { duration } from '../../../scenarios/text/format.ts';
import { type Adoption, adoptionIn, type Happening } from '../../trace/happening.ts';
import type { Motion } from '../../trace/motions.ts';
import {
  ascending,
  type Caption,
  type Context,
  named,
  type NamedMessage,
  nodesOf,
  saying,
} from './caption.ts';

/** @returns Null if the sentence of its line will do. */
export function electionCaption(parts: Motion['parts'], line: Line, context: Context): Caption | null {
  const { words, isPlain } = context;
  const servers = nodesOf(parts);
  const labelled = (text: string, look: string): readonly NamedMessage[] =>
    parts
      .flatMap(({ sent }) => sent.map((one) => ({ ...one, look, text: [text] })))
      .filter((one, _, all) => one === all.find(({ from, to }) => from === one.from && to === one.to));
  switch (line.id) {
    case 'line.started':
      return saying(
        words.start({ servers, isAgain: line.params.life > 1 }),
        words[line.params.vote === null ? 'noVote' : 'ownVote']({ servers }),
      );
    case 'line.roundStarted':
      return saying(
        words.elect({ servers }),
        words[line.params.vote === null ? 'noVote' : 'ownVote']({ servers }),
      );
    case 'line.leaderLost':
      return lossCaption(line, servers, context);
    case 'line.steppedDown':
      return isPlain && line.params.reason === 'notSufficientFollowers'
        ? saying(words.stepsDown(line.params))
        : null;
    case 'line.roundAdopted':
      return {
        action: [words.roundReaches({ servers, round: line.params.round })],
        outcome: [words.adoptRound({ servers })],
        messages: labelled(words.round(line.params.round), 'vote'),
      };
    case 'line.ignored': {
      const { rounds } = parts[0];
      if (rounds === undefined) return null;
      const round = words.round(rounds.theirs);
      return {
        action: [words.roundReaches({ servers, round: rounds.theirs })],
        outcome: [words.ignoreVote({ servers, round: rounds.own })],
        messages: labelled(round, 'vote').map((one) => ({ ...one, arrivedText: [round, words.ignored] })),
      };
    }
    case 'line.epochProposed':
      return {
        ...saying(words.proposesEpoch({ ...line.params, isSent: parts[0].sent.length > 0 })),
        messages: labelled(`${words.epoch(line.params.epoch)}?`, 'plain'),
      };
    case 'line.ackEpochSent': {
      const { leader: server, epoch, currentEpoch } = line.params;
      if (currentEpoch === null) return null;
      return {
        ...saying(words.promise({ servers, server, epoch }), words.promiseMeans),
        messages: labelled(words.promiseOf(epoch), 'plain'),
      };
    }
    case 'line.epochEstablished':
      return {
        ...saying(words.ownsEpoch({ ...line.params, servers: ascending(line.params.voters) })),
        messages: labelled(words.promiseOf(line.params.epoch), 'plain'),
      };
    case 'line.voteChanged':
      return voteCaption(parts, context);
    case 'line.joined': {
      const { state, leader: server, voters } = line.params;
      if (state === 'LEADING') return null;
      return {
        action: [words.reportLeader({ server, servers: ascending(voters) })],
        outcome: [words.join({ server, servers, isObserving: state === 'OBSERVING' })],
        messages: labelled(words.itLeads(server), 'plain'),
      };
    }
    case 'line.leaderEstablished': {
      const { server, voters, epoch } = line.params;
      return saying(words.leads({ server, servers: ascending(voters), epoch: isPlain ? null : epoch }));
    }
    case 'line.syncDecided':
      return syncCaption(parts, line, context);
    case 'line.learnerReady':
      return saying(words.serve({ servers }));
    default:
      return null;
  }
}

type LineOf<Id> = Extract<Line, { readonly id: Id }>;

function lossCaption(
  { params: { leader: server, reason, limit } }: LineOf<'line.leaderLost'>,
  servers: readonly number[],
  { words }: Context,
): Caption | null {
  if (limit !== undefined)
    return saying(words.silence({ server, servers, time: duration(1_000 * limit.ms) }));
  return reason === 'closed' || reason === 'reset' ? saying(words.disconnected({ server, servers })) : null;
}

/** @returns That the servers of a step then vote for themselves, if each does. */
export function ownVoteTexts({ parts, beside }: Motion, { words }: Context): readonly string[] {
  const servers = nodesOf(parts);
  const voting = beside.filter(
    ({ line, node }) => line?.id === 'line.roundStarted' && line.params.vote?.leader === node,
  );
  return servers.every((id) => nodesOf(voting).includes(id)) ? [words.ownVote({ servers })] : [];
}

function voteCaption(parts: Motion['parts'], context: Context): Caption | null {
  const { words } = context;
  const first = adoptionIn(parts[0].line);
  if (first === null) return null;
  const { after, reason } = first;
  const hop = { server: after.leader, servers: nodesOf(parts) };
  // A zxid with the counter 0 only marks the start of an epoch, so it is not newer data.
  const isPlain = context.isPlain && (reason !== 'zxid' || counterOf(after.zxid) > 0);
  const title = words.voteFor(after.leader);
  return {
    action: [words.voteReaches(hop)],
    outcome: [
      words.adoptVote({ ...hop, reason, isPlain }),
      ...(parts.at(-1)?.shares ?? []).map(words.votesSoFar),
    ],
    messages: parts.flatMap(({ sent, line }) =>
      sent.map((one) => ({
        ...one,
        look: 'vote',
        decides: { fact: reason, servers: [after.leader, (adoptionIn(line) ?? first).before.leader] },
        text: [title],
        arrivedText: [title, comparison(adoptionIn(line) ?? first, { ...context, isPlain })],
      })),
    ),
  };
}

function comparison({ after, before, reason }: Adoption, { words, isPlain }: Context): string {
  if (reason === 'sid' || reason === 'sidAlone')
    return `${words.rungs.sid} ${after.leader} > ${before.leader}`;
  if (isPlain) return words.newerData;
  return reason === 'zxid'
    ? `${words.rungs.zxid} ${zxidAsPair(after.zxid)} > ${zxidAsPair(before.zxid)}`
    : `${words.rungs.peerEpoch} ${after.peerEpoch} > ${before.peerEpoch}`;
}

function syncCaption(
  parts: readonly Happening[],
  { params: { server, mode } }: LineOf<'line.syncDecided'>,
  { words, isPlain }: Context,
): Caption {
  const all = parts.flatMap((one) =>
    one.line?.id === 'line.syncDecided' ? [{ one, ...one.line.params }] : [],
  );
  return {
    action: [words.sync[mode]({ server, servers: ascending(all.map(({ learner }) => learner)) })],
    outcome: [],
    messages: all.flatMap(({ one, committed, outstanding, zxid }) => {
      if (mode === 'TRUNC')
        return isPlain ? named(one, mode) : named(one, words.after(zxidAsPair(zxid)), mode);
      return named(one, mode === 'SNAP' ? words.allData : `+${committed + outstanding}`, mode);
    }),
  };
}
