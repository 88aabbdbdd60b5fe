/** What a client did after a write without a reply. Two outcomes are suspicious, whatever the command asserts. */
import { parentOf, pathsOf } from '../../model/client/faults/requestPattern.ts';
import { takesZxid } from '../../model/client/outcomes/replies.ts';
import type { LoggedRequest, RequestLog } from '../../scenarios/run/requestLog.ts';

export interface Suspicion {
  /** `twice`: a write was applied twice. `orphan`: the owner of an ephemeral znode never learnt its name. */
  readonly kind: 'twice' | 'orphan';
  readonly write: LoggedRequest;
  readonly path: string;
}

/** `flags` of a create. */
const EPHEMERAL_SEQUENTIAL = 3;
const SEQUENTIAL: readonly number[] = [2, EPHEMERAL_SEQUENTIAL, 6];

const partsOf = ({ request }: LoggedRequest) => (request.type === 'multi' ? request.parts : [request]);

/** The same for a write and its repetition. That of a sequential create may have another random prefix. */
const shapeOf = (logged: LoggedRequest): string =>
  partsOf(logged)
    .map((part) => {
      const [path = ''] = pathsOf(part);
      return `${part.type} ${'flags' in part && SEQUENTIAL.includes(part.flags) ? `${parentOf(path)}/` : path}`;
    })
    .join();

const laterOf = (log: RequestLog, logged: LoggedRequest): readonly LoggedRequest[] =>
  log.requests.slice(log.requests.indexOf(logged) + 1).filter(({ client }) => client === logged.client);

/** @returns The same write again, each time that its client has sent it on a later connection. */
export const repetitionsOf = (log: RequestLog, write: LoggedRequest): readonly LoggedRequest[] =>
  takesZxid(write.request)
    ? laterOf(log, write).filter(
        (one) => one.connection !== write.connection && shapeOf(one) === shapeOf(write),
      )
    : [];

const createdBy = (log: RequestLog, write: LoggedRequest): readonly string[] =>
  log
    .changesOf(write)
    .flatMap((change) => (change.type.startsWith('create') && 'path' in change ? change.path : []));

/** Whether its client has deleted the first znode of a repeated create; or has found that one, and deleted the second. */
function isTakenBack(log: RequestLog, write: LoggedRequest): boolean {
  const deleted = laterOf(log, write)
    .flatMap((one) => log.changesOf(one))
    .flatMap((change) => (change.type === 'delete' ? change.path : []));
  const isDeleted = (one: LoggedRequest): boolean =>
    createdBy(log, one).some((path) => deleted.includes(path));
  const isFound = createdBy(log, write).some((path) => isKnown(log, write, path));
  return isDeleted(write) || (isFound && repetitionsOf(log, write).some(isDeleted));
}

/** Whether the client of a write without a reply has learnt the name of its znode. */
function isKnown(log: RequestLog, write: LoggedRequest, path: string): boolean {
  // A list that it reads after it has created another one does not tell it that this one is its own.
  const againUs = repetitionsOf(log, write)[0]?.atUs ?? Number.POSITIVE_INFINITY;
  return laterOf(log, write).some(
    (one) =>
      one.reply !== null && (pathsOf(one.request).includes(path) || (one.atUs < againUs && lists(one, path))),
  );
}

/** A loop makes the same write many times, so only one more than without faults counts. */
export function isAppliedAgain(log: RequestLog, write: LoggedRequest, clean: readonly RequestLog[]): boolean {
  if (write.reply !== null || !log.isApplied(write)) return false;
  if (!repetitionsOf(log, write).some((one) => log.isApplied(one))) return false;
  const applied = (run: RequestLog) =>
    run.requests.filter((one) => one.operation === write.operation && run.isApplied(one));
  const alike = (run: RequestLog) => applied(run).filter((one) => shapeOf(one) === shapeOf(write));
  return clean.every((run) => {
    // A random path is another one in each run.
    const writesOf = alike(run).length > 0 ? alike : applied;
    return writesOf(log).length > writesOf(run).length;
  });
}

/** @returns The ephemeral znodes of a write without a reply that the client has not found, although it went on. */
function orphansOf(log: RequestLog, write: LoggedRequest): readonly string[] {
  const later = laterOf(log, write).filter(({ reply, operation }) => reply !== null && operation !== 'close');
  if (write.reply !== null || later.length === 0) return [];
  const parts = partsOf(write);
  return log.changesOf(write).flatMap((change, index) => {
    const part = parts[index];
    if (
      part === undefined ||
      !('flags' in part) ||
      part.flags !== EPHEMERAL_SEQUENTIAL ||
      !('path' in change)
    )
      return [];
    return isKnown(log, write, change.path) ? [] : [change.path];
  });
}

function lists({ request, reply, path: parent }: LoggedRequest, path: string): boolean {
  const text = JSON.stringify(reply?.body ?? null);
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (request.type === 'getEphemerals') return text.includes(JSON.stringify(path));
  return parent === parentOf(path) && text.includes(JSON.stringify(name));
}

export function suspicionsIn(log: RequestLog, clean: readonly RequestLog[]): readonly Suspicion[] {
  return log.requests
    .filter(({ reply, proposal }) => reply === null && proposal !== null)
    .flatMap((write): readonly Suspicion[] => [
      ...(isAppliedAgain(log, write, clean) && !isTakenBack(log, write)
        ? [{ kind: 'twice', write, path: write.path ?? '/' } as const]
        : []),
      ...orphansOf(log, write).map((path) => ({ kind: 'orphan', write, path }) as const),
    ]);
}
