/** All that the explanation of one violation may read, and the statements that it makes. */
import type { LocalText } from '../../../scenarios/text/language.ts';
import { sayInEach } from '../../../scenarios/text/translated.ts';
import type { ProcessId, TraceRow } from '../../../sim/index.ts';
import type { Frame, Past } from '../past.ts';
import type { Statement } from '../step.ts';
import { requestText } from './packets.ts';
import { english } from './words.ts';
import { chinese } from './zh-CN/words.ts';

export type Values = Readonly<Record<string, unknown>>;

export interface Scene {
  /** It has no frames if the run is too long for them. */
  readonly past: Past;
  /** They end with the event of the violation. */
  readonly rows: readonly TraceRow[];
  /** The rows that show the violation, ascending; none if a deadline has passed. */
  readonly breach: readonly TraceRow[];
  readonly values: Values;
  /** The server at which the violation shows. */
  readonly server: ProcessId;
  readonly servers: readonly ProcessId[];
  /** @returns The sentence of the narration for a row, if it has one. */
  readonly lineOf: (row: number) => Required<LocalText> | undefined;
}

/** A fact of the run that says where a value came from. */
export interface Clue extends Statement {
  /** The server that has made the wrong value, if that is not the one at which it shows. */
  readonly blames?: ProcessId;
}

export type Finder = (scene: Scene) => readonly Clue[];

export const say = sayInEach(english, chinese);

export const clue = <Id extends keyof typeof english>(
  id: Id,
  params: Parameters<(typeof english)[Id]>[0],
  ...named: readonly { readonly i: number }[]
): Clue => ({
  text: say(id, ...([params] as Parameters<(typeof english)[Id]>)),
  rows: named.map(({ i }) => i),
  decisions: [],
});

export const numberIn = (values: Values, ...keys: readonly string[]): number | undefined =>
  keys.map((key) => values[key]).find((value) => typeof value === 'number');

export const lastRowOf = ({ rows }: Scene): number => rows.length - 1;

/** @returns What a server holds at the violation. */
export const frameOf = (scene: Scene, server: ProcessId): Frame | undefined =>
  scene.past.servers.includes(server) ? scene.past.after(server, lastRowOf(scene)) : undefined;

/** A check that runs at each reply leaves out what its row says: the server and the request. @param row - The last one of the finding. */
export function withValuesOfRow(values: Values, row: TraceRow | undefined): Values {
  if (row === undefined) return values;
  const { server = row.node, request, operation } = (row.data ?? {}) as Values;
  const asked = request ?? operation;
  return { server, ...(asked ? { request: requestText(asked) } : {}), ...values };
}

/** @param rows - They end with the event that has thrown. @returns Its input, and the server that has got it or whose client has. */
export function placeOfAssertion(rows: readonly TraceRow[], servers: readonly ProcessId[]) {
  const row = rows.find(({ event }) => event === rows.at(-1)?.event);
  const server = [row?.node, row?.peer].find((id) => id !== undefined && servers.includes(id));
  return row === undefined || server === undefined
    ? undefined
    : { row, server, isClient: server !== row.node };
}
