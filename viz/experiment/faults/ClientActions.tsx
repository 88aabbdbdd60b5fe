/** Faults on a client, and the requests that it can send. */
import type { JSX } from 'preact';
import type { Lab, Shown } from '../../state/lab.ts';
import type { ClientView } from '../../trace/clientView.ts';
import { ActionButton } from './ActionButton.tsx';
import { RequestForm } from './RequestForm.tsx';
import { Sheet } from '../../parts/Sheet.tsx';

/** Longer than the timeout that clients ask for: the session expires meanwhile. */
const PAUSE = ' for 10s';

interface ClientActionsProps {
  readonly lab: Lab;
  readonly at: Shown;
  readonly client: ClientView;
}

export function ClientActions({ lab, at, client }: ClientActionsProps): JSX.Element {
  const own = lab.words.value.rooms.faults;
  const { label, condition, session } = client;
  if (condition === 'dead') return <p class="quiet">{own.clientIsDead}</p>;
  const fault = (words: string, text: string): JSX.Element => (
    <ActionButton lab={lab} action={{ words, reason: null }} label={text} />
  );
  const act = (verb: string, text: string, more = ''): JSX.Element =>
    fault(`${verb} by ${label}${more}`, text);
  return (
    <>
      {typeof label === 'string' ? (
        <Sheet name="request" label={own.request} title={own.requestBy({ client: label })}>
          {(close) => <RequestForm lab={lab} at={at} clients={[label]} through={null} close={close} />}
        </Sheet>
      ) : null}
      {act('killClient', own.kill)}
      {condition === 'paused' ? null : act('pauseClient', own.pauseClient, PAUSE)}
      {fault(`disconnect ${label}`, own.disconnectClient)}
      {fault(`isolate ${label}${PAUSE}`, own.isolateClient)}
      {fault(`loseRequest ${label}`, own.loseRequest)}
      {fault(`loseReply ${label}`, own.loseReply)}
      {fault(`commitLate ${label}`, own.commitLate)}
      {session?.state === 'connected' ? act('closeSession', own.closeSession) : null}
    </>
  );
}
