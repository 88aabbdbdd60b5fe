import { type Actor, type Vocabulary, World } from 'zablab/sim';

interface Words extends Vocabulary {
  readonly message: number;
  readonly item: never;
  readonly stored: never;
  readonly command: never;
  readonly observation: { readonly kind: 'received'; readonly number: number };
}

interface Counter {
  readonly id: number;
  received: number;
}

/** Process 1 sends a number to 2, and both send it back and forth, one higher each time. */
const counters: Actor<Counter, Words> = {
  init: (id) => ({ id, received: 0 }),
  copy: (state) => ({ ...state }),
  handle: (self, input, out) => {
    if (input.kind === 'boot' && self.id === 1) out.datagram(2, 1);
    if (input.kind !== 'datagram') return;
    self.received = input.message;
    if (self.received < 10) out.datagram(3 - self.id, self.received + 1);
  },
};

const world = World.create(counters, { seed: 'demo', processes: [1, 2] });
for (const process of [2, 1]) world.inject({ kind: 'start', process });
while (world.step(1_000_000));
console.log(world.stateOf(1)?.received, world.stateOf(2)?.received);
