/** A client: a square with its number, the outcome of its last request, and its connection. */
import type { Reply } from '../../model/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { ClusterState } from '../trace/clusterState.ts';
import { clientStanding, type ClientView } from '../trace/clientView.ts';
import { clientSign } from '../app/words/clientText.ts';
import type { Focus } from './focus.ts';
import { xy } from './lane.ts';
import { type Outcome, outcomeOf } from './outcome.ts';
import { isCut, type NetworkState } from '../trace/networkState.ts';
import { directionFrom, type Point, type Seats, seatIn, towards } from './ring.ts';
import { bracketsPath } from './shapes.ts';

export interface ClientMark extends Point {
  readonly key: string;
  readonly id: ProcessId;
  /** Null: it has only a number. */
  readonly name: string | null;
  /** In its square: its number, or the first letter of its name. */
  readonly sign: string;
  /** What its last answer says; empty: nothing. */
  readonly result: string;
  readonly radius: number;
  readonly outcome: Outcome;
  readonly isFocused: boolean;
  readonly isSelected: boolean;
  readonly brackets: string;
  /** Its connection: a line to the server that it dials or is connected to. */
  readonly link: { readonly path: string; readonly state: 'dialled' | 'open' | 'cut' } | null;
}

/** More does not fit between two clients. */
const RESULT_MAX = 12;

/** @returns What a read has found, or why a request was refused: the same in every language. */
function resultOf({ last, waiting }: ClientView): string {
  if (last === null || waiting.length > 0) return '';
  const { outcome, operation } = last;
  const found =
    outcome.kind === 'answered' && operation?.type === 'get'
      ? JSON.stringify(outcome.value ?? '')
      : outcome.kind === 'replied'
        ? replyText(outcome.reply)
        : '';
  const signs = Array.from(found);
  return signs.length > RESULT_MAX ? `${signs.slice(0, RESULT_MAX - 1).join('')}…` : found;
}

function replyText({ error, body }: Reply): string {
  if (error !== 'OK') return error;
  return body?.type === 'data' ? JSON.stringify(body.data ?? '') : '';
}

export function clientMarks(
  { clients, network }: ClusterState,
  seats: Seats,
  { focus, selected }: { readonly focus: Focus | null; readonly selected: ProcessId | null },
): readonly ClientMark[] {
  return clients.map((client) => {
    const { x, y, radius } = seatIn(seats, client.id);
    return {
      key: `c${client.id}`,
      id: client.id,
      name: typeof client.label === 'string' ? client.label : null,
      sign: clientSign(client.label),
      result: resultOf(client),
      x,
      y,
      radius,
      outcome: outcomeOf(client),
      isFocused: focus?.server === client.id,
      isSelected: selected === client.id,
      brackets: bracketsPath(radius + 9),
      link: linkOf(client, network, seats),
    };
  });
}

function linkOf(view: ClientView, network: NetworkState, seats: Seats): ClientMark['link'] {
  const { id, link } = view;
  if (link === null || !seats.has(link.server)) return null;
  const [client, server] = [seatIn(seats, id), seatIn(seats, link.server)];
  const angle = directionFrom(client, server);
  const start = towards(client, angle, client.radius);
  const end = towards(server, angle + Math.PI, server.radius);
  const cut = isCut(network, id, link.server) || isCut(network, link.server, id);
  const isDialled = clientStanding(view) === 'connecting';
  return { path: `M${xy(start)}L${xy(end)}`, state: cut ? 'cut' : isDialled ? 'dialled' : 'open' };
}
