/** A trial is a program that uses one recipe, and throws an error if the recipe does not keep its promise. */
import type { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { ensure, isError, type RecipeClient } from '../client.ts';

type Session = RecipeClient & { close(): Promise<void> };

export interface Clients {
  connect(): Promise<Session>;
  sleep(ms: number): Promise<void>;
}

export type Trial = (clients: Clients, choices: RandomChoices) => Promise<void>;

/** @param lost - How many sessions this client has lost before. */
type Work = (zk: Session, name: string, lost: number) => Promise<unknown>;

/** One begins like another, as the names of hosts do. */
export const NAMES = ['web', 'web-2', 'web-2-b'] as const;

/** A client that loses its session begins again with another one, as a real one does. @returns How many it has lost. */
export async function persist(clients: Clients, name: string, work: Work): Promise<number> {
  for (let lost = 0; ; lost++) {
    try {
      await work(await clients.connect(), name, lost);
      return lost;
    } catch (error) {
      if (!isError(error, 'SESSIONEXPIRED')) throw error;
    }
  }
}

/** One client for each name. @returns How many sessions they have lost. */
export async function all(clients: Clients, work: Work, names: readonly string[] = NAMES): Promise<number> {
  const lost = await Promise.all(names.map((name) => persist(clients, name, work)));
  return lost.reduce((sum, count) => sum + count);
}

export const prepare = (clients: Clients, path: string, data = ''): Promise<unknown> =>
  persist(clients, 'prepare', (zk) => ensure(zk, path, data));

/** Work can be shorter or longer than it takes a client to connect again. */
export const someMs = (choices: RandomChoices): number => choices.between(1, choices.pick([20, 1_500]));
