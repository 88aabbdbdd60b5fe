/** A history as its clients sent it: the parts of a multi are one request, and so are the possible names of a sequential `create`. */
import { groupBy } from '../../../sim/data/groupBy.ts';
import { changes, type Operation } from '../operation.ts';
import { PARENT } from '../writeSteps.ts';

export interface Request {
  /** Its first operation. All have the same session, times, outcome and zxid. */
  readonly head: Operation;
  readonly operations: readonly Operation[];
  /** The leader puts it in order, between its request and its reply. Any server may answer the others from older data. */
  readonly isWrite: boolean;
  /** When its session last sent a `sync` that was answered. */
  readonly syncedAt: number;
  /** The children that it is known to lack, if it is a list. */
  readonly missing: readonly string[];
}

/** The errors that depend on the znodes. Any other error shows nothing of them. */
const STATE_ERRORS = new Set(['NONODE', 'NODEEXISTS', 'NOTEMPTY', 'BADVERSION']);
const WRITES = new Set(['create', 'set', 'delete', 'check']);

/**
 * @param operations - In the order of their requests.
 * @param facts - What they show of other keys.
 * @returns The requests that change or show a key.
 */
export function requestsOf(
  operations: readonly Operation[],
  facts: readonly Operation[],
): readonly Request[] {
  const missing = groupBy(
    facts.filter(({ verb, effect }) => verb === 'children' && effect === 'absent'),
    ({ line }) => line,
  );
  const syncs = new Map<string, number>();
  const requests: Request[] = [];
  for (const own of grouped(operations)) {
    const [head] = own;
    if (head.verb === 'sync' && head.outcome === 'ok') syncs.set(head.session, head.from);
    if (!own.some(matters)) continue;
    requests.push({
      head,
      operations: own,
      isWrite: own.some(
        (part) => changes(part) || part.outcome !== 'ok' || (part.multi > 0 && WRITES.has(part.verb)),
      ),
      syncedAt: syncs.get(head.session) ?? -Infinity,
      missing: missing.get(head.line)?.map(({ key }) => key) ?? [],
    });
  }
  return requests;
}

function grouped(operations: readonly Operation[]): readonly (readonly [Operation, ...Operation[]])[] {
  const groups: [Operation, ...Operation[]][] = [];
  for (const operation of operations) {
    if (operation.origin !== undefined || operation.verb === PARENT) continue;
    const last = groups.at(-1);
    if (last?.[0].line === operation.line && (operation.multi > 0 || operation.isGuess === true))
      last.push(operation);
    else groups.push([operation]);
  }
  return groups;
}

function matters(operation: Operation): boolean {
  const { outcome, effect, verb, result = 'OK' } = operation;
  if (outcome === 'lost') return changes(operation) || isNameless(operation);
  if (outcome === 'failed') return effect !== 'none' || (WRITES.has(verb) && STATE_ERRORS.has(result));
  return effect !== 'none' || (verb === 'read' && result === 'OK');
}

export const isNameless = ({ outcome, verb, effect }: Operation): boolean =>
  outcome === 'lost' && verb === 'create' && effect === 'none';

export const mayChange = ({ operations }: Request): boolean =>
  operations.some((operation) => changes(operation) || isNameless(operation));

const VARIANTS_MAX = 10_000;

/** @returns The operations of the request, once for each choice of names; null if there are too many choices. */
export function variantsOf({ operations, head }: Request): readonly (readonly Operation[])[] | null {
  if (head.outcome !== 'lost') return [operations];
  const choices: Operation[][] = [];
  for (const [index, operation] of operations.entries()) {
    // The znode may also have a name that no operation shows.
    if (isNameless(operation))
      choices.push([{ ...operation, effect: 'create', key: `${operation.key}${head.line}.${index}` }]);
    else if (operation.isGuess !== true) choices.push([operation]);
    else choices.at(-1)?.push(operation);
  }
  if (choices.reduce((product, { length }) => product * length, 1) > VARIANTS_MAX) return null;
  return choices.reduce<readonly (readonly Operation[])[]>(
    (variants, choice) => variants.flatMap((variant) => choice.map((operation) => [...variant, operation])),
    [[]],
  );
}
