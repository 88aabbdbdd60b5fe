/** Each sentence that a caption may have, and when the rows of its step support it. */
import { tell } from '../../api/index.ts';
import type { Replay } from '../../viz/trace/replay.ts';
import { known, type KnownRow, rowAt } from '../../viz/trace/rows.ts';
import type { RowOf, Seen } from './traceFacts.ts';

const idsIn = (text = ''): number[] => [...text.matchAll(/#(\d+)/g)].map(([, id]) => Number(id));

/** Whether a list such as `#1 and #2`, or `7 servers`, names exactly these. */
function names(list: string | undefined, ids: readonly number[]): boolean {
  const distinct = [...new Set(ids)].toSorted((a, b) => a - b);
  return (
    distinct.length > 0 && (list === `${distinct.length} servers` || idsIn(list).join() === distinct.join())
  );
}

const nodes = (rows: readonly KnownRow[]): number[] => rows.map(({ node }) => node);

/** Whether `"red"` or `3 requests` is what these transactions write. A label may be cut short. */
function writes(what: string, zxids: readonly number[], { replay }: Seen): boolean {
  if (!what.startsWith('"')) return Number.parseInt(what, 10) <= zxids.length;
  return zxids.some((zxid) => {
    const labels = [];
    for (let one = replay.summary.proposals.get(zxid) ?? null; one !== null; one = one.earlier)
      labels.push(one.label);
    return labels.length === 0 || labels.includes('') || labels.includes(what.slice(1, -1));
  });
}

const sends = (seen: Seen, from: string | undefined, ...types: readonly string[]) =>
  [
    ...seen.all('send'),
    ...seen.sentSoon.filter(
      ({ i, t }) => i > (seen.rows.at(-1)?.i ?? 0) && t <= (seen.rows.at(-1)?.t ?? 0) + 100,
    ),
  ].filter(({ node, data }) => node === Number(from) && types.includes(data.type));

const LIST = String.raw`((?:#\d+(?:, | and )?)+|\d+ servers)`;
const SHARE = String.raw`(weight \d+|\d+) of (\d+)(?:, in groups)?`;
const WHAT = String.raw`(".*"|\d+ (?:requests|changes))`;
const OWN = String.raw`(\. (?:It|Each) votes for itself|\. (?:It has|They have) no vote, and asks? who leads)`;

const votesAsSaid = (said: string | undefined, servers: readonly number[], seen: Seen): boolean =>
  said === undefined ||
  servers.every((id) =>
    seen
      .all('roundStarted')
      .some(
        ({ node, data }) => node === id && data.vote?.leader === (said.includes('itself') ? id : undefined),
      ),
  );

type Vote = NonNullable<RowOf<'voteChanged'>['data']['after']>;
const reasons: Record<string, (after: Vote, before: Vote) => boolean> = {
  'larger epoch': (a, b) => a.peerEpoch > b.peerEpoch,
  'a later leader’s data': (a, b) => a.peerEpoch > b.peerEpoch,
  'same epoch, larger zxid': (a, b) => a.peerEpoch === b.peerEpoch && a.zxid > b.zxid,
  'newer data': (a, b) => a.zxid > b.zxid && a.zxid % 2 ** 32 > 0,
  'same zxid, larger id': (a, b) => a.peerEpoch === b.peerEpoch && a.zxid === b.zxid && a.leader > b.leader,
  'same data, larger id': (a, b) => a.peerEpoch === b.peerEpoch && a.zxid === b.zxid && a.leader > b.leader,
  'larger id, whatever the data': (a, b) => a.leader > b.leader,
};

/** Each sentence of the page, the types of message that it may draw, and whether it is true. */
export const rules: readonly (readonly [
  string,
  readonly string[],
  (said: readonly (string | undefined)[], seen: Seen) => boolean,
])[] = [
  [
    `${LIST} starts?( again)?${OWN}`,
    [],
    ([list, again, own], seen) => {
      const rows = seen.all('roundStarted');
      return (
        names(list, nodes(rows)) &&
        votesAsSaid(own, nodes(rows), seen) &&
        rows.every((row) => (seen.factsAt(row).starts.get(row.node) ?? 0) > 1 === (again !== undefined))
      );
    },
  ],
  [
    `${LIST} looks? for a leader${OWN}`,
    [],
    ([list, own], seen) =>
      names(list, nodes(seen.all('roundStarted'))) && votesAsSaid(own, nodes(seen.all('roundStarted')), seen),
  ],
  [
    String.raw`${LIST} (?:gives? up on #(\d+): (?:it has|they have) read nothing for [\d.a-z ]+?|loses? the connection to #(\d+))${OWN}?`,
    [],
    ([list, silent, closed, own], seen) => {
      const rows = seen.all('leaderLost');
      const fitting = silent === undefined ? ['closed', 'reset'] : ['timeout'];
      return (
        names(list, nodes(rows)) &&
        votesAsSaid(own, nodes(rows), seen) &&
        rows.every(({ data }) => data.leader === Number(silent ?? closed) && fitting.includes(data.reason))
      );
    },
  ],
  [
    String.raw`#(\d+) steps down: it counts too few answers`,
    [],
    ([id], seen) =>
      seen
        .all('steppedDown')
        .some(({ node, data }) => node === Number(id) && data.reason === 'notSufficientFollowers'),
  ],
  [
    String.raw`A vote of round (\d+) reaches ${LIST}\. \w+ moves? to that round, and counts? the votes anew`,
    ['notification'],
    ([round, list], seen) =>
      names(list, nodes(seen.all('roundAdopted').filter(({ data }) => data.round === Number(round)))),
  ],
  [
    String.raw`A vote of round (\d+) reaches ${LIST}\. \w+ \w+ in round (\d+), and ignores? the old vote`,
    ['notification'],
    ([old, list, own], seen) => {
      const rows = seen
        .all('notificationIgnored')
        .filter(({ node, data }) => data.reason === 'lowerRound' && data.from !== node);
      return (
        Number(old) < Number(own) &&
        names(list, nodes(rows)) &&
        rows.every((row) => seen.factsAt(row).rounds.get(row.node) === Number(own))
      );
    },
  ],
  [
    String.raw`#(\d+) proposes epoch (\d+)(?:, and asks its followers to promise it)?`,
    ['leaderInfo'],
    ([id, epoch], seen) =>
      seen.all('epochProposed').some(({ node, data }) => node === Number(id) && data.epoch === Number(epoch)),
  ],
  [
    String.raw`${LIST} promises? epoch (\d+) to #(\d+)\. That is a promise to follow no leader of an earlier epoch`,
    ['ackEpoch'],
    ([list, epoch, id], seen) =>
      names(
        list,
        nodes(
          seen
            .all('ackEpochSent')
            .filter(
              ({ data }) =>
                data.leader === Number(id) && data.epoch === Number(epoch) && data.currentEpoch !== null,
            ),
        ),
      ),
  ],
  [
    String.raw`#(\d+) takes epoch (\d+): it counts the promises? of ${LIST} as a quorum`,
    ['ackEpoch'],
    ([id, epoch, list], seen) =>
      seen
        .all('epochEstablished')
        .some(
          ({ node, data }) => node === Number(id) && data.epoch === Number(epoch) && names(list, data.voters),
        ),
  ],
  [
    String.raw`A vote for #(\d+) reaches ${LIST}\. \w+ adopts? it: ([^.]+)(?:\. That makes ${SHARE}(: no quorum)?)?`,
    ['notification'],
    ([id, list, why = '', count, total, tooFew], seen) => {
      // The first election of a story about something else is not told vote by vote.
      const rows = seen
        .all('voteChanged')
        .filter(({ i, data }) => data.decidedBy !== 'round' && isKey(seen.replay, i));
      const { votes, rounds } = seen.factsAt(rows.at(-1));
      const voters = [...votes].flatMap(([voter, vote]) =>
        vote === Number(id) && rounds.get(voter) === rows.at(-1)?.data.round ? [voter] : [],
      );
      return (
        names(list, nodes(rows)) &&
        rows.every(({ i, data: { after } }) => {
          const compared = known(rowAt(seen.replay.store, i - 1));
          const mine = compared.kind === 'voteCompared' ? compared.data.mine : null;
          return after?.leader === Number(id) && mine !== null && reasons[why]?.(after, mine);
        }) &&
        seen.isShare(voters, count, total, tooFew === undefined ? 'a' : 'no')
      );
    },
  ],
  [
    String.raw`${LIST} names? #(\d+) as leader\. So ${LIST} (follow|observe)s? #\2 at once`,
    ['notification'],
    ([reporters, id, list, how = ''], seen) => {
      const rows = seen.all('stateChanged').filter(({ data }) => data.reason === 'joinedLeader');
      return (
        names(list, nodes(rows)) &&
        rows.every(
          ({ data }) =>
            data.leader === Number(id) &&
            names(reporters, data.voters) &&
            data.to.startsWith(how.slice(0, 6).toUpperCase()),
        )
      );
    },
  ],
  [
    String.raw`#(\d+) now leads(?: epoch (\d+))?: it counts ${LIST} as having its data`,
    [],
    ([id, epoch, list], seen) =>
      seen
        .all('leaderEstablished')
        .some(
          ({ node, data }) =>
            node === Number(id) && data.epoch === Number(epoch ?? data.epoch) && names(list, data.voters),
        ),
  ],
  [
    String.raw`#(\d+) (?:sends|tells) ${LIST} [^(]+ \((DIFF|TRUNC|SNAP)\)`,
    ['diff', 'trunc', 'snap'],
    ([id, list, mode], seen) => {
      const learners = seen
        .all('syncDecided')
        .flatMap(({ node, data }) => (node === Number(id) && data.mode === mode ? [data.learner] : []));
      // One that lacks nothing is left out.
      return (
        idsIn(list).every((one) => learners.includes(one)) &&
        learners.length >= (Number.parseInt(list ?? '', 10) || 1)
      );
    },
  ],
  [
    String.raw`#(\d+) removes (".*"|\d+ entries) from its log(, including committed data)?(?:; the same for .*)?`,
    [],
    ([id, what = ''], seen) =>
      seen
        .all('truncated')
        .some(
          ({ node, data }) =>
            node === Number(id) &&
            (what.startsWith('"') ? 1 : Number.parseInt(what, 10)) === data.removed.length &&
            writes(what, data.removed, seen),
        ),
  ],
  [
    String.raw`#(\d+) replaces its data with that of #\d+, and loses (\d+) entr\w+ of its own(?:; the same for ${LIST})?`,
    [],
    ([id, count, others], seen) =>
      [Number(id), ...idsIn(others)].every((one) =>
        seen
          .all('databaseReplaced')
          .some(({ node, data }) => node === one && data.before - data.common === Number(count)),
      ),
  ],
  [
    `${LIST} begins? to serve clients`,
    [],
    ([list], seen) => names(list, nodes(seen.all('learnerReady').filter(({ i }) => isKey(seen.replay, i)))),
  ],
  [
    String.raw`[^#]+ asks #(\d+) to (.*?)(?:\. And at least (\d+) more requests?)?`,
    ['clientRequest', 'ask'],
    ([id, what = '', more = '0'], seen) => {
      const asked = seen
        .all('send')
        .filter(({ peer, data }) => peer === Number(id) && ['clientRequest', 'ask'].includes(data.type));
      const [, value = ''] = /^save "(?:[^=]*=)?([^…"]*)/.exec(what) ?? [];
      return asked.length > Number(more) && asked.some(({ data }) => JSON.stringify(data).includes(value));
    },
  ],
  [
    String.raw`#(\d+) passes ${WHAT} to its leader, #(\d+)(\. The link to #\3 is cut)?`,
    ['request'],
    ([id, , to, cut], seen) =>
      sends(seen, id, 'request').some(
        (row) => row.peer === Number(to) && seen.factsAt(row).cuts.has(`${id}>${to}`) === (cut !== undefined),
      ),
  ],
  [
    String.raw`#(\d+) (?:accepts ${WHAT} for its log|proposes ${WHAT}( to its followers)?)(?:\. With the leader, only ${SHARE} can get it now: no quorum)?`,
    ['proposal'],
    ([id, alone, what = '', list, count, total], seen) => {
      const rows = seen.all('proposed').filter(({ node }) => node === Number(id));
      const zxids = rows.map(({ data }) => data.record.zxid);
      const sent = seen.sentSoon.filter(
        ({ node, data }) =>
          node === Number(id) && data.type === 'proposal' && zxids.includes(data.record.zxid),
      );
      const { cuts, running } = seen.factsAt(rows.at(-1));
      const reached = [
        Number(id),
        ...sent.map(({ peer }) => peer).filter((to) => running.has(to) && !cuts.has(`${id}>${to}`)),
      ];
      return (
        writes(
          alone ?? what,
          rows.map(({ data }) => data.record.zxid),
          seen,
        ) &&
        (list === undefined || sent.length > 0) &&
        seen.isShare(reached, count, total, 'no')
      );
    },
  ],
  [
    String.raw`(?:The ACKs? of ${LIST} reach(?:es)? #\d+\. )?#(\d+) commits ${WHAT}: acknowledged by ${LIST}(?: \(${SHARE}\))?`,
    ['ack'],
    ([senders, id, what = '', list, count, total], seen) => {
      const rows = seen
        .all('committed')
        .filter(({ node, data }) => node === Number(id) && names(list, data.voters));
      const voters = rows[0]?.data.voters ?? [];
      return (
        writes(
          what,
          rows.map(({ data }) => data.zxid),
          seen,
        ) &&
        idsIn(senders).every((one) => voters.includes(one)) &&
        // A count leaves out none of those that are named.
        (count === undefined || seen.text.includes('weight') || Number(count) === voters.length) &&
        seen.isShare(voters, count, total)
      );
    },
  ],
  [
    String.raw`#(\d+) reports the commit of ${WHAT} to ${LIST} \(COMMIT\)`,
    ['commit', 'inform'],
    ([id, , list], seen) =>
      names(
        list,
        sends(seen, id, 'commit', 'inform').map(({ peer }) => peer),
      ),
  ],
  [
    String.raw`The network is cut((?:\. [^.]+)+)`,
    [],
    ([text = ''], seen) => {
      const { cuts, running } = seen.factsAt(seen.all('linkCut').at(-1) ?? seen.rows.at(-1));
      const sides = text
        .split('. ')
        .slice(1)
        .map((side) => new RegExp(`^${LIST}: ${SHARE}(?: voters running)?, (a|no) quorum$`).exec(side) ?? []);
      return sides.every(([, list, count, total, verdict]) => {
        const others = sides.flatMap(([, other]) => (other === list ? [] : idsIn(other)));
        return (
          list !== undefined &&
          idsIn(list).every((a) => others.every((b) => cuts.has(`${a}>${b}`) || cuts.has(`${b}>${a}`))) &&
          (list.endsWith('servers') ||
            seen.isShare(
              idsIn(list).filter((id) => running.has(id)),
              count,
              total,
              verdict,
            ))
        );
      });
    },
  ],
  // Any other sentence is one of the terminal about a row of this step, or a part of it.
  [
    String.raw`(.*?)(?:; the same for ${LIST})?(?:\. Still running: ${SHARE}, (a|no) quorum)?(?:\. ${LIST} still lead: .*)?${OWN}?`,
    ['clientReply', 'answer', 'watchEvent'],
    ([text = '', others, count, total, verdict, , own], seen) => {
      const words = text.replaceAll('#', '').match(/[^\s,;:()]+/g) ?? [];
      const told = seen.rows.flatMap(({ i }) => {
        const line = seen.replay.store.linesAt(i).detail;
        return line?.row === i ? [{ line, words: tell(line, 'en').match(/[^\s,;:()]+/g) ?? [] }] : [];
      });
      const first = told.find((one) => isPartOf(words, one.words));
      const alike = told
        .filter(({ line }) => line.id === first?.line.id)
        .map(({ words: all }) => all.join(' '));
      const stop = seen.rows.findLast(({ kind }) => kind === 'kill' || kind === 'powerOff');
      return (
        first !== undefined &&
        idsIn(others).every((id) => alike.some((one) => new RegExp(`\\b${id}\\b`).test(one))) &&
        votesAsSaid(own, [first.line.node, ...idsIn(others)], seen) &&
        seen.isShare([...seen.factsAt(stop).running], count, total, verdict)
      );
    },
  ],
];

export const patterns = rules.map(([source]) => new RegExp(`^${source}$`));

export const isKey = ({ store }: Replay, i: number): boolean => store.linesAt(i).key?.row === i;

/** Whether the words begin alike, and the others follow in the same order. */
function isPartOf(some: readonly string[], all: readonly string[]): boolean {
  let next = 0;
  for (const word of all) if (word.replace(/\.$/, '') === some[next]?.replace(/\.$/, '')) next++;
  return next === some.length && some.length > 1 && some[0] === all[0];
}
