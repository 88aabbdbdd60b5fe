/** What single servers report that needs an explanation or an action, with the known bugs among it. */
import { hasBug, nextFixing, releasesFixing } from '../../../model/bugs/affected.ts';
import type { LogEvent } from './logEvent.ts';
import { endsOf, piecesOf } from './evidence.ts';
import { InTime } from './inTime.ts';
import { stintsAround } from './logEnsemble.ts';
import { looseEndsOf } from './looseEnds.ts';
import type { LogOutage } from './outages.ts';
import { ENDS, isId, type Stint } from './roles.ts';
import { clockOf, type Statement, stated, type Texts } from './statement.ts';
import { JOINING_MAX_MS } from './time.ts';
import type { Timeline } from './timeline.ts';
import { isLong, lastedMs, LONG_WAIT_MS, shownOf, type Wait } from './waits.ts';
import type { LogServer } from './servers.ts';
import { logText } from './texts.ts';

const ofServer = (server: LogServer, what: Texts): Texts => logText('ofServer', { server, what });

export function troublesOf(timeline: Timeline): readonly Statement[] {
  const clock = clockOf(timeline);
  const delays = timeline.servers.flatMap((server) =>
    (['slowSync', 'jvmPause'] as const).flatMap((id) => {
      const [longest] = server.events
        .filter(({ kind }) => kind === id)
        .toSorted((a, b) => (b.amount ?? 0) - (a.amount ?? 0) || 0);
      if (longest === undefined) return [];
      const what = logText(id, { ms: longest.amount || 0 });
      const said = ofServer(server, logText('timed', { what, at: clock(longest.at) }));
      return stated('shown', [longest], said, { advice: logText(`${id}.advice`) });
    }),
  );
  const doubles = timeline.servers
    .filter(({ isDouble }) => isDouble)
    .map((server) => {
      const { events } = server;
      const other = timeline.servers.find(({ id, isDouble }) => id === server.id && !isDouble);
      const exits = events.find(({ kind }) => kind === 'cannotBind');
      const said = logText('sameId', { server, other, exits: exits !== undefined });
      return stated(
        'inferred',
        [exits ?? events[0], other?.events.find((event) => event.kind === 'election')],
        said,
        { advice: logText('sameId.advice', server) },
      );
    });
  const outages = new InTime(timeline.outages, ({ from }) => from);
  const hindrances = timeline.waits.flatMap((wait) => hindranceOf(wait, timeline, outages) ?? []);
  // Servers that wait for the same reason get one statement.
  const distinct = new Map<string | undefined, Statement>();
  for (const one of [...looseEndsOf(timeline), ...hindrances])
    if (one.isDoubt !== true || distinct.get(one.advice?.en)?.isDoubt !== false)
      distinct.set(one.advice?.en, { isDoubt: false, ...one });
  return [...delays, ...distinct.values(), ...outsidersOf(timeline), ...doubles];
}

/** Servers that run beside the ensemble, or follow it without being members. */
function outsidersOf({ servers, stints, events }: Timeline): readonly Statement[] {
  const alone = servers.flatMap((server) => {
    const last = server.events.findLast(({ kind }) => kind === 'standalone' || kind === 'election');
    const isBeside = stints.some((stint) => stint.server !== server && stint.server.endAt > (last?.at ?? 0));
    return last?.kind === 'standalone' && isBeside && server.endAt > (stints[0]?.events[0]?.at ?? 0)
      ? stated('inferred', [last], logText('besideEnsemble', { server }), {
          advice: logText('besideEnsemble.advice'),
        })
      : [];
  });
  const [first, ...others] = servers.filter((server) =>
    server.events.some(({ kind }) => kind === 'standalone'),
  );
  const twins = others.filter(({ events: [start] }) => (start?.at ?? 0) < (first?.endAt ?? 0));
  if (stints.length === 0 && first !== undefined && twins.length > 0) {
    const lines = [first, ...twins].map((server) => server.events.find(({ kind }) => kind === 'standalone'));
    return [
      stated('shown', lines, logText('allStandalone', { servers: lines.length }), {
        advice: logText('besideEnsemble.advice'),
      }),
    ];
  }
  const stranger = events.all.findLast(({ kind, peer }) => kind === 'notMember' && isId(peer));
  const isChanged = events.all.some(({ kind, reason }) => kind === 'reconfig' || reason === 'reconfig');
  return stranger === undefined || isChanged
    ? alone
    : [
        ...alone,
        stated('shown', [stranger], logText('notMember', { id: stranger.peer ?? 0 }), {
          advice: logText('notMember.advice'),
          isDoubt: true,
        }),
      ];
}

