/** The steps that are in order so far, and the rules for the next one. */
import { changes } from '../operation.ts';
import { Chain, type Link } from './chain.ts';
import { Needs } from './needs.ts';
import type { Session, Step } from './step.ts';
import type { Steps } from './steps.ts';
import { toggle, type Tree } from './tree.ts';

interface Taken {
  readonly step: Step;
  /** The writes without a reply that can no longer happen after it. */
  readonly ruledOut: readonly Step[];
  /** Before it: how many changes the tree had, and the highest zxid. */
  readonly mark: number;
  readonly zxid: number;
}

export interface Vanished {
  readonly key: string;
  readonly session: string;
}

export class Order {
  private readonly tree: Tree;
  private readonly needs: Needs;
  private readonly taken: Taken[] = [];
  /** Answered steps that are not in order yet, and the sessions that have some. */
  private readonly byReply = new Chain<Step>();
  private readonly byZxid = new Chain<Step>();
  private readonly sessions = new Chain<{ readonly session: Session; readonly horizon: number }>();
  private readonly hasAllZxids: boolean;
  private zxid = 0;
  /** How many answered steps are in order. */
  answered = 0;

  constructor(tree: Tree, { all, sessions }: Steps) {
    this.tree = tree;
    const byReply = all.filter(({ to }) => to !== Infinity).sort((a, b) => a.to - b.to);
    for (const step of byReply) step.links.push(this.byReply.append(step));
    const byZxid = byReply.filter(({ zxid }) => zxid > 0).sort((a, b) => a.zxid - b.zxid);
    for (const step of byZxid) step.links.push(this.byZxid.append(step));
    this.hasAllZxids = byZxid.length === byReply.length;
    const starts = [...sessions.values()]
      .map((session) => ({ session, horizon: session.answered[0]?.horizon ?? Infinity }))
      .sort((a, b) => (a.horizon < b.horizon ? -1 : Number(a.horizon > b.horizon)));
    for (const start of starts) start.session.answered.at(-1)?.links.push(this.sessions.append(start));
    this.needs = new Needs(tree, all, byReply);
  }

  get length(): number {
    return this.taken.length;
  }

  /** The earliest reply that is not in order yet; infinite if all are. */
  get now(): number {
    return this.byReply.first?.to ?? Infinity;
  }

  /** For each session that has ended, an ephemeral znode that has vanished with it. */
  get vanished(): readonly Vanished[] {
    return this.taken.flatMap(({ step: { kind, session }, mark }) => {
      const key = this.tree.changes[mark]?.znode.key;
      return kind === 'end' && session !== null && key !== undefined ? [{ key, session: session.name }] : [];
    });
  }

  /** @returns The answered steps that their sessions, the times and the zxids allow next. */
  next(): readonly Step[] {
    const { now } = this;
    const lowest = this.byZxid.first?.zxid ?? 0;
    const next: Step[] = [];
    for (const { session } of this.sessions.while(({ horizon }) => horizon <= now)) {
      const step = session.answered[session.taken];
      if (step !== undefined && step.horizon <= now && step.zxid <= lowest) next.push(step);
    }
    return next;
  }

  /** @returns The steps with the next zxid. No other change comes between them. */
  withNextZxid(): readonly Step[] {
    const lowest = this.byZxid.first?.zxid;
    return this.byZxid.while(({ zxid }) => zxid === lowest);
  }

  /** @returns The step that has waited longest. */
  overdue(): Step | null {
    return this.byReply.first;
  }

  /** Takes a step that changes nothing, and rules nothing out. The rest of any order that has it later stays valid. */
  takeIfHarmless(step: Step): boolean {
    if (isChange(step) || (step.zxid > 0 && step.zxid !== this.zxid) || ruledOutBy(step).length > 0)
      return false;
    const mark = this.tree.changes.length;
    if (!this.tree.apply(step)) return false;
    const isHarmless = this.tree.changes.length === mark;
    if (isHarmless) this.add(step, [], mark);
    else this.tree.undo(mark);
    return isHarmless;
  }

  /** @returns False if the step cannot come next, or would leave a reply without an explanation. */
  take(step: Step): boolean {
    const mark = this.tree.changes.length;
    if (!this.mayCome(step) || !this.tree.apply(step)) return false;
    const ruledOut = ruledOutBy(step);
    this.add(step, ruledOut, mark);
    const isHopeless =
      this.tree.changes.slice(mark).some(({ znode, writer }) => this.needs.isHopeless(znode, writer)) ||
      ruledOut.some(({ parts }) => parts.some((part) => this.needs.isHopeless(part.znode, part)));
    if (isHopeless) this.shortenTo(this.length - 1);
    return !isHopeless;
  }

  shortenTo(length: number): void {
    while (this.taken.length > length) {
      const { step, ruledOut, mark, zxid } = this.taken.pop() as Taken;
      for (const closed of [step, ...ruledOut].reverse()) this.setOpen(closed, 'open');
      this.count(step, -1);
      this.tree.undo(mark);
      this.zxid = zxid;
    }
  }

  private mayCome(step: Step): boolean {
    const { kind, session, rank, zxid } = step;
    if (kind === 'lost' && session !== null && session.taken < rank) return false;
    // A server that has seen the end of a session answers none of its requests.
    if (kind === 'end' && session !== null && session.taken < session.answered.length) return false;
    // Replies with the same zxid show the same state.
    const isAmongEqualZxids = this.zxid === this.byZxid.first?.zxid;
    return !isAmongEqualZxids || !isChange(step) || (zxid === 0 && !this.hasAllZxids);
  }

  private add(step: Step, ruledOut: readonly Step[], mark: number): void {
    this.taken.push({ step, ruledOut, mark, zxid: this.zxid });
    this.setOpen(step, 'closed');
    for (const lost of ruledOut) this.setOpen(lost, 'closed');
    this.count(step, 1);
    this.zxid = Math.max(this.zxid, step.zxid);
  }

  private count({ to, session }: Step, difference: number): void {
    if (to === Infinity || session === null) return;
    session.taken += difference;
    this.answered += difference;
  }

  private setOpen(step: Step, state: 'open' | 'closed'): void {
    const { links, id } = step;
    step.isOpen = state === 'open';
    toggle(this.tree.hash, -1, id, 0);
    if (step.isOpen) for (let index = links.length; index-- > 0;) (links[index] as Link<unknown>).restore();
    else for (const link of links) link.remove();
  }
}

export const isChange = ({ kind, parts }: Step): boolean =>
  kind === 'end' || parts.some(({ operation }) => changes(operation) && operation.outcome !== 'failed');

/** The writes of a session keep their order, and none follows its end. A request also happens under only one of its possible names. */
function ruledOutBy(step: Step): readonly Step[] {
  const { kind, session, horizon, request } = step;
  if (kind === 'read' || session === null) return [];
  return session.lost.filter(
    (lost) =>
      lost.isOpen && lost !== step && (kind === 'end' || lost.horizon < horizon || lost.request === request),
  );
}
