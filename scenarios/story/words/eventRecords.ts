/** The records of all events and messages: those of the model, and what the kernel does to a process or a link. */
import { broadcastEvents, clientEvents, endEvents } from '../../../model/server/broadcastObservation.ts';
import { from } from '../../../model/server/commonFields.ts';
import { connectionEvents, electionEvents } from '../../../model/server/electionObservation.ts';
import {
  type Events,
  flag,
  integer,
  type Messages,
  oneOf,
  serverId,
  text,
} from '../../../model/server/field.ts';
import { membershipEvents } from '../../../model/server/membershipObservation.ts';
import { clientMessages, electionMessages, quorumPackets } from '../../../model/server/message.ts';
import type { ZabMessage, ZabObservation } from '../../../model/index.ts';
import {
  discoveryEvents,
  lifeEvents,
  synchronizationEvents,
} from '../../../model/server/recoveryObservation.ts';
import { sessionMessages } from '../../../model/server/sessions/messages.ts';
import { sessionEvents } from '../../../model/server/sessions/observation.ts';
import { threadNames } from '../../../model/server/vocabulary.ts';

const incarnation = integer('how many times the process has started');
const link = { from, to: serverId('the receiving server') };
const held = { name: text('the name of the held message'), ...link };

const kernelEvents = {
  start: { description: 'A process starts.', fields: { incarnation } },
  boot: {
    description: 'A process begins to work. The `startup` time of a server begins here.',
    fields: { incarnation },
  },
  kill: { description: 'A process is killed.', fields: {} },
  exit: { description: 'A process exits by itself.', fields: { code: integer('exit code') } },
  powerOff: {
    description: 'The machine of a server loses power.',
    fields: {
      unsynced: oneOf(['lost', 'prefix', 'torn'], 'what happens to writes that were not synced'),
      lost: integer('how many writes to the disk are lost'),
      torn: flag('whether the last record that is left is incomplete'),
    },
  },
  pause: { description: 'A process is paused.', fields: {} },
  resume: { description: 'A paused process resumes.', fields: {} },
  hang: {
    description: 'A thread of a server hangs, or continues.',
    fields: {
      thread: oneOf(threadNames, 'which thread'),
      isOver: flag('true if the thread continues, false if it begins to hang'),
    },
  },
  clockChange: {
    description: 'The clock of a server changes its rate, or jumps.',
    fields: {
      ratePpm: integer('the speed of the clock, in parts per million: 1,000,000 is normal speed'),
      jumpUs: integer('microseconds by which the clock jumps'),
    },
  },
  diskFault: {
    description: 'A disk becomes slow or faulty, or is repaired.',
    fields: {
      kind: oneOf(
        ['slow', 'fail', 'repair', 'fill', 'free', 'flip', 'wipe', 'lose', 'restore', 'lie', 'revert'],
        'what happens to the disk',
      ),
    },
  },
  linkCut: { seenBy: 'none', description: 'Messages from one server no longer reach another.', fields: link },
  linkHeal: { seenBy: 'none', description: 'Messages from one server reach another again.', fields: link },
  retransmitted: {
    seenBy: 'none',
    description: 'TCP retransmits data that was dropped on a cut link.',
    fields: { ...link, port: text('the port of the connection: election, quorum or client') },
  },
  messageHeld: { seenBy: 'none', description: 'A message is held back.', fields: held },
  messageReleased: { seenBy: 'none', description: 'A message that was held back is released.', fields: held },
} as const satisfies Events;

/** By their headings in `docs/reference/events.md`. */
export const eventGroups = {
  Election: electionEvents,
  Connections: connectionEvents,
  'Starts and disks': lifeEvents,
  Discovery: discoveryEvents,
  Synchronisation: synchronizationEvents,
  Broadcast: broadcastEvents,
  'The end of a role': endEvents,
  Clients: clientEvents,
  Reconfiguration: membershipEvents,
  Sessions: sessionEvents,
  Faults: kernelEvents,
};

type Group = (typeof eventGroups)[keyof typeof eventGroups];
type Entries<Records> = Records extends Events
  ? { [Kind in keyof Records]: Records[Kind] & { kind: Kind } }[keyof Records]
  : never;

/** Asks for each kind of observation that is in no group, so that it does not compile. */
type AllGrouped = Record<Exclude<ZabObservation['kind'], Entries<Group>['kind']>, unknown>;

export const eventRecords: Events = Object.fromEntries(
  Object.values<Events>(eventGroups satisfies AllGrouped).flatMap((group) => Object.entries(group)),
);

export const messageRecords: Messages = {
  ...electionMessages,
  ...quorumPackets,
  ...clientMessages,
  ...sessionMessages,
} satisfies Record<ZabMessage['type'], unknown>;
