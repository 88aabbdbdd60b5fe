/** A port that a test can name before anything listens on it. */
import { createServer } from 'node:net';

/** Systems hand out ports from 32,768 up to those that listen on port 0, so no other test gets one of these by chance. */
const FIRST = 20_000;
/** Each worker of vitest has its own. `serve` takes the nine ports after the given one, too. */
const [PER_WORKER, STEP] = [500, 10];

let taken = 0;

const isFree = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer().once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });

export async function freePort(): Promise<number> {
  const own = FIRST + (Number(process.env['VITEST_POOL_ID'] ?? 0) % 25) * PER_WORKER;
  for (let tries = 0; tries < PER_WORKER / STEP; tries++) {
    const port = own + ((taken++ * STEP) % PER_WORKER);
    if (await isFree(port)) return port;
  }
  throw new Error(`no port is free from ${own} on`);
}