const peersOf = (events: readonly LogEvent[]): readonly number[] =>
  [...new Set(events.map(({ peer }) => peer).filter(isId))].sort((a, b) => a - b);

/** @returns Why a server had to wait long, or still waits. */
function hindranceOf(wait: Wait, timeline: Timeline, outages: InTime<LogOutage>): Statement | null {
  const { server, stints, to } = wait;
  const events = stints.flatMap((stint) => stint.events);
  const dials = (reason: LogEvent['reason']): readonly LogEvent[] =>
    events.filter((event) => event.kind === 'cannotDial' && event.reason === reason);
  const about = (reason: 'unresolved' | 'noAnswer'): Statement => {
    const needs = peersOf(dials(reason));
    const said = ofServer(server, logText(reason, { ids: needs }));
    return stated('shown', [dials(reason)[0]], said, { advice: logText(`${reason}.advice`), needs });
  };
  if (to !== null && !isLong(wait)) return null;
  if (dials('unresolved').length > 0) return about('unresolved');
  const unreached = stints.findLast((stint) =>
    stint.events.some(
      ({ kind, reason, times }) => kind === 'cannotConnect' && (reason === 'noAnswer' || times > 2),
    ),
  );
  const gaveUp = events.findLast(({ kind }) => kind === 'gaveUp');
  const quorumPort = logText('checkQuorumPort');
  const isUnanswered = unreached?.events.some(({ reason }) => reason === 'noAnswer') === true;
  if (unreached !== undefined && (isUnanswered || to === null)) {
    const said = ofServer(server, logText('unreached', { leader: unreached.leader }));
    return stated('shown', [unreached.events.find(({ kind }) => kind === 'cannotConnect')], said, {
      advice: quorumPort,
      needs: [unreached.leader].filter(isId),
    });
  }
  if (dials('noAnswer').length > 0) return about('noAnswer');
  const quiet = quietHindrance(wait, timeline, events, outages);
  if (quiet !== null)
    return { ...quiet, isDoubt: !isLong(wait) && !ENDS.includes(wait.lost?.end?.kind ?? '') };
  return gaveUp === undefined
    ? null
    : stated('shown', [gaveUp], ofServer(server, logText('neverEstablished')), { advice: quorumPort });
}

/** @returns A server that looked for a leader at the same time, and whose votes did not arrive for long; with the first that did. */
export function unheardIn(
  wait: Wait,
  timeline: Timeline,
): { readonly other: Stint; readonly heard: LogEvent | undefined } | null {
  const { server, stints } = wait;
  const { from = 0, to = 0 } = shownOf(wait) ?? {};
  const votes = stints.flatMap(({ events }) => events).filter(({ kind }) => kind === 'vote');
  for (const other of stintsAround(timeline, from, to).filter(
    ({ role, server: { id } }) =>
      role === 'looking' && id !== server.id && timeline.voters.includes(id ?? -1),
  ))
    for (const piece of piecesOf(other.events)) {
      const sinceAt = Math.max(from, piece.from);
      const heard = votes.find(({ peer, lastAt }) => peer === other.server.id && lastAt >= sinceAt);
      if (Math.min(heard?.at ?? to, piece.to) - sinceAt > LONG_WAIT_MS) return { other, heard };
    }
  return null;
}

