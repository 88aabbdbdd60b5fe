/** What recipes need of a client, and what most of them do with it. The clients of `zablab run PROGRAM` fit. */

interface Known {
  /** Zxid of the transaction that created the znode. */
  readonly czxid: number;
  /** Of the one that wrote its data last. */
  readonly mzxid: number;
  readonly version: number;
  /** The session with which it ends. */
  readonly ephemeralOwner: string | null;
}

interface Creation {
  readonly ephemeral?: boolean;
  readonly sequential?: boolean;
}

interface Changes {
  create(path: string, data?: string, options?: Creation): Changes;
  delete(path: string, version?: number): Changes;
  setData(path: string, data: string, version?: number): Changes;
  commit(): Promise<unknown>;
}

export interface RecipeClient {
  /** `CONNECTED` while the client hears from a server. */
  readonly state: string;
  /** The id of the session. */
  readonly session: string;
  create(path: string, data?: string, options?: Creation): Promise<string>;
  delete(path: string, version?: number): Promise<void>;
  exists(path: string, watch?: boolean): Promise<Known | null>;
  getData(path: string, watch?: boolean): Promise<{ readonly data: string | null; readonly stat: Known }>;
  setData(path: string, data: string, version?: number): Promise<unknown>;
  getChildren(path: string, watch?: boolean): Promise<readonly string[]>;
  sync(path?: string): Promise<void>;
  transaction(): Changes;
  /** Of a watch or of the session. */
  nextEvent(): Promise<unknown>;
  sleep(ms: number): Promise<void>;
}

const PAUSE_MS = 200;

/** Whether it is an error of ZooKeeper with this name, such as `NONODE`. */
export const isError = (error: unknown, code: string): boolean =>
  error instanceof Error && 'code' in error && error.code === code;

/** Repeats a request that may be done twice, until the client is connected again or its session has expired. */
export async function again<Result>(zk: RecipeClient, ask: () => Promise<Result>): Promise<Result> {
  for (;;) {
    try {
      return await ask();
    } catch (error) {
      if (!isError(error, 'CONNECTIONLOSS')) throw error;
      await zk.sleep(PAUSE_MS);
    }
  }
}

/** @param look - Sets a watch, and returns null while what it waits for has not happened. It looks again after each event. */
export async function watchUntil<Found>(zk: RecipeClient, look: () => Promise<Found | null>): Promise<Found> {
  for (;;) {
    const found = await again(zk, look);
    if (found !== null) return found;
    await zk.nextEvent();
  }
}

/** Creates a persistent znode, if it does not exist. */
export async function ensure(zk: RecipeClient, path: string, data = ''): Promise<void> {
  try {
    await again(zk, () => zk.create(path, data));
  } catch (error) {
    if (!isError(error, 'NODEEXISTS')) throw error;
  }
}

/** Deletes a znode that may be gone already. @returns Whether it was certainly there until now. */
export async function deleteOnce(zk: RecipeClient, path: string): Promise<boolean> {
  try {
    await again(zk, () => zk.delete(path));
    return true;
  } catch (error) {
    if (!isError(error, 'NONODE')) throw error;
    // Perhaps the reply to the first request was lost.
    return false;
  }
}

/**
 * Waits until what this client asked before, without a reply, has happened or never will. Any write does that, even one that fails. `sync` does
 * not: a leader that has lost its quorum answers it at once, and the next leader may still do the write.
 */
export async function settle(zk: RecipeClient, folder: string): Promise<void> {
  await deleteOnce(zk, `${folder}/nothing`);
}

/** For a client that learns from znodes that its session has ended. */
export const sessionExpired = (why: string): Error =>
  Object.assign(new Error(`${why}: the session has expired`), { code: 'SESSIONEXPIRED' });

/** How often each client has called `commitOnce`. */
const commits = new WeakMap<RecipeClient, number>();

/**
 * Makes changes exactly once, even if replies are lost: an ephemeral znode that is created with them shows that they have happened.
 *
 * @param prefix - Of the path of that znode. The session and a count follow, so that no other call has it.
 * @throws The error of the change that failed.
 */
export async function commitOnce(
  zk: RecipeClient,
  prefix: string,
  change: (changes: Changes) => Changes,
): Promise<void> {
  const count = (commits.get(zk) ?? 0) + 1;
  commits.set(zk, count);
  const mark = `${prefix}-${zk.session}-${count}`;
  try {
    await again(zk, () => change(zk.transaction()).create(mark, '', { ephemeral: true }).commit());
  } catch (error) {
    // The first try has succeeded, so the second one fails.
    if ((await again(zk, () => zk.exists(mark))) === null) throw error;
  }
  await deleteOnce(zk, mark);
}
