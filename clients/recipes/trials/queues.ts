/** Queues: each item is taken once, in order, and is lost only with the session that took it. */
import type { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import { OnlyOnce } from '../conditions.ts';
import { put, take } from '../queue.ts';
import { all, type Clients, NAMES, persist, prepare, type Trial } from './trial.ts';

const ITEMS = 4;
const CONSUMERS = NAMES.slice(0, 2);
/** The item that ends a consumer, and its priority. */
const OVER = 'over';
const LAST = 999;

class Items {
  private readonly clients: Clients;
  /** Of each item. Smaller ones must be taken first; items that were put at the same time have no order. */
  private readonly ranks: number[] = [];
  private readonly certain: string[] = [];
  private readonly taken: string[] = [];
  private isOver = false;

  constructor(clients: Clients) {
    this.clients = clients;
  }

  async produce(priorities: number, choices: RandomChoices): Promise<void> {
    await persist(this.clients, 'producer', async (zk, name) => {
      // Whether an item was put by a session that has expired is not known, so it is not put again.
      while (this.ranks.length < ITEMS) {
        const before = this.ranks.length;
        const putOne = async (): Promise<void> => {
          const priority = choices.below(priorities);
          const item = String(this.ranks.push(priority * ITEMS + before) - 1);
          await put(zk, '/queue', name, item, priority);
          this.certain.push(item);
        };
        await Promise.all(Array.from({ length: choices.between(1, 2) }, putOne));
      }
      this.isOver = true;
      for (const _ of CONSUMERS) await put(zk, '/queue', name, OVER, LAST);
    });
  }

  async consume(): Promise<void> {
    const once = new OnlyOnce('is taken');
    const lostSessions = await all(
      this.clients,
      async (zk, name, lost) => {
        // The session before may have taken its last item.
        if (lost > 0 && this.isOver) await put(zk, '/queue', name, OVER, LAST);
        for (let last = 0; ;) {
          const item = await take(zk, '/queue', name);
          if (item === OVER) return;
          once.happens(item);
          this.taken.push(item);
          const rank = this.ranks[Number(item)] ?? -1;
          if (rank < last) throw new Error('an item is taken out of order');
          last = rank;
        }
      },
      CONSUMERS,
    );
    if (this.certain.filter((item) => !this.taken.includes(item)).length > lostSessions)
      throw new Error('an item was put and is never taken');
  }
}

export const queue: Trial = async (clients, choices) => {
  await prepare(clients, '/queue');
  const items = new Items(clients);
  await Promise.all([items.produce(1, choices), items.consume()]);
};

/** Priorities order only the items that are there, so all are put first. */
export const priorityQueue: Trial = async (clients, choices) => {
  await prepare(clients, '/queue');
  const items = new Items(clients);
  await items.produce(3, choices);
  await items.consume();
};
