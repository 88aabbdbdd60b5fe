/** A client by click: what it asks for, and through which server. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { ProcessId } from '../../../sim/index.ts';
import { lessMotion } from '../../state/lessMotion.ts';
import type { Lab, Shown } from '../../state/lab.ts';
import { picked } from '../../tables/data/picked.ts';
import type { ClientLabel } from '../../trace/clientText.ts';
import {
  canAsk,
  newClientName,
  type RequestForm as Form,
  requestNames,
  requestWords,
} from './clientRequests.ts';
import { TextField } from './TextField.tsx';
import { SelectField } from '../../parts/Select.tsx';

interface RequestFormProps {
  readonly lab: Lab;
  readonly at: Shown;
  /** To choose from; the first is proposed. */
  readonly clients: readonly ClientLabel[];
  /** The server to use; null: the one that the client is connected to. */
  readonly through: ProcessId | null;
  readonly close: () => void;
}

/** A znode that no story has. */
const FIRST_PATH = '/test';

/** So that Read and Write find something with the form as it opens. */
const lastWritten = ({ replay, i }: Shown): string | undefined =>
  [...replay.summary.proposals.values()].findLast(({ row, written }) => row <= i && written !== null)?.written
    ?.path;

export function RequestForm({ lab, at, clients, through, close }: RequestFormProps): JSX.Element {
  const own = lab.words.value.rooms.faults;
  const [form, setForm] = useState<Form>(() => ({
    client: clients[0] ?? 1,
    path: picked.peek()?.replace(/^=/u, '') ?? lastWritten(at) ?? FIRST_PATH,
    data: '1',
    isEphemeral: false,
  }));
  const change = (fields: Partial<Form>): void => setForm({ ...form, ...fields });
  const newClient = newClientName(at.state.clients);
  const isReady = canAsk('get', form);
  return (
    <div class="requestForm">
      <div class="choices">
        {clients.length < 2 ? null : (
          <SelectField
            label={own.client}
            value={form.client}
            among={clients}
            set={(client) => change({ client })}
            textOf={(client) => (client === newClient ? own.newClient({ name: newClient }) : String(client))}
          />
        )}
        <TextField label={own.path} value={form.path} size={14} set={(path) => change({ path })} />
        <TextField label={own.data} value={form.data} size={8} set={(data) => change({ data })} />
        <label class="field">
          <input
            type="checkbox"
            checked={form.isEphemeral}
            onChange={({ currentTarget }) => change({ isEphemeral: currentTarget.checked })}
          />{' '}
          <span>{own.ephemeral}</span>
        </label>
      </div>
      {isReady ? null : (
        <small class="reason" role="alert">
          {own.badPath}
        </small>
      )}
      <div class="actions">
        {requestNames.map((name) => (
          <button
            type="button"
            key={name}
            aria-disabled={!canAsk(name, form)}
            onClick={() => {
              if (!canAsk(name, form)) return;
              close();
              void lab.act.interveneHere(requestWords(name, form, through), { plays: !lessMotion().matches });
            }}
          >
            {own.requests[name]}
          </button>
        ))}
      </div>
    </div>
  );
}
