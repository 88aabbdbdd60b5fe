/** Faults on one server. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { WorldFacts } from '../../../scenarios/story/intervention/possibleFaults.ts';
import type { Lab, Shown } from '../../state/lab.ts';
import type { ProcessId } from '../../../sim/index.ts';
import { ActionButton } from './ActionButton.tsx';
import {
  buttonActions,
  clockWords,
  actionKeys,
  diskActions,
  isLatency,
  isolate,
  linkActions,
  newAddress,
  type ProcessAction,
  processActions,
  type Unsynced,
  type Ways,
} from './faultActions.ts';
import { askingClients } from './clientRequests.ts';
import { RequestForm } from './RequestForm.tsx';
import { Sheet } from '../../parts/Sheet.tsx';
import { SelectField } from '../../parts/Select.tsx';
import { TextField } from './TextField.tsx';

interface ServerProps {
  readonly lab: Lab;
  readonly at: Shown;
  readonly facts: WorldFacts;
  readonly server: ProcessId;
}

const keyOf = (name: ProcessAction): string | undefined =>
  actionKeys.find(({ names }) => (names as readonly ProcessAction[]).includes(name))?.key;

export function ServerActions(props: ServerProps): JSX.Element {
  const { lab, at, facts, server } = props;
  const own = lab.words.value.rooms.faults;
  const here = processActions(facts, server, 'lost').filter(({ name }) => name !== 'powerOff');
  return (
    <>
      {here.map((action) => (
        // One place for each pair: the button that was pressed stays, and so does the focus.
        <ActionButton
          lab={lab}
          key={keyOf(action.name)}
          action={action}
          label={own[action.name]}
          keyName={keyOf(action.name)}
        />
      ))}
      <Sheet name="request" label={own.request} title={own.requestThrough({ server })}>
        {(close) => (
          <RequestForm
            lab={lab}
            at={at}
            clients={askingClients(at.state.clients, server)}
            through={server}
            close={close}
          />
        )}
      </Sheet>
      <Sheet name="more" label={own.more} title={own.moreOf({ server })}>
        {(close) => (
          <div class="sections">
            <Links {...props} close={close} />
            <Disk {...props} close={close} />
            <Power {...props} close={close} />
            <Clock {...props} close={close} />
          </div>
        )}
      </Sheet>
    </>
  );
}

interface SectionProps extends ServerProps {
  readonly close: () => void;
}

const losses: readonly Unsynced[] = ['lost', 'prefix', 'torn'];

function Buttons(
  props: SectionProps & { readonly group: 'process' | 'link' | 'disk'; readonly to?: ProcessId | undefined },
): JSX.Element {
  const { lab, facts, server, close, group, to } = props;
  return (
    <>
      {buttonActions(facts, group, server, to).map((action) => (
        <ActionButton
          lab={lab}
          key={action.name}
          action={action}
          label={lab.speech.value.tell({ id: 'fault.button', params: { name: action.name } })}
          onDone={close}
        />
      ))}
    </>
  );
}

function Power(props: SectionProps): JSX.Element {
  const { lab, facts, server, close } = props;
  const own = lab.words.value.rooms.faults;
  const [unsynced, setUnsynced] = useState<Unsynced>('lost');
  const action = processActions(facts, server, unsynced).find(({ name }) => name === 'powerOff');
  return (
    <fieldset class="section">
      <legend>{own.power}</legend>
      <SelectField
        label={own.unsynced}
        value={unsynced}
        among={losses}
        set={setUnsynced}
        textOf={(name) => own.unsyncedNames[name]}
      />
      <div class="actions">
        {action === undefined ? null : (
          <ActionButton lab={lab} action={action} label={own.powerOff} onDone={close} />
        )}
        <Buttons {...props} group="process" />
      </div>
    </fieldset>
  );
}

const allWays: readonly Ways[] = ['both', 'there', 'back'];

function Links(props: SectionProps): JSX.Element {
  const { lab, facts, server, close } = props;
  const own = lab.words.value.rooms.faults;
  const others = facts.servers.map(({ id }) => id).filter((id) => id !== server);
  const [chosen, setChosen] = useState<ProcessId | null>(null);
  const [ways, setWays] = useState<Ways>('both');
  const [latency, setLatency] = useState('200ms');
  const to = chosen !== null && others.includes(chosen) ? chosen : others[0];
  const actions = to === undefined ? [] : linkActions(facts, [server, to], ways, latency.trim());
  const offered = actions.filter(({ name }) => name !== 'delay' || isLatency(latency));
  return (
    <fieldset class="section">
      <legend>{own.links}</legend>
      <div class="choices">
        <SelectField label={own.to} value={to} among={others} set={setChosen} />
        <SelectField
          label={own.ways}
          value={ways}
          among={allWays}
          set={setWays}
          textOf={(name) => own.waysNames[name]({ from: server, to: to ?? 0 })}
        />
        <LatencyField lab={lab} latency={latency} set={setLatency} />
      </div>
      <div class="actions">
        {offered.map((action) => (
          <ActionButton lab={lab} key={action.name} action={action} label={own[action.name]} onDone={close} />
        ))}
        <Buttons {...props} group="link" to={to} />
        <ActionButton lab={lab} action={isolate(facts, server)} label={own.isolate} onDone={close} />
        <ActionButton
          lab={lab}
          action={newAddress(facts, server)}
          label={own.newAddress({ server })}
          onDone={close}
        />
      </div>
    </fieldset>
  );
}

interface LatencyProps {
  readonly lab: Lab;
  readonly latency: string;
  readonly set: (latency: string) => void;
}

function LatencyField({ lab, latency, set }: LatencyProps): JSX.Element {
  const own = lab.words.value.rooms.faults;
  return (
    <TextField
      label={own.latency}
      size={8}
      maxLength={40}
      value={latency}
      set={set}
      placeholder={own.latencyHelp}
      aria-invalid={!isLatency(latency)}
    >
      {isLatency(latency) ? null : (
        <small class="reason" role="alert">
          {own.badLatency}
        </small>
      )}
    </TextField>
  );
}

function Disk(props: SectionProps): JSX.Element {
  const { lab, facts, server, close } = props;
  const own = lab.words.value.rooms.faults;
  const [latency, setLatency] = useState('50ms');
  const actions = diskActions(facts, server, latency.trim());
  const offered = actions.filter(({ name }) => name !== 'slowDisk' || isLatency(latency));
  return (
    <fieldset class="section">
      <legend>{own.disk}</legend>
      <div class="choices">
        <LatencyField lab={lab} latency={latency} set={setLatency} />
      </div>
      <div class="actions">
        {offered.map((action) => (
          <ActionButton lab={lab} key={action.name} action={action} label={own[action.name]} onDone={close} />
        ))}
        <Buttons {...props} group="disk" />
      </div>
    </fieldset>
  );
}

function Clock({ lab, server, close }: SectionProps): JSX.Element {
  const own = lab.words.value.rooms.faults;
  const [rate, setRate] = useState('100');
  const [jump, setJump] = useState('');
  const words = clockWords(server, rate, jump);
  return (
    <fieldset class="section">
      <legend>{own.clock}</legend>
      <div class="choices">
        <TextField label={own.rate} size={6} maxLength={12} inputMode="decimal" value={rate} set={setRate} />
        <TextField
          label={own.jump}
          size={8}
          maxLength={20}
          placeholder={own.jumpHelp}
          value={jump}
          set={setJump}
        />
      </div>
      {words === null ? (
        <small class="reason" role="alert">
          {own.badClock}
        </small>
      ) : (
        <div class="actions">
          <ActionButton lab={lab} action={{ words, reason: null }} label={own.setClock} onDone={close} />
        </div>
      )}
    </fieldset>
  );
}
