/** The kind of moment that a line describes. The timeline has a sign for each. */
import type { Line } from '../../scenarios/run/narration/line.ts';
import { troubleIn } from '../../scenarios/run/narration/faultRow.ts';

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
}

export const momentOf = (line: Line): Moment => ({ line, kind: kindOf(line) });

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
    case 'line.leaderEstablished':
      return 'established';
    case 'line.steppedDown':
    case 'line.leaderLost':
      return 'ends';
    case 'line.committed':
    case 'line.committedMany':
    case 'line.applied':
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
    case 'line.propertyBroken':
    case 'line.brokenAsExpected':
      return 'broken';
    case 'line.startRefused':
    case 'line.protocolViolation':
    case 'line.notAsExpected':
    case 'line.stopped':
      return 'fault';
    default: {
      const trouble = troubleIn(line);
      return trouble === null ? 'other' : trouble === 'end' ? 'repaired' : 'fault';
    }
  }
}
