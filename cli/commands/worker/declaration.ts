import { type Declaration, valued } from '../../arguments/declaration.ts';
import { workers } from '../../arguments/sharedOptions.ts';

export const workerCommand = {
  name: 'worker',
  group: 'find',
  title: 'do a share of the runs that "zablab fuzz --queue" distributes to several machines',
  options: {
    queue: valued(
      'URL',
      'redis://localhost:6379',
      'address of Redis, with a password if it has one: redis://:PASSWORD@HOST:PORT (default: ZABLAB_QUEUE)',
    ),
    workers,
  },
  examples: {
    'redis-server': 'start one Redis server',
    'zablab worker --queue redis://10.0.0.5:6379': 'start a worker on each machine',
    'zablab fuzz --queue redis://10.0.0.5:6379 --runs 1000000': 'start the search on one machine',
  },
  exitCodes: {
    0: 'stopped with Ctrl-C; other workers take over the remaining runs',
    2: 'Redis does not answer when the worker starts, or refuses its requests',
  },
} as const satisfies Declaration;
