/** Locks, leaders and masters: while the session of a holder lives, no later holder begins. */
import type { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { type RecipeClient, settle } from '../client.ts';
import { becomeLeader } from '../election.ts';
import { doAsMaster } from '../jobMaster.ts';
import { acquireLock, type Lock } from '../lock.ts';
import { acquireReadLock, acquireWriteLock } from '../readWriteLock.ts';
import { acquireSimpleLock } from '../simpleLock.ts';
import { all, type Clients, prepare, someMs, type Trial } from './trial.ts';

interface Turn {
  readonly token: number;
  readonly mode: 'alone' | 'shared';
}

class Turns {
  private readonly choices: RandomChoices;
  private readonly begun: Turn[] = [];

  constructor(choices: RandomChoices) {
    this.choices = choices;
  }

  begin(token: number, mode: Turn['mode']): Turn {
    if (this.begun.some((other) => other.token === token)) throw new Error('two holders have the same token');
    const turn = { token, mode };
    this.begun.push(turn);
    return turn;
  }

  /** Whether fencing would refuse this holder now. That is right only if its session has expired. */
  isOvertaken({ token, mode }: Turn): boolean {
    return this.begun.some((other) => other.token > token && (mode === 'alone' || other.mode === 'alone'));
  }

  async take(zk: RecipeClient, { token, release }: Lock, mode: Turn['mode'] = 'alone'): Promise<void> {
    const turn = this.begin(token, mode);
    await zk.sleep(someMs(this.choices));
    if (this.isOvertaken(turn)) await requireExpired(zk);
    await release();
  }
}

/** @throws SESSIONEXPIRED if all is well: only a session that lives gets an answer to a write. */
async function requireExpired(zk: RecipeClient): Promise<never> {
  await settle(zk, '/lock');
  throw new Error('two clients have the lock at the same time, and the session of the first one lives');
}

async function turnsIn(clients: Clients, folder: string, choices: RandomChoices): Promise<Turns> {
  await prepare(clients, folder);
  return new Turns(choices);
}

export const lock: Trial = async (clients, choices) => {
  const turns = await turnsIn(clients, '/lock', choices);
  await all(clients, async (zk, name) => turns.take(zk, await acquireLock(zk, '/lock', name)));
};

export const simpleLock: Trial = async (clients, choices) => {
  const turns = new Turns(choices);
  await all(clients, async (zk) => {
    // Twice, so that most releases have a next holder and a client that still waits.
    for (let turn = 0; turn < 2; turn++) await turns.take(zk, await acquireSimpleLock(zk, '/lock'));
  });
};

export const readWriteLock: Trial = async (clients, choices) => {
  const turns = await turnsIn(clients, '/lock', choices);
  await all(clients, async (zk, name) => {
    for (const mode of choices.shuffled(['shared', 'alone'] as const)) {
      const acquire = mode === 'shared' ? acquireReadLock : acquireWriteLock;
      await turns.take(zk, await acquire(zk, '/lock', name), mode);
    }
  });
};

export const election: Trial = async (clients, choices) => {
  const turns = await turnsIn(clients, '/election', choices);
  await all(clients, async (zk, name) => {
    const { term, resign } = await becomeLeader(zk, '/election', name);
    await turns.take(zk, { token: term, release: resign });
  });
};

const STEPS = 5;

export const jobMaster: Trial = async (clients, choices) => {
  const turns = await turnsIn(clients, '/master', choices);
  let done = 0;
  await all(clients, (zk, name) => {
    let turn: Turn | undefined;
    return doAsMaster(zk, '/master', name, async (term) => {
      if (zk.state !== 'CONNECTED') throw new Error('a master continues without a connection');
      turn ??= turns.begin(term, 'alone');
      await zk.sleep(200);
      if (turns.isOvertaken(turn)) await requireExpired(zk);
      return ++done >= STEPS;
    });
  });
};
