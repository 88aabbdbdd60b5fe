/** The captions of a request and of the hops of a write. */
import type { Line } from '../../../scenarios/run/narration/line.ts';
import { shortened, withoutZeros, writing } from '../../../scenarios/run/logEntry.ts';
import { textOf } from '../../../model/znodes/wire/utf8.ts';
import type { Operation } from '../../trace/clientView.ts';
import type { Happening } from '../../trace/happening.ts';
import type { Motion } from '../../trace/motions.ts';
import { ascending, type Caption, type Context, named } from './caption.ts';
import { WORDS_MAX, wordsIn } from './fitted.ts';

export const LABEL_MAX = 14;

/** The parts of a motion have the same messages, so those of the first stand for all. */
export function writeCaption(parts: Motion['parts'], context: Context): Caption {
  const { words, entryName } = context;
  const [first] = parts;
  const { kind, node: server, sent, zxid, operation, row, shares = [], line } = first;
  const label = zxid === undefined ? labelOf(operation) : entryName(zxid, row);
  const what = parts.length > 1 ? words.several(parts.length, zxid !== undefined) : words.quoted(label);
  const servers = ascending(sent.map(({ from, to }) => (kind === 'commit' ? from : to)));
  const hop = { server, servers, what };
  const caption = (
    action: readonly string[],
    outcome: readonly string[],
    title: string | null = null,
  ): Caption => ({
    action,
    outcome,
    messages: named(first, parts.length > 1 ? what : label, title),
  });
  switch (kind) {
    case 'request':
      return {
        action: [requestText(first, context), ...(parts.length > 1 ? [words.more(parts.length - 1)] : [])],
        outcome: [],
        messages: named(first, label, verbOf(operation)),
      };
    case 'forward':
      return caption([words.forwards(hop)], first.isBlocked === true ? [words.cannotReach(hop)] : []);
    case 'proposal':
      return caption(
        [line?.id === 'line.numbered' ? words.accepts(hop) : words.proposes(hop)],
        shares.filter(({ hasQuorum }) => !hasQuorum).map(words.reachesTooFew),
      );
    case 'commit': {
      const commits = shares.map((share) =>
        words.commits({ ...share, servers: ascending(share.servers), server, what }),
      );
      const isLong = wordsIn([words.acknowledge(hop), ...commits].join(' ')) > WORDS_MAX;
      return servers.length === 0 || isLong
        ? caption(commits, [], 'ACK')
        : caption([words.acknowledge(hop)], commits, 'ACK');
    }
    default:
      return caption([words.announces(hop)], [], 'COMMIT');
  }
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
      : operation?.type === 'set'
        ? words.operations.set(words.quoted(labelOf(operation)))
        : words.operations[operation?.type === 'get' ? 'get' : 'sync'](labelOf(operation));
  return words.asks({ client: clientName(node), server: sent[0]?.to ?? 0, what });
}

/** @returns What a read has found, an error, or `OK`. */
export function resultOf({ line }: Happening): string {
  if (line?.id === 'line.clientRefused') return line.params.error;
  if (line?.id === 'line.clientAnswered')
    return line.params.operation.type === 'get' ? shortened(line.params.value ?? 'NONODE', LABEL_MAX) : 'OK';
  if (line?.id !== 'told.requestAnswered') return 'OK';
  const { error, body } = line.params.reply;
  return body?.type === 'data' && (body.data ?? '') !== ''
    ? shortened(textOf(body.data ?? ''), LABEL_MAX)
    : error;
}
