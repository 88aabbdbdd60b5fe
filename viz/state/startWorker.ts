/** The worker with the simulator. The page that is one file has another way to start it. */
export const startWorker = (): Worker =>
  new Worker(new URL('../worker/worker.ts', import.meta.url), { type: 'module' });
