/** The transport of a story's client: the outbox of the kernel, for one input. */
import { CLIENT_PORT } from '../configuration/ports.ts';
import type { ClientOutbox } from '../server/vocabulary.ts';
import type { Client } from './clientState.ts';
import type { Transport } from './failover.ts';
import type { ClientTimer, StoryPolicy } from './policy.ts';

export class KernelTransport implements Transport {
  readonly policy: StoryPolicy;
  readonly servers: readonly number[];
  private readonly client: Client;
  private readonly out: ClientOutbox;

  constructor(client: Client, policy: StoryPolicy, out: ClientOutbox) {
    this.policy = policy;
    this.servers = client.servers;
    this.client = client;
    this.out = out;
  }

  dial(server: number, timeoutUs: number): number {
    if (this.policy.resolvesNames) this.out.resolve(server);
    return this.out.open(server, CLIENT_PORT, this.policy.dialTimeoutUs ?? timeoutUs);
  }

  close(connection: number): void {
    this.out.close(connection);
  }

  setTimer(timer: ClientTimer, us: number): void {
    this.out.setTimer(this.policy.timers[timer], us);
  }

  cancelTimer(timer: ClientTimer): void {
    this.out.cancelTimer(this.policy.timers[timer]);
  }

  random(bound: number): number {
    this.out.draw(1); // Replaces the word with the next input.
    return Math.floor((this.client.randomWord / 4_294_967_296) * bound);
  }
}
