/** The types that this protocol adds to those of the kernel. */
import type { Outbox } from '../sim/index.ts';
import type { ClientCommand } from './client/command.ts';
import type { DisturbCommand, StallCommand } from './client/faults/clientFault.ts';
import type { ZabItem, ZabMessage, ZabStored } from './message.ts';
import type { ZabObservation } from './observation.ts';

export interface ZabVocabulary {
  readonly message: ZabMessage;
  readonly item: ZabItem;
  readonly stored: ZabStored;
  readonly observation: ZabObservation;
  readonly command:
    | ClientCommand
    | DisturbCommand
    | StallCommand
    | { readonly do: 'expire'; readonly session: string };
}

export type ZabOutbox = Outbox<ZabVocabulary>;

/** What a client uses of it. */
export type ClientOutbox = Pick<
  ZabOutbox,
  'send' | 'close' | 'open' | 'resolve' | 'setTimer' | 'cancelTimer' | 'draw' | 'observe'
>;
