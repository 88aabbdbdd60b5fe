/** Queues: each item is taken by one client. */
import { commitOnce, isError, type RecipeClient, watchUntil } from './client.ts';
import { numbered } from './line.ts';

const ITEM = 'item-';
const PRIORITY_DIGITS = 3;
const PRIORITY_MAX = 999;

/**
 * Adds an item to a queue.
 *
 * @param id - No other client may have it.
 * @param priority - 0 to 999: smaller ones are taken first, equal ones in the order in which they came.
 */
export async function put(
  zk: RecipeClient,
  queue: string,
  id: string,
  item: string,
  priority = 0,
): Promise<void> {
  if (!Number.isInteger(priority) || priority < 0 || priority > PRIORITY_MAX)
    throw new RangeError(
      `put: the priority must be an integer from 0 to ${PRIORITY_MAX}, and is ${priority}`,
    );
  const name = `${ITEM}${String(priority).padStart(PRIORITY_DIGITS, '0')}-`;
  await commitOnce(zk, `${queue}-put-${id}`, (changes) =>
    changes.create(`${queue}/${name}`, item, { sequential: true }),
  );
}

/** @returns The first item, once there is one. If this client dies before it has used the item, the item is lost. */
export async function take(zk: RecipeClient, queue: string, id: string): Promise<string> {
  for (;;) {
    const path = await watchUntil(zk, async () => {
      const items = (await numbered(zk, queue, true)).filter((name) => name.startsWith(ITEM));
      // By priority; those of the same priority are in order already.
      const [first] = items.toSorted((a, b) => priorityOf(a) - priorityOf(b));
      return first === undefined ? null : `${queue}/${first}`;
    });
    try {
      const { data } = await zk.getData(path);
      await commitOnce(zk, `${queue}-take-${id}`, (changes) => changes.delete(path));
      return data ?? '';
    } catch (error) {
      // Another client was faster, or the item has to be read again.
      if (!isError(error, 'NONODE') && !isError(error, 'CONNECTIONLOSS')) throw error;
    }
  }
}

const priorityOf = (name: string): number => Number(name.slice(ITEM.length, ITEM.length + PRIORITY_DIGITS));
