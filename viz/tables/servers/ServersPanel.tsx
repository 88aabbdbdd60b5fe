/** The picture as tables: all servers, clients and messages at this moment. They can be selected here without a pointer. */
import type { JSX } from 'preact';
import type { Lab, OfShown } from '../../state/lab.ts';
import { tabPanel } from '../../parts/Panel.tsx';
import { Badge } from '../../picture/Badge.tsx';
import { leadershipAt } from '../../trace/leadership.ts';
import { clientRow, messageRows, serverRow } from './serverRows.ts';
import { ScrollTable } from '../../parts/ScrollTable.tsx';
import './servers.css';

const Tables = ({ lab, shown }: OfShown): JSX.Element => (
  <>
    <ServerTable lab={lab} shown={shown} />
    {shown.state.clients.length === 0 ? null : <ClientTable lab={lab} shown={shown} />}
    <Messages lab={lab} shown={shown} />
  </>
);

export const ServersPanel = tabPanel('servers', Tables, 'seen');

function ServerTable({ lab, shown }: OfShown): JSX.Element {
  const words = lab.words.value;
  const own = words.rooms.servers;
  const { leader } = leadershipAt(shown.replay.summary.leaders, shown.i);
  const rows = shown.state.servers.map((server) => serverRow(server, leader, shown.row.t, words));
  const hasTrouble = rows.some(({ disk }) => disk !== '');
  const headings = [
    words.server,
    words.state,
    words.phase,
    words.epoch,
    own.lastZxid,
    own.vote,
    ...(hasTrouble ? [own.disk] : []),
    own.waits,
  ];
  return (
    <ScrollTable
      label={own.serversCaption}
      name="serverTable"
      caption={own.serversCaption}
      headings={headings}
    >
      {rows.map((row) => (
        <tr
          key={row.id}
          class={[row.leads && 'leads', isProcess(lab, row.id) && 'selected'].filter(Boolean).join(' ')}
        >
          <th scope="row">
            <Badge look={row.look} fill={row.fill} />
            <Pick lab={lab} id={row.id} label={own.select({ server: row.id })} text={String(row.id)} />
          </th>
          <td>{row.state}</td>
          <td class="wrapped">{row.phase}</td>
          <td>{row.epoch}</td>
          <td class="strong">{row.zxid}</td>
          <td>{row.vote}</td>
          {hasTrouble ? <td>{row.disk}</td> : null}
          <td class="wrapped long">{row.waits}</td>
        </tr>
      ))}
    </ScrollTable>
  );
}

function ClientTable({ lab, shown }: OfShown): JSX.Element {
  const words = lab.words.value;
  const own = words.rooms.servers;
  const headings = [own.clientHeading, own.connectedTo, own.lastRequest, own.answer];
  return (
    <ScrollTable
      label={own.clientsCaption}
      name="clientTable"
      caption={own.clientsCaption}
      headings={headings}
    >
      {shown.state.clients.map((client) => {
        const row = clientRow(client, lab.speech.value);
        return (
          <tr key={row.id} class={isProcess(lab, row.id) ? 'selected' : ''}>
            <th scope="row">
              <Pick
                lab={lab}
                id={row.id}
                label={own.selectClient({ client: row.label })}
                text={String(row.label)}
              />
            </th>
            <td>{row.server}</td>
            <td>{row.request}</td>
            <td>{row.answer}</td>
          </tr>
        );
      })}
    </ScrollTable>
  );
}

const isProcess = ({ selection: { value: picked } }: Lab, id: number): boolean =>
  picked?.kind === 'process' && picked.id === id;

interface PickProps {
  readonly lab: Lab;
  readonly id: number;
  readonly label: string;
  readonly text: string;
}

function Pick({ lab, id, label, text }: PickProps): JSX.Element {
  const isPicked = isProcess(lab, id);
  return (
    <button
      type="button"
      class="pick"
      aria-pressed={isPicked}
      aria-label={label}
      onClick={() => lab.act.select(isPicked ? null : { kind: 'process', id })}
    >
      {text}
    </button>
  );
}

/** More would take too long to draw at each step. */
const MESSAGES_MAX = 24;

function Messages({ lab, shown }: OfShown): JSX.Element {
  const words = lab.words.value;
  const own = words.rooms.servers;
  const picked = lab.selection.value;
  const rows = messageRows(shown, words);
  const inAll = rows.reduce((sum, { count }) => sum + count, 0);
  const rest = rows.slice(MESSAGES_MAX).reduce((sum, { count }) => sum + count, 0);
  return (
    <section class="onTheirWay" aria-label={own.messages}>
      <h3>
        {own.messages}: {inAll}
      </h3>
      {rows.length === 0 ? (
        <p class="quiet">{own.noMessages}</p>
      ) : (
        <ul>
          {rows.slice(0, MESSAGES_MAX).map(({ send, count, name, way, state }) => {
            const isPicked = picked?.kind === 'message' && picked.send === send;
            return (
              <li key={send}>
                <button
                  type="button"
                  aria-pressed={isPicked}
                  onClick={() => lab.act.select(isPicked ? null : { kind: 'message', send })}
                >
                  {count === 1 ? null : `${own.times({ count })} `}
                  <b>{name}</b> {way}
                  {state === 'flies' ? null : <em> ({own.states[state]})</em>}
                </button>
              </li>
            );
          })}
          {rest > 0 ? <li class="quiet">{own.more({ count: rest })}</li> : null}
        </ul>
      )}
    </section>
  );
}
