/** All znodes as one sequential object: what each step does to them, and the way back. */
import { parentOf, pathsDownTo } from '../../../model/znodes/tree/dataTree.ts';
import { changes, type Operation, SEQUENCE } from '../operation.ts';
import { PARENT } from '../writeSteps.ts';
import { IMPOSSIBLE, ZnodeStates } from '../znodeStates.ts';
import type { Part, Step, Znode } from './step.ts';

/** A znode, and how it was before a step changed it. */
type Change = Pick<Znode, 'state' | 'end' | 'writer'> & { readonly znode: Znode };

export interface Setting {
  /** False for registers, whose keys have no parents. */
  readonly isTree: boolean;
  readonly absentAtFirst: ReadonlySet<string>;
  /** The keys that count; null: all. With fewer keys, more orders fit. */
  readonly keys: ReadonlySet<string> | null;
  /** The parents of keys that do not count. */
  readonly incomplete: ReadonlySet<string>;
  /** Whether a znode from before the history may disappear, as an ephemeral one does. */
  readonly mayOldZnodesVanish: boolean;
}

export class Tree {
  readonly changes: Change[] = [];
  /** Equal for equal trees: two halves of 32 bits. */
  readonly hash = new Int32Array(2);
  private readonly setting: Setting;
  readonly znodes = new Map<string, Znode>();
  private readonly operations: Operation[] = [];
  private states = new ZnodeStates([], false);
  private absent = this.states.absent;

  constructor(setting: Setting) {
    this.setting = setting;
  }

  /** @returns Null if the key does not count. */
  znodeAt(key: string): Znode | null {
    const known = this.znodes.get(key);
    if (known !== undefined) return known;
    if (this.setting.keys?.has(key) === false) return null;
    const above = this.keyAbove(key);
    return this.add(key, above === null ? null : this.znodeAt(above));
  }

  /** A znode from before the history may have children that no operation names. */
  addUnnamedChild(parent: Znode): void {
    const key = `${parent.key}/\n`;
    if (!this.znodes.has(key)) this.add(key, parent);
  }

  /** @returns The index of the operation. */
  learn(operation: Operation): number {
    return this.operations.push(operation) - 1;
  }

  /** Gives each znode its first state, once all operations are known. */
  begin(): void {
    this.states = new ZnodeStates(this.operations, false);
    this.absent = this.states.absent;
    for (const znode of this.znodes.values()) {
      znode.state = this.isAbsentAtFirst(znode.key) ? this.absent : this.states.first;
      if (znode.key === '/') znode.state = this.states.existing(znode.state);
      if (!this.isAbsent(znode)) znode.parent?.children.add(znode);
    }
  }

  isAbsent(znode: Znode): boolean {
    return znode.state === this.absent;
  }

  isPresent(znode: Znode): boolean {
    return !this.isAbsent(znode) && znode.state !== this.states.first;
  }

  /** Whether the part fits its own znode, whatever the parent and the children are. */
  allows({ znode, index }: Part): boolean {
    return this.states.step(znode.state, index) !== IMPOSSIBLE;
  }

  /** @returns The znodes on which a list and the tree do not certainly agree. */
  differingFrom({ znode, listed }: Part): readonly Znode[] {
    if (listed === null) return [];
    const unlisted = [...znode.children].filter((child) => !listed.has(child));
    return [...unlisted, ...[...listed].filter((child) => !this.isPresent(child))];
  }

  /** @returns False if the step does not fit. The tree is then unchanged. */
  apply(step: Step): boolean {
    const mark = this.changes.length;
    const head = step.request?.head;
    const fits =
      head === undefined
        ? this.vanish(step)
        : head.outcome === 'failed' && head.multi > 0
          ? this.failsAsMulti(step.parts)
          : step.parts.every((part) => this.applyPart(part));
    if (!fits) this.undo(mark);
    return fits;
  }

  /** @param mark - How many changes stay. */
  undo(mark: number): void {
    while (this.changes.length > mark) {
      const change = this.changes.pop() as Change;
      this.put(change.znode, change);
    }
  }

  private vanish(end: Step): boolean {
    const owned = end.owned.filter((znode) => znode.end === end);
    // A container, or a znode with a time to live, stays while it has children.
    if (end.session === null && !owned.every((znode) => this.showEmpty(znode))) return false;
    for (const znode of owned) this.change(znode, this.absent, null, null);
    return owned.length > 0;
  }

  private applyPart(part: Part): boolean {
    const { operation, znode, index, listed } = part;
    const { verb, effect, outcome, value } = operation;
    if (outcome === 'failed') return this.fails(part, index);
    if (verb === PARENT && !this.isAbsent(znode)) return this.show(znode, this.states.existing(znode.state));
    // A `read` shows null also for a missing znode.
    if (verb === 'read' && effect === 'read' && value === null && !this.isPresent(znode)) return true;
    return this.succeeds(part) && (listed === null || this.lists(znode, listed));
  }

