/**
 * A loop that uses up the events of a run may end with its fault. While voters have no leader, they and a server without a vote may answer each
 * other without a pause, in ZooKeeper as here (ZOOKEEPER-3534). A learner whose disk is full joins and fails again and again.
 */
import { recoveryBoundMs } from '../../../model/index.ts';
import { isValidVoter } from '../../../model/server/server.ts';
import type { RunDescription } from '../../story/resolve/resolved.ts';
import type { Loop } from '../../text/account.ts';
import { isOwed } from '../owed.ts';
import type { PlayOptions } from '../play.ts';
import type { ZabRun } from '../runWith.ts';
import { serverAt } from '../serverFacts.ts';
import type { Account, Remark } from './account.ts';
import { LOOP } from './accountOf.ts';
import { hasQuorum } from './leaderless.ts';
import { loopIn } from './loop.ts';

/** Follows one run. */
export class PassingLoops {
  private readonly description: RunDescription;
  /** By then all steps have begun, and all faults that end by themselves have ended. */
  private readonly lastUs: number;
  private readonly kinds: 'votes' | 'any';
  /** The first of each kind. */
  private readonly seen = new Map<string, Remark>();
  private hasSpare = true;

  constructor(description: RunDescription, kinds: 'votes' | 'any') {
    const { steps } = description;
    this.kinds = kinds;
    this.description = description;
    const latest = (usOf: (moment: (typeof steps)[number]['moment']) => number): number =>
      steps.reduce((us, { moment }) => Math.max(us, usOf(moment)), 0);
    this.lastUs =
      latest((one) => (one.kind === 'every' ? one.fromUs : one.kind === 'at' ? one.us : 0)) +
      latest((one) => (one.kind === 'every' || one.kind === 'at' ? 0 : one.us));
  }

  readonly atLimit: NonNullable<PlayOptions['atLimit']> = (run) => {
    const loop = loopIn(run);
    // A loop may have ended a moment ago.
    if (loop === null && this.hasSpare) {
      this.hasSpare = false;
      return 'more';
    }
    const { nowUs: atUs } = run.world;
    const isOfVotes = loop !== null && isWithNonVoter(loop, run);
    if (loop === null || !(isOfVotes || (this.kinds === 'any' && atUs <= this.lastUs))) return 'cutShort';
    const name = `${LOOP} ${isOfVotes ? 'of votes' : 'during a fault'}`;
    const id = isOfVotes ? 'account.endlessVotes' : 'account.passingLoop';
    const text = { id, params: { ...loop, seed: this.description.seed } } as const;
    if (!this.seen.has(name))
      this.seen.set(name, {
        kind: 'run',
        name,
        topic: 'loop',
        outcome: 'missed',
        isOptional: true,
        text,
        atUs,
      });
    this.hasSpare = true;
    return atUs <= this.lastUs || isOwed(run) || this.mayRecover(run) ? 'more' : 'end';
  };

  /** Whether each server has a quorum within reach, and time is left: what a fault has held up may arrive seconds after its end. */
  private mayRecover(run: ZabRun): boolean {
    const states = run.world.states();
    const running = states.servers.flatMap((id) => serverAt(states, id) ?? []);
    const near = (from: number): readonly number[] =>
      running.flatMap(({ id }) => (id === from || states.isLinked(from, id) ? [id] : []));
    return running.every(
      ({ id, config }) =>
        run.world.nowUs <= this.lastUs + 1_000 * recoveryBoundMs(config) &&
        hasQuorum(near(id), this.description.ensemble, run),
    );
  }

  /** It changes no verdict. */
  get account(): Account {
    return [...this.seen.values()];
  }
}

/** @returns The loop of a run that was cut short, if its servers only answer each other's messages, and ZooKeeper's would not. */
export function stormIn(run: ZabRun): Loop | null {
  const loop = loopIn(run);
  if (loop === null || loop.message === null || isWithNonVoter(loop, run)) return null;
  const { servers, eventsPerSecond } = loop;
  const ticksMs = servers.map((id) => serverAt(run.world.states(), id)?.config.tickTime ?? 0);
  return (eventsPerSecond * Math.min(...ticksMs)) / 1_000 > EVENTS_PER_TICK_MAX ? loop : null;
}

/** Ten times what the pings of nine servers take. */
const EVENTS_PER_TICK_MAX = 500;

const isWithNonVoter = ({ message, servers }: Loop, { world }: ZabRun): boolean =>
  message === 'notification' &&
  servers.some((id) => {
    const server = serverAt(world.states(), id);
    return server !== null && servers.some((other) => !isValidVoter(server, other));
  });
