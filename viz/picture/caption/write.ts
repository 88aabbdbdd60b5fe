/** The caption of a request and of the hops of a write. */
import { zxidAsPair } from '../../../model/zxid.ts';
import type { Line } from '../../../api/index.ts';
import { shortened, withoutZeros, writing } from '../../../scenarios/run/logEntry.ts';
import { textOf } from '../../../model/znodes/wire/utf8.ts';
import { colourOf } from '../../look/palette.ts';
import type { Operation } from '../../trace/clientView.ts';
import { isHeld, proposalAt, standingAt } from '../../trace/entries.ts';
import { type Happening, ofKind } from '../../trace/happening.ts';
import { holds } from '../../trace/zxidRanges.ts';
import { ascending, type Caption, type Context, groupedBy, type NamedMessage, shareOf } from './caption.ts';
import { isCut } from '../../trace/networkState.ts';

const SENTENCES_MAX = 2;
const LABEL_MAX = 14;

/** Of the hops in one motion, only the most telling one is drawn. */
export function writeCaption(parts: readonly Happening[], context: Context): Caption {
  const { words, tell } = context;
  const requests = ofKind(parts, 'request');
  const asked = requests.slice(0, SENTENCES_MAX).map((one) => requestText(one, context));
  const replies = ofKind(parts, 'reply');
  const said = (all: readonly Happening[]): readonly string[] => [
    ...all.slice(0, SENTENCES_MAX).flatMap(({ line }) => (line === null ? [] : [tell(line)])),
    ...(all.length > SENTENCES_MAX ? [words.more(all.length - SENTENCES_MAX)] : []),
  ];
  const hop = hopCaption(parts, context);
  if (hop !== null)
    return {
      ...hop,
      action: [...(requests.length > SENTENCES_MAX ? [] : asked), ...hop.action],
      outcome: [
        ...hop.outcome,
        ...said(replies.filter((one) => hop.outcome.length === 0 || resultOf(one) !== 'OK')),
      ],
    };
  if (requests.length === 0) {
    const messages = replies.slice(0, SENTENCES_MAX).flatMap((one) => named([one], resultOf(one)));
    const action = messages.map(({ from, to, text }) =>
      words.answers({ server: from, client: context.clientName(to), what: text.join() }),
    );
    return { action: action.length > 0 ? action : said(replies), outcome: [], messages };
  }
  const more = requests.length - asked.length;
  return {
    action: [...asked, ...(more > 0 ? [words.more(more)] : [])],
    outcome: said(replies),
    messages: requests
      .slice(0, SENTENCES_MAX)
      .flatMap((one) => named([one], labelOf(one.operation), verbOf(one.operation))),
  };
}

function hopCaption(parts: readonly Happening[], context: Context): Caption | null {
  const { words } = context;
  const kind = (['proposal', 'forward', 'commit', 'announcement'] as const).find(
    (one) => ofKind(parts, one).length > 0,
  );
  if (kind === undefined) return null;
  const all = ofKind(parts, kind);
  const own = all.filter(({ node }) => node === all[0]?.node);
  const zxids = own.flatMap(({ zxid }) => zxid ?? []);
  const labels = own.map(({ zxid, operation }) =>
    zxid === undefined ? labelOf(operation) : entryName(zxid, context),
  );
  const what = labels.length > 2 ? words.writes(labels.length) : labels.join(', ');
  const title = { proposal: null, forward: null, commit: 'ACK', announcement: 'COMMIT' }[kind];
  const lanes = groupedBy(named(own, what, title), ({ from, to }) => `${from}>${to}`);
  const messages = lanes.flatMap(([, same]) => same.slice(0, 1));
  const servers = ascending(messages.map(({ from, to }) => (kind === 'commit' ? from : to)));
  const hop = { server: own[0]?.node ?? 0, servers, what: labels.length === 1 ? quoted(what) : what };
  const { proposes, forwards, acknowledge, announces } = words;
  const say = { proposal: proposes, forward: forwards, commit: acknowledge, announcement: announces }[kind];
  const last = zxids.at(-1);
  const isBlocked = messages.some(({ from, to }) => isCut(context.state.network, from, to));
  return {
    action: kind === 'commit' && servers.length === 0 ? [] : [say(hop)],
    outcome: last !== undefined ? fateOf(last, messages, context) : isBlocked ? [words.cannotReach(hop)] : [],
    messages,
  };
}

