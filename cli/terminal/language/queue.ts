/** Texts about campaigns on several machines: English. */

export const queueInEnglish = {
  'wrong.queuePackages': () => '--queue needs two packages: npm install bullmq@6 ioredis@6',
  'wrong.queue': (p: { option: string }) =>
    `${p.option}: expected the address of a Redis server, such as redis://localhost:6379 or redis://:PASSWORD@HOST:PORT/DATABASE`,
  'wrong.queueTls': (p: { queue: string; why: string }) =>
    `--queue ${p.queue}: no TLS connection to this server (${p.why}); write redis:// for a server without TLS`,
  'wrong.queueDatabase': (p: { queue: string }) =>
    `--queue ${p.queue}: this Redis server has no database of that number`,
  'wrong.laterFormat': (p: { path: string; found: number; known: number }) =>
    `${p.path}: this file has format version ${p.found}; this version of zablab reads up to version ${p.known}`,
  'queue.away': (p: { queue: string }) => `${p.queue}: Redis does not answer; waiting for it to return`,
  'queue.back': (p: { queue: string }) => `${p.queue}: Redis is back`,
  'queue.noWorker': (p: { build: string; other: string | null }) =>
    `waiting for a worker of build ${p.build}${p.other === null ? '' : `; one of build ${p.other} is connected, and gets no runs`}`,
  'queue.declined': (p: { worker: string; why: string }) => `worker ${p.worker} declines the runs: ${p.why}`,
  'queue.allDecline': () =>
    'all workers have declined the runs; waiting for a worker with the same files as this search',
  'wrong.queueAbsent': (p: { queue: string; why: string }) =>
    `--queue ${p.queue}: no Redis server answers (${p.why}); start one with "redis-server"`,
  'wrong.queuePassword': (p: { queue: string }) =>
    `--queue ${p.queue}: Redis refuses the password: write redis://:PASSWORD@HOST:PORT`,
  'wrong.queueFull': (p: { queue: string }) =>
    `--queue ${p.queue}: Redis is full (maxmemory); give it more memory and run the command again to resume`,
  'wrong.queueRefuses': (p: { queue: string; text: string }) =>
    `--queue ${p.queue}: Redis answers "${p.text}"; when that is fixed, run the command again to resume`,
  'wrong.queueCluster': (p: { queue: string }) =>
    `--queue ${p.queue}: this is a Redis Cluster, which zablab cannot use; give the address of a single Redis server`,
  'wrong.queueGone': (p: { queue: string }) =>
    `--queue ${p.queue}: Redis has been away for ten minutes; when it is back, run the command again to resume`,
  'wrong.resultsForgotten': () =>
    'missing results: give a file that "zablab fuzz --results FILE" has written',
  'wrong.noResults': (p: { path: string }) =>
    `${p.path}: expected results of "zablab fuzz --results FILE", found something else`,
};