/** Waits in which no dial has failed in an unusual way. */
function quietHindrance(
  wait: Wait,
  timeline: Timeline,
  events: readonly LogEvent[],
  outages: InTime<LogOutage>,
): Statement | null {
  const { blocking } = timeline;
  const { server, to, from } = wait;
  // An answer counts in any state of its receiver.
  const votes = timeline.events.between(from, to ?? server.endAt + 1).filter(({ kind }) => kind === 'vote');
  const heard = peersOf(votes.filter(({ id, peer }) => id === server.id && peer !== id));
  const refused = events.filter(
    ({ kind, reason, peer }) =>
      kind === 'cannotDial' && reason !== 'noAnswer' && (to !== null || !heard.includes(peer ?? -1)),
  );
  const down = peersOf(refused);
  const isOutage = outages
    .before(to ?? Number.POSITIVE_INFINITY, 2)
    .some((outage) => outage.cause !== 'firstElection' && (outage.to ?? from) >= from);
  if (down.length >= (to === null && heard.length === 0 ? 1 : blocking) && (to === null || isOutage)) {
    const said = ofServer(
      server,
      logText(refused[0]?.reason === 'refused' ? 'down' : 'cannotDial', { ids: down }),
    );
    return stated(refused[0]?.reason === 'refused' ? 'shown' : 'inferred', [refused[0]], said, {
      advice: logText('down.advice'),
      needs: down,
    });
  }
  const dialled = events.filter(
    ({ kind, peer, times }) => kind === 'smallerId' && times > 1 && !heard.includes(peer ?? -1),
  );
  if (dialled.length > 0) {
    const needs = peersOf(dialled);
    const said = ofServer(server, logText('noDialBack', { ids: needs }));
    return stated('inferred', [dialled[0]], said, { advice: logText('noDialBack.advice'), needs });
  }
  const silence =
    events.findLast(({ kind, times }) => kind === 'voteTimeout' && times > 1) ??
    events.findLast(({ kind }) => kind === 'voteTimeout' && to === null);
  const shown = endsOf(shownOf(wait) ?? { lines: [], to: 0 });
  // Between servers that have lost each other, missing votes say nothing about the election port.
  const hasTimedOut = timeline.events
    .between(from - JOINING_MAX_MS, from + 1)
    .some(({ kind, reason }) => kind === 'lostQuorum' || (kind === 'lostLeader' && reason === 'silence'));
  const other = hasTimedOut ? undefined : unheardIn(wait, timeline)?.other;
  if (other !== undefined) {
    const said = ofServer(server, logText('noVote', other.server));
    return stated('inferred', [...shown, other.events[0]], said, { advice: logText('noVote.advice') });
  }
  if (silence === undefined || (to === null ? heard.length >= blocking : !hasTimedOut)) return null;
  const said = ofServer(server, logText('fewVotes', { ms: lastedMs(wait) }));
  return stated('inferred', [silence, ...shown], said, { advice: logText('fewVotes.advice') });
}

/** What two known bugs leave in a log. They cost a server one try to join, or the ensemble an epoch. */
function symptomsOf({ servers }: Timeline) {
  const events = servers.flatMap((server) => server.events);
  // During an upgrade the logs name several.
  const releases = events.flatMap(({ kind, word }) => (kind === 'release' && word ? word : []));
  const known = [
    ['ZOOKEEPER-4394', events.find(({ reason }) => reason === 'bug4394')],
    ['ZOOKEEPER-4685', events.find(({ kind }) => kind === 'wrongAck')],
  ] as const;
  return known.flatMap(([name, event]) => {
    const affected = releases.findLast((release) => hasBug(name, release) === true);
    const spared = affected === undefined ? releases.at(-1) : undefined;
    return event === undefined ? [] : [{ name, event, affected, spared }];
  });
}

export const knownBugsOf = (timeline: Timeline): readonly Statement[] =>
  symptomsOf(timeline).flatMap(({ name, event, affected, spared }) => {
    if (spared !== undefined) return [];
    const fixed = releasesFixing([name]);
    const next = affected === undefined ? null : nextFixing([name], affected);
    return stated('inferred', [event], logText('knownBug', { name, fixed }), {
      advice: logText('knownBug.advice', { name, fixed: next === null ? fixed : [next] }),
    });
  });

/** The same symptoms in a release that does not have their bug. */
export const unexplainedOf = (timeline: Timeline): readonly Statement[] =>
  symptomsOf(timeline).flatMap(({ name, event, spared }) =>
    spared === undefined ? [] : stated('inferred', [event], logText('noKnownBug', { name, release: spared })),
  );
