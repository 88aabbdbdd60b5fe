/** Finds a small part of a history that has no order either: few keys, few requests, and an early end. */
import { pathsDownTo } from '../../../model/znodes/tree/dataTree.ts';
import { countWhile } from '../../../sim/data/countWhile.ts';
import { groupBy } from '../../../sim/data/groupBy.ts';
import { changes, type Operation } from '../operation.ts';
import { DEAD_ENDS_OF_PART, withoutKeys } from './decide.ts';
import { isNameless, mayChange, type Request } from './requests.ts';
import { type Question, TreeSearch } from './treeSearch.ts';

/** The requests and dead ends of all searches together: so many, and so many more for each request of the history. */
const WORK_MAX = 300_000;
const WORK_PER_REQUEST = 20;

/** @param broken - It has no order, and names the keys that count. */
export const smallestPart = (broken: Question): Question => new Shrinker(broken).run();

class Shrinker {
  private part: Question;
  private workLeft: number;
  /** A smaller part whose search takes much longer than the last one is not worth it. */
  private deadEndsMax = DEAD_ENDS_OF_PART;

  constructor(broken: Question) {
    this.part = broken;
    this.workLeft = WORK_MAX + WORK_PER_REQUEST * broken.requests.length;
  }

  run(): Question {
    // Large groups first: each try is then cheaper than the one before.
    for (let groups = 1; groups < 2 * this.size && this.workLeft > 0;) {
      const before = this.size;
      this.dropKeys(8 * groups);
      this.dropRequests(groups);
      if (this.size > 0.75 * before) groups *= 2;
    }
    const whole = this.part;
    const replies = whole.requests.map(({ head }) => head.to).filter((to) => to !== Infinity);
    replies.sort((a, b) => a - b);
    countWhile(replies.slice(0, -1), (end) => !this.keepIfBroken(() => until(whole, end)));
    this.dropRequests(Infinity);
    return this.part;
  }

  private get size(): number {
    return this.part.requests.length + (this.part.setting.keys?.size ?? 0);
  }

  /** The keys with the most writes first: they have the most orders. */
  private dropKeys(groups: number): void {
    const writes = groupBy(
      this.part.requests.flatMap(({ operations }) => operations.filter(changes)),
      ({ key }) => key,
    );
    const countOf = (key: string): number => writes.get(key)?.length ?? 0;
    const keys = (): string[] => [...(this.part.setting.keys ?? [])];
    for (const group of split(
      keys().sort((a, b) => countOf(b) - countOf(a)),
      groups,
    ))
      this.keepIfBroken(() => withoutKeys(this.part, keys(), (key) => group.has(key)));
  }

  /** A write to a key that counts must stay: it may explain a reply. */
  private dropRequests(groups: number): void {
    const { requests } = this.part;
    const isAbout = ({ operations }: Request): boolean =>
      operations.some((operation) => counts(operation, this.part));
    const unrelated = requests.filter((request) => !isAbout(request));
    const replies = requests.filter((request) => isAbout(request) && !mayChange(request));
    for (const group of [...split(unrelated, groups), ...split(replies, groups)])
      this.keepIfBroken(() => ({
        ...this.part,
        requests: this.part.requests.filter((request) => !group.has(request)),
      }));
  }

  private keepIfBroken(smaller: () => Question): boolean {
    if (this.workLeft <= 0) return false;
    const part = smaller();
    const search = new TreeSearch(part);
    const isBroken = search.run(this.deadEndsMax) === 'broken';
    this.workLeft -= part.requests.length + search.deadEnds;
    if (!isBroken) return false;
    this.part = part;
    this.deadEndsMax = 1_000 + 2 * search.deadEnds;
    return true;
  }
}

function split<Element>(elements: readonly Element[], groups: number): readonly ReadonlySet<Element>[] {
  const size = Math.max(1, Math.ceil(elements.length / groups));
  return Array.from(
    { length: Math.ceil(elements.length / size) },
    (_, index) => new Set(elements.slice(index * size, (index + 1) * size)),
  );
}

/** Whether the operation is about a key that counts. A `write` creates parents, and the key of a znode without a name gets an ending. */
export function counts(operation: Operation, { setting: { keys } }: Question): boolean {
  const { key, effect } = operation;
  if (keys === null || keys.has(key)) return true;
  if (isNameless(operation)) return [...keys].some((kept) => kept.startsWith(key));
  return effect === 'write' && key.startsWith('/') && pathsDownTo(key).some((path) => keys.has(path));
}

/** Cuts the history at a reply. What had no reply by then may still happen. */
function until(question: Question, end: number): Question {
  const unanswered = (origin: Operation): Operation => ({ ...origin, outcome: 'lost', to: Infinity, origin });
  const requests = question.requests.flatMap((request): readonly Request[] => {
    const { head, operations } = request;
    if (head.from > end) return [];
    if (head.to <= end || head.outcome === 'lost') return [request];
    return mayChange(request)
      ? [{ ...request, head: unanswered(head), operations: operations.map(unanswered) }]
      : [];
  });
  return { ...question, requests };
}