/** Several words would run into the sentence. */
const quoted = (label: string): string => (label.includes(' ') ? `"${label}"` : label);

export const named = (
  parts: readonly Happening[],
  what: string,
  title: string | null = null,
): readonly NamedMessage[] =>
  parts.flatMap(({ sent }) =>
    sent.map((one) => ({
      ...one,
      look: colourOf(what) ?? 'plain',
      text: title === null ? [what] : [title, what],
    })),
  );

function entryName(zxid: number, { replay, i, words }: Context): string {
  const proposal = proposalAt({ proposals: replay.summary.proposals, i }, zxid);
  return proposal === null ? zxidAsPair(zxid) : proposal.label || words.purposes[proposal.purpose];
}

/** Nothing can be said while its messages are still on their way. */
function fateOf(zxid: number, messages: readonly NamedMessage[], context: Context): readonly string[] {
  const { state, words, replay } = context;
  const standings = state.servers.map((server) => standingAt(server, state, zxid));
  const holders = state.servers.filter((_, place) => isHeld(standings[place] ?? null)).map(({ id }) => id);
  const values = { what: quoted(entryName(zxid, context)), ...shareOf(holders, context) };
  if (holds(state.committed, zxid) || (replay.summary.cast.isStandalone && standings.includes('committed')))
    return [words.committed(values)];
  if (values.hasQuorum) return [words.notCounted(values)];
  const { network } = state;
  const isOnItsWay = ({ send, from, to }: NamedMessage): boolean =>
    !isCut(network, from, to) && network.inFlight.some((one) => one.send === send);
  return messages.some(isOnItsWay) ? [] : [words.notConfirmed(values)];
}

/** @returns The value that it writes, or the znode that it is about. */
function labelOf(operation: Operation | undefined): string {
  if (operation?.type === 'set') return writing(operation.path, operation.value).label;
  const request = operation?.type === 'service' ? operation.request : operation;
  if (request === undefined) return '';
  return request.type !== 'sync' && 'path' in request
    ? shortened(withoutZeros(request.path), LABEL_MAX)
    : request.type;
}

/** As in zkCli. A value needs none. */
const verbOf = (operation: Operation | undefined): string | null =>
  operation?.type === 'service' && 'path' in operation.request && operation.request.type !== 'sync'
    ? operation.request.type.replace(/^getChildren2?$/, 'ls').replace(/Data$|2$|Container$|TTL$/, '')
    : null;

function requestText({ node, sent, operation }: Happening, { words, tell, clientName }: Context): string {
  const what =
    operation?.type === 'service'
      ? tell({ id: 'client.request', params: operation } as unknown as Line)
      : words.operations[operation?.type === 'set' || operation?.type === 'get' ? operation.type : 'sync'](
          labelOf(operation),
        );
  return words.asks({ client: clientName(node), server: sent[0]?.to ?? 0, what });
}

/** @returns What a read has found, an error, or `OK`. */
function resultOf({ line }: Happening): string {
  if (line?.id === 'line.clientRefused') return line.params.error;
  if (line?.id === 'line.clientAnswered')
    return line.params.operation.type === 'get' ? shortened(line.params.value ?? 'NONODE', LABEL_MAX) : 'OK';
  if (line?.id !== 'told.requestAnswered') return 'OK';
  const { error, body } = line.params.reply;
  return body?.type === 'data' && (body.data ?? '') !== ''
    ? shortened(textOf(body.data ?? ''), LABEL_MAX)
    : error;
}
