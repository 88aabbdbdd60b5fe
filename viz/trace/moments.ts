/** The kind of moment that a line describes. The list and the timeline mark it with the same sign. */
import { isDiskRepair, type Line } from '../../scenarios/index.ts';

type MomentKind =
  | 'start'
  | 'vote'
  | 'elected'
  | 'established'
  | 'ends'
  | 'commit'
  | 'client'
  | 'fault'
  | 'repaired'
  | 'broken'
  | 'other';

export interface Moment {
  readonly line: Line;
  readonly kind: MomentKind;
  /** The server that is elected or established. */
  readonly label: string;
}

export function momentOf(line: Line): Moment {
  const kind = kindOf(line);
  return { line, kind, label: kind === 'elected' || kind === 'established' ? String(line.node) : '' };
}

function kindOf(line: Line): MomentKind {
  switch (line.id) {
    case 'line.started':
    case 'line.booted':
      return 'start';
    case 'line.voteChanged':
    case 'line.roundAdopted':
      return 'vote';
    case 'line.elected':
    case 'line.joined':
      return line.params.state === 'LEADING' ? 'elected' : 'other';
    case 'line.leaderActive':
      return 'established';
    case 'line.steppedDown':
    case 'line.leaderLost':
      return 'ends';
    case 'line.committed':
    case 'line.committedMany':
    case 'line.delivered':
      return 'commit';
    case 'line.clientAsks':
    case 'line.clientAnswered':
    case 'line.clientRefused':
    case 'line.clientFails':
    case 'told.requestAnswered':
    case 'told.requestLost':
    case 'line.clientWritesMany':
    case 'line.clientWroteMany':
      return 'client';
    case 'line.linkChanged':
      return line.params.isCut ? 'fault' : 'repaired';
    case 'line.delayed':
      return line.params.latency === null ? 'repaired' : 'fault';
    case 'line.disk':
      return isDiskRepair(line.params.fault) ? 'repaired' : 'fault';
    case 'line.propertyBroken':
    case 'line.brokenAsExpected':
      return 'broken';
    default:
      return rareKindOf(line.id);
  }
}

function rareKindOf(id: Line['id']): MomentKind {
  switch (id) {
    case 'line.killed':
    case 'line.poweredOff':
    case 'line.paused':
    case 'line.exited':
    case 'line.bootRefused':
    case 'line.partitioned':
    case 'line.bridged':
    case 'line.ring':
    case 'line.majoritiesRing':
    case 'line.flapping':
    case 'line.cut':
    case 'line.reset':
    case 'line.forgotten':
    case 'line.packetsDropped':
    case 'line.moved':
    case 'line.held':
    case 'line.clockChanged':
    case 'line.badState':
    case 'line.notAsExpected':
      return 'fault';
    case 'line.healed':
    case 'line.resumed':
    case 'line.settled':
    case 'line.released':
      return 'repaired';
    default:
      return 'other';
  }
}
