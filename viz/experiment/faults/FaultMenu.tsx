/** Faults that can be injected at the cursor: on a server, a message in flight, or the network. */
import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { moment } from '../../../scenarios/text/format.ts';
import { Panel } from '../../parts/Panel.tsx';
import type { Selection } from '../../state/address.ts';
import type { Lab, Shown } from '../../state/lab.ts';
import { lazy } from '../../parts/lazy.tsx';
import { continuationAt } from '../../state/continuation.ts';
import { BranchBar } from '../branches/BranchBar.tsx';
import { clientText } from '../../trace/clientText.ts';
import { ClientActions } from './ClientActions.tsx';
import { whyNot } from './menuState.ts';
import { ActionButton } from './ActionButton.tsx';
import { factsOf, healAll } from './faultActions.ts';
import { stateWord } from './stateWord.ts';
import { messageName } from '../../picture/messageLook.ts';
import { MessageActions } from './MessageActions.tsx';
import { ServerActions } from './ServerActions.tsx';
import './faults.css';

const Console = lazy(() => import('../console/Console.tsx').then((file) => file.Console));

export function FaultMenu({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value.rooms.faults;
  const at = lab.shown.value;
  return (
    <Panel name="faults" title={own.title} isTitleHidden>
      {at === null ? null : <Menu lab={lab} at={at} />}
      <BranchBar lab={lab} note={at === null ? '' : noteAt(lab, at)} />
      <Commands lab={lab} />
    </Panel>
  );
}

function Commands({ lab }: { readonly lab: Lab }): JSX.Element {
  const isOpen = useSignal(false);
  return (
    <details
      class="commands"
      onToggle={({ currentTarget }) => {
        isOpen.value = currentTarget.open;
      }}
    >
      <summary>{lab.words.value.rooms.console.title}</summary>
      {isOpen.value ? <Console lab={lab} /> : null}
    </details>
  );
}

/** When it happens, and what becomes of the run. */
function noteAt({ words, request }: Lab, { i, row, replay }: Shown): string {
  const own = words.value.rooms.faults;
  const { continues } = continuationAt(replay, request.value.interventions, i);
  return own.note({ time: moment(row.t), continues });
}

function Menu({ lab, at }: { readonly lab: Lab; readonly at: Shown }): JSX.Element {
  const own = lab.words.value.rooms.faults;
  const facts = factsOf(at.state);
  const subject = lab.selection.value;
  const client = at.state.clients.find(({ id }) => subject?.kind === 'process' && subject.id === id);
  return (
    <>
      <div class="menuRow">
        <Target lab={lab} at={at} subject={subject} />
        {subject?.kind === 'process' ? (
          client === undefined ? (
            <ServerActions lab={lab} at={at} facts={facts} server={subject.id} key={subject.id} />
          ) : (
            <ClientActions lab={lab} at={at} client={client} key={client.id} />
          )
        ) : subject?.kind === 'message' ? (
          <MessageActions lab={lab} at={at} send={subject.send} />
        ) : (
          <>
            <ActionButton lab={lab} action={healAll(facts)} label={own.healAll} />
            {facts.held.map((name) => (
              <ActionButton
                lab={lab}
                key={name}
                action={{ words: `letGo ${name}`, reason: null }}
                label={`${own.release}: ${name}`}
              />
            ))}
          </>
        )}
      </div>
      <p class="reason" role="status">
        {whyNot.value === null ? '' : own.notNow({ reason: lab.speech.value.tell(whyNot.value) })}
      </p>
    </>
  );
}

interface TargetProps {
  readonly lab: Lab;
  readonly at: Shown;
  readonly subject: Selection;
}

/** This many messages are listed; in the picture there may be more. */
const MESSAGES_MAX = 30;

function Target({ lab, at, subject }: TargetProps): JSX.Element {
  const own = lab.words.value.rooms.faults;
  const { servers, clients, network } = at.state;
  const chosen = valueOf(subject);
  const messages = network.inFlight.slice(-MESSAGES_MAX);
  const isListed = subject?.kind !== 'message' || messages.some(({ send }) => send === subject.send);
  return (
    <label class="field target">
      <span class="unseen">{own.target}</span>
      <select
        id="target"
        value={chosen}
        onChange={({ currentTarget }) => lab.act.select(selectionFrom(currentTarget.value))}
      >
        <option value="">{own.network}</option>
        {servers.map((server) => (
          <option value={`s${server.id}`} key={server.id}>
            {own.server({ id: server.id, what: stateWord(lab, server) })}
          </option>
        ))}
        {clients.map(({ id, label }) => (
          <option value={`s${id}`} key={`s${id}`}>
            {clientText(label, own.clientWord)}
          </option>
        ))}
        {messages.map(({ send, from, to, message }) => (
          <option value={`m${send}`} key={`m${send}`}>
            {own.message({ name: messageName(message), from, to })}
          </option>
        ))}
        {isListed ? null : <option value={chosen}>{own.gone}</option>}
      </select>
    </label>
  );
}

const valueOf = (subject: Selection): string =>
  subject === null ? '' : subject.kind === 'process' ? `s${subject.id}` : `m${subject.send}`;

function selectionFrom(value: string): Selection {
  const number = Number(value.slice(1));
  if (value.startsWith('s')) return { kind: 'process', id: number };
  return value.startsWith('m') ? { kind: 'message', send: number } : null;
}
