/** Turns requests into the steps that the search puts in order, and adds the steps that no client sends: the ends of znodes that vanish. */
import { parentOf, pathsDownTo } from '../../../model/znodes/tree/dataTree.ts';
import { effectOf, effectOfError } from '../historyFile.ts';
import { changes, emptyOperation, type Operation } from '../operation.ts';
import { PARENT } from '../writeSteps.ts';
import { type Request, variantsOf } from './requests.ts';
import type { Part, Session, Step, Znode } from './step.ts';
import type { Tree } from './tree.ts';

/** What an order must meet, besides explaining each reply. */
export interface Demand {
  /** A read shows everything that was answered before this time. */
  readonly horizonOf: (read: Request) => number;
  /** Whether a read must show the state of its zxid. */
  readonly usesZxidsOfReads: boolean;
}

export class Steps {
  readonly all: Step[] = [];
  readonly sessions = new Map<string, Session>();
  /** False if a request had too many possible names, and was left out. */
  isComplete = true;
  private readonly tree: Tree;
  private readonly demand: Demand;
  private readonly shown: ReadonlySet<string | null> | null;

  constructor(requests: readonly Request[], tree: Tree, demand: Demand) {
    this.tree = tree;
    this.demand = demand;
    this.shown = valuesShownBy(requests);
    for (const request of requests) {
      const variants = variantsOf(request);
      if (variants === null) this.isComplete = false;
      for (const operations of variants ?? []) this.addRequest(request, operations);
    }
    for (const { answered, end } of this.sessions.values())
      if (end !== null)
        end.horizon = answered.reduce((last, step) => Math.max(last, step.horizon), end.horizon);
  }

  private addRequest(request: Request, operations: readonly Operation[]): void {
    const { session: name, outcome, from, to, zxid } = request.head;
    const session = this.sessions.get(name) ?? { name, answered: [], lost: [], taken: 0, end: null };
    this.sessions.set(name, session);
    const kind = outcome === 'lost' ? 'lost' : request.isWrite ? 'write' : 'read';
    const parts = operations
      .flatMap(withParents)
      .flatMap((operation) => this.partOf(operation, session) ?? []);
    if (kind === 'lost' && !parts.some(({ operation }) => changes(operation))) return;
    const isPartialFailure = outcome === 'failed' && parts.length < operations.length;
    const step: Step = {
      id: this.all.length,
      kind,
      request,
      session,
      // The error of a multi may be that of a part which is left out.
      parts: isPartialFailure ? [] : parts,
      owned: [],
      horizon: kind === 'read' ? this.demand.horizonOf(request) : from,
      to,
      zxid: kind === 'write' || (kind === 'read' && this.demand.usesZxidsOfReads) ? zxid : 0,
      rank: session.answered.length,
      links: [],
      isOpen: true,
    };
    this.all.push(step);
    (kind === 'lost' ? session.lost : session.answered).push(step);
  }

  private partOf(given: Operation, session: Session): Part | null {
    const znode = this.tree.znodeAt(given.key);
    if (znode === null) return null;
    const { verb, outcome, multi, children, key, result = 'OK' } = given;
    const isInFailedMulti = outcome === 'failed' && multi > 0;
    const operation = this.asApplied(isInFailedMulti ? { ...given, effect: effectOf(verb) } : given);
    const index = this.tree.learn(operation);
    if (isInFailedMulti) this.tree.learn({ ...given, effect: effectOfError(verb, result) });
    if (result === 'NOTEMPTY') this.tree.addUnnamedChild(znode);
    const folder = key === '/' ? '' : key;
    const listed = children?.flatMap((name) => this.tree.znodeAt(`${folder}/${name}`) ?? []);
    const vanishes = given.vanishes && outcome !== 'failed' && changes(given);
    return {
      operation,
      znode,
      index,
      listed: listed === undefined ? null : new Set(listed),
      end: vanishes ? this.endOf(given, znode, session) : null,
    };
  }

  private asApplied(operation: Operation): Operation {
    const { verb, multi, ifVersion, value, effect, outcome } = operation;
    if (verb === 'check' && multi > 0 && ifVersion >= 0) return { ...operation, version: ifVersion };
    if (verb === 'read' && effect === 'none' && outcome === 'ok') return { ...operation, effect: 'read' };
    // Values that no read shows would only tell equal states apart.
    const isUnread = this.shown !== null && value !== null && changes(operation) && !this.shown.has(value);
    return isUnread ? { ...operation, value: UNREAD } : operation;
  }

  /** All ephemeral znodes of a session vanish in one transaction. */
  private endOf({ isEphemeral, from }: Operation, znode: Znode, owner: Session): Step {
    const session = isEphemeral === true ? owner : null;
    const end: Step = session?.end ?? {
      id: this.all.length,
      kind: 'end',
      request: null,
      session,
      parts: [],
      owned: [],
      horizon: from,
      to: Infinity,
      zxid: 0,
      rank: 0,
      links: [],
      isOpen: true,
    };
    if (end.owned.length === 0) this.all.push(end);
    if (session !== null) session.end = end;
    end.owned.push(znode);
    return end;
  }
}

const UNREAD = '\0unread';

/** @returns Null if values grow by appending. */
function valuesShownBy(requests: readonly Request[]): ReadonlySet<string | null> | null {
  const shown = new Set<string | null>();
  for (const { operations } of requests)
    for (const { effect, value, expected } of operations) {
      if (effect === 'append') return null;
      shown.add(effect === 'read' ? value : expected);
    }
  return shown;
}

/** A `write` creates the parents that are missing, in the same transaction. */
function withParents(operation: Operation): readonly Operation[] {
  const { effect, key, outcome } = operation;
  if (effect !== 'write' || !key.startsWith('/')) return [operation];
  const parent = { ...emptyOperation, verb: PARENT, effect: 'create', outcome } as const;
  return [...pathsDownTo(parentOf(key)).map((path) => ({ ...parent, key: path })), operation];
}
