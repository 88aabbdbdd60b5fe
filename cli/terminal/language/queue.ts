/** Texts about campaigns on several machines: English. */

export const queueInEnglish = {
  'wrong.queuePackages': () => '--queue needs two packages: npm install bullmq@6 ioredis@5',
  'wrong.queue': (p: { word: string }) =>
    `--queue: expected the address of a Redis server such as redis://localhost:6379, found "${p.word}"`,
  'wrong.queueAbsent': (p: { queue: string; why: string }) =>
    `--queue ${p.queue}: no Redis server answers (${p.why}); start one with "redis-server"`,
  'wrong.queuePassword': (p: { queue: string }) =>
    `--queue ${p.queue}: Redis refuses the password: write redis://:PASSWORD@HOST:PORT`,
  'wrong.queueFull': (p: { queue: string }) =>
    `--queue ${p.queue}: Redis is full (maxmemory); give it more memory and run the command again to resume`,
  'wrong.queueGone': (p: { queue: string }) =>
    `--queue ${p.queue}: Redis has gone away; when it is back, run the command again to resume`,
  'wrong.resultsForgotten': () =>
    'missing results: give a file that "zablab fuzz --results FILE" has written',
  'wrong.noResults': (p: { path: string }) =>
    `${p.path}: expected results of "zablab fuzz --results FILE", found something else`,
};
