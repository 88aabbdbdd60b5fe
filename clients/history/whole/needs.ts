/**
 * What the replies that are not in order yet need of each znode, and the writes that could still bring it about. A read may be seconds old.
 * Without this, the search would learn only seconds later that a write has destroyed what the read shows.
 */
import { changes, type Operation } from '../operation.ts';
import { PARENT } from '../writeSteps.ts';
import { Chain } from './chain.ts';
import type { Part, Step, Znode } from './step.ts';
import type { Tree } from './tree.ts';

interface Need {
  /** In the order of their replies. */
  readonly wanted: Chain<{ readonly step: Step; readonly part: Part }>;
  /** In the order of their requests. */
  readonly writes: Chain<Step>;
}

/** A value, or one of the three numbers. */
type Wish = string | null | number;
const ABSENT = 0;
const PRESENT = 1;
/** Whatever the next operation on the znode needs, such as a version. */
const NEXT = 2;

export class Needs {
  private readonly tree: Tree;
  private readonly needs = new Map<Znode, Map<Wish, Need>>();
  /** For each znode, a value that is read and never written. */
  private readonly initial = new Map<Znode, Wish>();

  /** @param byReply - The answered ones of the steps. */
  constructor(tree: Tree, steps: readonly Step[], byReply: readonly Step[]) {
    this.tree = tree;
    const hasAppends = steps.some(({ parts }) =>
      parts.some(({ operation }) => operation.effect === 'append'),
    );
    for (const step of steps)
      for (const { operation, znode, end } of step.parts)
        if (changes(operation) && operation.outcome !== 'failed')
          for (const wish of [NEXT, ...grantedBy(operation), ...(end === null ? [] : [ABSENT])])
            step.links.push(this.needOf(znode, wish).writes.append(step));
    for (const step of byReply) this.addWishes(step, hasAppends);
  }

  /**
   * @param writer - The part whose value the znode has just lost, or will never get; null: its first value.
   * @returns Whether a reply can no longer be explained.
   */
  isHopeless(znode: Znode, writer: Part | null): boolean {
    const needs = this.needs.get(znode);
    if (needs === undefined) return false;
    const { tree } = this;
    const vanishesAt = znode.end?.horizon ?? Infinity;
    if (tree.isAbsent(znode) && isUnmet(needs.get(PRESENT), Infinity)) return true;
    if (tree.isPresent(znode) && isUnmet(needs.get(ABSENT), vanishesAt)) return true;
    const value = writer === null ? this.initial.get(znode) : writer.operation.value;
    return [needs.get(NEXT), value === undefined ? undefined : needs.get(value)].some((need, index) => {
      const part = need?.wanted.first?.part;
      return part !== undefined && !tree.allows(part) && isUnmet(need, index === 0 ? vanishesAt : Infinity);
    });
  }

  private addWishes(step: Step, hasAppends: boolean): void {
    const head = step.request?.head;
    if (head?.outcome === 'failed' && head.multi > 0) return;
    // A later part of a multi finds what the earlier ones have left.
    const touched = new Set<Znode>();
    for (const part of step.parts) {
      const { operation, znode, listed } = part;
      const wish = (other: Znode | null, what: Wish): void => {
        if (other !== null && !touched.has(other))
          step.links.push(this.needOf(other, what).wanted.append({ step, part }));
      };
      for (const what of wishesOf(operation)) {
        const isValue = typeof what !== 'number';
        if (!(isValue && hasAppends)) wish(znode, what);
        if (isValue && this.needOf(znode, what).writes.first === null) this.initial.set(znode, what);
      }
      if (operation.verb === 'create' && operation.outcome === 'ok') wish(znode.parent, PRESENT);
      for (const child of listed ?? []) wish(child, PRESENT);
      for (const key of step.request?.missing ?? []) wish(this.tree.znodes.get(key) ?? null, ABSENT);
      touched.add(znode);
    }
  }

  private needOf(znode: Znode, wish: Wish): Need {
    const needs = this.needs.get(znode) ?? new Map<Wish, Need>();
    if (needs.size === 0) this.needs.set(znode, needs);
    const known = needs.get(wish);
    if (known !== undefined) return known;
    const need: Need = { wanted: new Chain(), writes: new Chain() };
    needs.set(wish, need);
    return need;
  }
}

/** Whether the first reply that has the need comes before everything that could meet it. */
function isUnmet(need: Need | undefined, vanishesAt: number): boolean {
  const step = need?.wanted.first?.step;
  if (need === undefined || step === undefined) return false;
  const { first, second } = need.writes;
  return step.to < Math.min(vanishesAt, (first === step ? second : first)?.horizon ?? Infinity);
}

function grantedBy({ effect, value }: Operation): readonly Wish[] {
  if (effect === 'delete') return [ABSENT];
  if (effect === 'set') return [value];
  return value === null && effect !== 'create' ? [ABSENT, PRESENT] : [PRESENT, value];
}

function wishesOf({ verb, effect, value, expected }: Operation): readonly Wish[] {
  if (verb === PARENT || (verb === 'read' && effect === 'read' && value === null)) return [];
  switch (effect) {
    case 'read':
      return [NEXT, PRESENT, value];
    case 'compareAndSet':
      return expected === null ? [NEXT, ABSENT] : [NEXT, PRESENT, expected];
    case 'absent':
    case 'create':
      return [NEXT, ABSENT];
    case 'present':
    case 'otherVersion':
    case 'set':
    case 'delete':
      return [NEXT, PRESENT];
    default:
      return [];
  }
}
