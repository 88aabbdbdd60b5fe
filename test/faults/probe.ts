/** Processes that try the network, their disk, their clock and their thread, and report what has worked in time. */
import { lastingCommands } from '../../model/protocol/lastingCommands.ts';

export const IDS = [1, 2, 3, 4, 5];
const PORTS = ['election', 'quorum'];
const PROMPT_US = 20_000;
/** Longer than a flap's period. */
const DIALS = [0, 80_000, 160_000, 240_000];
/** A loss of 90 % hits one of so many. */
const PACKETS = 6;

function begin(self, input, out) {
  self.begunUs = input.elapsedUs;
  out.post('prep', 'work');
  out.append('record');
  out.sync();
  out.setTimer('clock', 80_001);
  if (!self.isLagging) out.observe({ kind: 'no lag' });
}

export const prober = {
  init: () => ({ isLagging: false }),
  copy: (self) => ({ ...self }),
  threads: { byDefault: () => 'prep', of: (_self, input) => (input === 'channel' ? 'prep' : null) },
  commands: lastingCommands,
  handle(self, input, out) {
    if (input.kind === 'boot') for (const port of PORTS) out.listen(port);
    else if (input.kind === 'post') out.observe({ kind: 'thread' });
    else if (input.kind === 'disk' && !input.failed && input.elapsedUs - self.begunUs < PROMPT_US)
      out.observe({ kind: input.operation });
    else if (input.kind === 'timer') out.observe({ kind: 'clock' });
    else if (input.kind === 'message') out.observe({ kind: `${input.message.port} from ${input.peer}` });
    else if (input.kind === 'connected')
      for (let count = 0; count < PACKETS; count++)
        out.send(input.connection, { type: 'commit', port: input.port });
    else if (input.kind === 'command') {
      if (input.command.do === 'lag') self.isLagging = input.command.us > 0;
      else if (input.command.do === 'begin') begin(self, input, out);
      else
        for (const peer of input.command.peers ?? [])
          for (const port of PORTS) out.open(peer, port, 1_000_000);
    }
  },
};

/** @returns What works in forks of a world, such as "3: quorum from 1". */
export function working(original): ReadonlySet<string> {
  const counts = new Map<string, number>();
  const add = (name) => counts.set(name, (counts.get(name) ?? 0) + 1);
  const wait = (world, us, prefix = '') => {
    const untilUs = world.nowUs + us;
    while (world.step(untilUs))
      for (const { kind, process, data } of world.seen)
        if (
          prefix !== null &&
          data.kind === kind &&
          (kind !== 'clock' || world.nowUs === original.nowUs + 80_001)
        )
          add(`${prefix}${process}: ${kind}`);
    world.waitUntil(untilUs);
  };
  const dial = (world, process) =>
    world.inject({ kind: 'command', process, command: { peers: IDS.filter((id) => id !== process) } });
  const world = original.fork();
  for (const process of IDS) world.inject({ kind: 'command', process, command: { do: 'begin' } });
  for (const us of DIALS) {
    wait(world, original.nowUs + us - world.nowUs, us === 0 ? '' : null);
    const fork = world.fork();
    for (const process of IDS) dial(fork, process);
    wait(fork, PROMPT_US);
  }
  for (const process of IDS) {
    world.inject({ kind: 'powerOff', process, unsynced: 'lost' });
    if (world.diskOf(process).contents.log.length > 0) add(`${process}: durable`);
  }
  // Only a process that starts looks up names.
  const fresh = original.fork();
  fresh.inject({ kind: 'restart', process: 5 });
  dial(fresh, 5);
  wait(fresh, PROMPT_US, 'new ');
  const needed = (name) =>
    name.includes('from') ? PACKETS * (name.startsWith('new') ? 1 : DIALS.length) : 1;
  return new Set([...counts].flatMap(([name, count]) => (count >= needed(name) ? name : [])));
}
