/**
 * Which of the steps without a reply are worth trying. One that has nothing to do with the next answered steps can as well come after them,
 * or never. Without this, the search would try each lost write and the end of each session at every place.
 */
import type { Step, Znode } from './step.ts';
import type { Tree } from './tree.ts';

export class OptionalSteps {
  private readonly tree: Tree;
  private readonly lostAt = new Map<Znode, Step[]>();
  private readonly lostBelow = new Map<Znode, Step[]>();

  constructor(tree: Tree, steps: readonly Step[]) {
    this.tree = tree;
    for (const step of steps)
      for (const { znode } of step.kind === 'lost' ? step.parts : []) {
        append(this.lostAt, znode, step);
        if (znode.parent !== null) append(this.lostBelow, znode.parent, step);
      }
  }

  /**
   * @param next - The answered steps that may come next.
   * @param now - Steps that began later cannot come yet.
   * @returns The optional steps that may have to come before them, and the znodes that all these steps depend on.
   */
  before(
    next: readonly Step[],
    now: number,
  ): { readonly steps: readonly Step[]; readonly znodes: ReadonlySet<Znode> } {
    const steps = new Set(next);
    const znodes = new Set<Znode>();
    const addSteps = (more: readonly Step[] = []): void => {
      for (const step of more) if (step.isOpen && step.horizon <= now) steps.add(step);
    };
    const addZnode = (znode: Znode | null): void => {
      if (znode === null || znodes.has(znode)) return;
      znodes.add(znode);
      addSteps(this.lostAt.get(znode));
      if (znode.end !== null) addSteps([znode.end]);
    };
    const addChildren = (znode: Znode): void => {
      znode.children.forEach(addZnode);
      addSteps(this.lostBelow.get(znode));
    };
    // The loop also visits the steps that it adds.
    for (const step of steps) {
      for (const part of step.parts) {
        addZnode(part.znode);
        if (step.kind !== 'read') addZnode(part.znode.parent);
        if (part.operation.verb === 'delete') addChildren(part.znode);
        this.tree.differingFrom(part).forEach(addZnode);
      }
      for (const znode of step.owned.filter(({ end }) => end === step)) {
        addZnode(znode);
        addChildren(znode);
      }
      if (step.kind !== 'read') addSteps(step.session?.lost);
    }
    return { steps: [...steps].filter(({ to }) => to === Infinity), znodes };
  }
}

function append(lists: Map<Znode, Step[]>, znode: Znode, step: Step): void {
  const list = lists.get(znode);
  if (list === undefined) lists.set(znode, [step]);
  else list.push(step);
}
