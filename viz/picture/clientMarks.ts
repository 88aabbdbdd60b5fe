/** A client: a laptop with its name, the outcome of its last request, and its connection. */
import type { Reply } from '../../model/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import { shortened } from '../../scenarios/run/logEntry.ts';
import type { ClientService } from '../trace/service.ts';
import type { PictureWords } from '../words/picture.ts';
import { clientStanding, type ClientView } from '../trace/clientView.ts';
import { clientSign, clientText } from '../trace/clientText.ts';
import { xy } from './lane.ts';
import { type ClientOutcome, outcomeOf } from '../trace/outcome.ts';
import { isCut, type NetworkState } from '../trace/networkState.ts';
import { directionFrom, type Point, type Seats, seatIn, towards, widthOf } from './ring.ts';
import type { Layers } from '../state/lab.ts';
import { bracketsPath } from './shapes.ts';

export interface ClientMark extends Point {
  readonly key: string;
  readonly id: ProcessId;
  /** Below it; without room, its number or its first letter. */
  readonly name: string;
  /** `believed`: the lock is gone with its session, and it has not heard of that. */
  readonly padlock: 'held' | 'believed' | null;
  /** What its last answer says; empty: nothing. */
  readonly result: string;
  readonly radius: number;
  readonly outcome: ClientOutcome;
  readonly isFocused: boolean;
  readonly isSelected: boolean;
  readonly brackets: string;
  /** Its connection: a line to the server that it dials or is connected to. */
  readonly link: { readonly path: string; readonly state: 'dialled' | 'open' | 'cut' } | null;
}

/** @returns What a read has found, why a request was refused, or that the session has expired. */
export function resultOf(client: ClientView, words: PictureWords): string {
  if (outcomeOf(client) === 'expired') return words.sessionExpired;
  const { last } = client;
  if (last === null) return '';
  const { outcome, operation } = last;
  return outcome.kind === 'answered' && operation?.type === 'get'
    ? JSON.stringify(outcome.value ?? '')
    : outcome.kind === 'replied'
      ? replyText(outcome.reply)
      : '';
}

function replyText({ error, body }: Reply): string {
  if (error !== 'OK') return error;
  return body?.type === 'data' && (body.data ?? '') !== '' ? JSON.stringify(body.data) : '';
}

interface Context {
  readonly focused: ProcessId | null;
  readonly selected: ProcessId | null;
  readonly layers: Layers;
  readonly words: PictureWords;
  /** The room for one client. */
  readonly width: number;
  readonly right: number;
}

const LETTER = 11;
/** The client itself, its padlock, and the same of the next one. */
const AROUND = 90;

const fitted = (text: string, room: number): string =>
  room < 4 * LETTER ? '' : shortened(text, Math.floor(room / LETTER));

export function clientMarks(
  all: readonly ClientService[],
  network: NetworkState,
  seats: Seats,
  { focused, selected, layers, words, width, right }: Context,
): readonly ClientMark[] {
  return all.map(({ client, holds, believes }) => {
    const outcome = outcomeOf(client);
    const padlock = holds.length > 0 ? 'held' : believes.length > 0 ? 'believed' : null;
    const { x, y, radius } = seatIn(seats, client.id);
    const name = clientText(client.label, words.client);
    return {
      key: `c${client.id}`,
      id: client.id,
      name:
        widthOf(name) <= width
          ? name
          : (typeof client.label === 'string' && fitted(name, width)) || clientSign(client.label),
      padlock: layers.has('locks') ? padlock : null,
      result: fitted(resultOf(client, words), Math.min(width - AROUND, right - x - AROUND / 2)),
      x,
      y,
      radius,
      outcome,
      isFocused: focused === client.id,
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