  private succeeds(part: Part): boolean {
    const { operation, znode, index, end } = part;
    const { verb, effect } = operation;
    if (!changes(operation)) return this.observe(znode, index);
    const state = this.states.step(znode.state, index);
    if (state === IMPOSSIBLE || (effect === 'delete' && !this.showEmpty(znode))) return false;
    const { parent } = znode;
    if (verb === 'create' && parent !== null && (isEphemeral(parent) || !this.showPresent(parent)))
      return false;
    this.change(znode, state, effect === 'create' || effect === 'delete' ? end : (end ?? znode.end), part);
    return true;
  }

  private fails({ operation, znode }: Part, index: number): boolean {
    const { verb, result } = operation;
    const { parent } = znode;
    if (verb === 'create' && result === 'NONODE') return parent === null || this.showAbsent(parent);
    if (result === 'NOTEMPTY' && znode.children.size === 0 && !this.setting.incomplete.has(znode.key))
      return false;
    return this.observe(znode, index);
  }

  /**
   * One part has the error, after the parts before it. Nothing of it stays. A failed multi does not record which of its creates were
   * sequential, so a create may seem to clash, and a later part about its path can have any result.
   */
  private failsAsMulti(parts: readonly Part[]): boolean {
    const mark = this.changes.length;
    const created = new Set<string>();
    let hasFailed = parts.length === 0;
    for (const part of parts) {
      const { verb, key } = part.operation;
      const before = this.changes.length;
      const isUncertain = pathsDownTo(key.startsWith('/') ? key : '').some(
        (path) => created.has(path) || created.has(path.replace(/\d{10}$/, '')),
      );
      hasFailed = isUncertain || (canHaveError(part.operation) && this.fails(part, part.index + 1));
      this.undo(before);
      if (hasFailed || (!this.succeeds(part) && verb !== 'create')) break;
      if (verb === 'create') created.add(key);
    }
    this.undo(mark);
    return hasFailed;
  }

  private lists(parent: Znode, listed: ReadonlySet<Znode>): boolean {
    for (const child of listed) if (!this.showPresent(child)) return false;
    if (parent.children.size === listed.size) return true;
    for (const child of parent.children) if (!listed.has(child) && !this.showAbsent(child)) return false;
    return true;
  }

  private observe(znode: Znode, index: number): boolean {
    const effect = this.operations[index]?.effect;
    if (!this.show(znode, this.states.step(znode.state, index))) return false;
    return effect === 'present' || effect === 'otherVersion' ? this.showPresent(znode) : true;
  }

  private showEmpty({ children }: Znode): boolean {
    for (const child of children) if (!this.showAbsent(child)) return false;
    return true;
  }

  private showAbsent(znode: Znode): boolean {
    return !this.isPresent(znode) && this.show(znode, this.absent);
  }

  private showPresent(znode: Znode): boolean {
    if (this.isAbsent(znode)) return false;
    return this.setting.mayOldZnodesVanish || this.show(znode, this.states.existing(znode.state));
  }

  /** A reply can show more of a znode than was known. */
  private show(znode: Znode, state: number): boolean {
    if (state === IMPOSSIBLE) return false;
    if (state !== znode.state) this.change(znode, state, znode.end, znode.writer);
    return true;
  }

  private change(znode: Znode, state: number, end: Step | null, writer: Part | null): void {
    this.changes.push({ znode, state: znode.state, end: znode.end, writer: znode.writer });
    this.put(znode, { znode, state, end, writer });
  }

  private put(znode: Znode, { state, end, writer }: Change): void {
    toggle(this.hash, znode.id, znode.state, znode.end?.id ?? -1);
    toggle(this.hash, znode.id, state, end?.id ?? -1);
    znode.state = state;
    znode.end = end;
    znode.writer = writer;
    if (this.isAbsent(znode)) znode.parent?.children.delete(znode);
    else znode.parent?.children.add(znode);
  }

  private add(key: string, parent: Znode | null): Znode {
    const znode = {
      id: this.znodes.size,
      key,
      parent,
      children: new Set<Znode>(),
      state: 0,
      end: null,
      writer: null,
    };
    this.znodes.set(key, znode);
    return znode;
  }

  private keyAbove(key: string): string | null {
    return this.setting.isTree && key.startsWith('/') && key !== '/' ? parentOf(key) || '/' : null;
  }

  private isAbsentAtFirst(key: string): boolean {
    // The key of a sequential `create` without a reply, which no other operation names.
    if (key.includes(SEQUENCE)) return true;
    for (let path: string | null = key; path !== null; path = this.keyAbove(path))
      if (this.setting.absentAtFirst.has(path)) return true;
    return false;
  }
}

const isEphemeral = ({ end }: Znode): boolean => end !== null && end.session !== null;

function canHaveError({ verb, result }: Operation): boolean {
  if (result === 'NODEEXISTS') return verb === 'create';
  if (result === 'NOTEMPTY') return verb === 'delete';
  // A version below −1 is refused, and is not recorded.
  return result !== 'BADVERSION' || verb !== 'create';
}

/** Adds three numbers to the hash of a set, or removes them again. */
export function toggle(hash: Int32Array, first: number, second: number, third: number): void {
  for (let half = 0; half < 2; half++)
    hash[half] = (hash[half] as number) ^ mixed(mixed(mixed(2 * first + half + 3) + second) + third);
}

function mixed(value: number): number {
  const once = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35);
  return twice ^ (twice >>> 16);
}
