/** Sessions and watches, of all servers or of the selected one. */
import type { ComponentChildren, JSX } from 'preact';
import { duration } from '../../../scenarios/text/format.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { Lab, OfShown, Shown } from '../../state/lab.ts';
import { holderOf } from './holderOf.ts';
import type { Inspection, Listed, SessionFacts } from '../../trace/inspection.ts';
import type { DataWords } from '../../words/data.ts';
import { ScrollTable } from '../../parts/ScrollTable.tsx';

interface TableProps extends OfShown {
  readonly inspection: Inspection;
  /** The selected server; null: all. */
  readonly only: ProcessId | null;
}

export function Sessions({ lab, shown, inspection: { sessions }, only }: TableProps): JSX.Element {
  const own = lab.words.value.rooms.data;
  const rows = sessions.items.filter(({ server }) => only === null || server === only);
  return (
    <Part
      lab={lab}
      only={only}
      isFirst
      title={only === null ? own.sessions : own.sessionsAt({ id: only })}
      headings={[own.client, own.connectedTo, own.expires, own.ephemerals]}
      empty={rows.length === 0 ? own.noSessions : null}
      hidden={sessions.count - sessions.items.length}
    >
      {rows.map((session) => (
        <tr key={session.id}>
          <th scope="row">
            {clientOf(lab, shown, holderOf(shown.state.clients, session.id)?.id ?? session.client)}
            <small>{session.id}</small>
          </th>
          <td>{session.server ?? own.unconnected}</td>
          <td>{expiryText(session, own)}</td>
          <td>
            <Paths own={own} paths={session.ephemerals} />
          </td>
        </tr>
      ))}
    </Part>
  );
}

export function Watches({ lab, shown, inspection: { watches }, only }: TableProps): JSX.Element {
  const own = lab.words.value.rooms.data;
  const rows = watches.items.filter(({ server }) => only === null || server === only);
  return (
    <Part
      lab={lab}
      only={only}
      title={only === null ? own.watches : own.watchesAt({ id: only })}
      headings={[own.path, own.client, own.connectedTo, own.kind]}
      empty={rows.length === 0 ? own.noWatches : null}
      hidden={watches.count - watches.items.length}
    >
      {rows.map(({ server, client, path, kind }) => (
        <tr key={`${server} ${client} ${kind} ${path}`}>
          <th scope="row">{path}</th>
          <td>{clientOf(lab, shown, client)}</td>
          <td>{server}</td>
          <td>{own.watchKinds[kind]}</td>
        </tr>
      ))}
    </Part>
  );
}

function clientOf({ words }: Lab, { state }: Shown, id: ProcessId | null): string {
  const client = state.clients.find((one) => one.id === id);
  return client === undefined ? words.value.rooms.data.unknownClient : String(client.label);
}

function expiryText({ timeoutMs, expiresInMs, isClosing }: SessionFacts, own: DataWords): string {
  if (timeoutMs === null) return own.never;
  if (isClosing) return own.isClosing;
  const timeout = duration(timeoutMs * 1_000);
  if (expiresInMs === null) return own.timeout({ timeout });
  return own.expiresIn({ left: duration(Math.ceil(expiresInMs / 100) * 100_000), timeout });
}

function Paths({ own, paths }: { readonly own: DataWords; readonly paths: Listed<string> }): JSX.Element {
  const more = paths.count - paths.items.length;
  return (
    <>
      {paths.count === 0 ? own.none : paths.items.join(' ')}
      {more > 0 ? ` ${own.andMore({ count: more })}` : null}
    </>
  );
}

interface PartProps {
  readonly lab: Lab;
  readonly only: ProcessId | null;
  /** The first of them has the button for all servers. */
  readonly isFirst?: boolean;
  readonly title: string;
  readonly headings: readonly string[];
  /** What is said where there is nothing to list. */
  readonly empty: string | null;
  /** How many are not listed. */
  readonly hidden: number;
  readonly children: ComponentChildren;
}

function Part({
  lab,
  only,
  isFirst = false,
  title,
  headings,
  empty,
  hidden,
  children,
}: PartProps): JSX.Element {
  const own = lab.words.value.rooms.data;
  return (
    <div class="sessionPart">
      <div class="partHead">
        <h3>{title}</h3>
        {only === null || !isFirst ? null : (
          <button type="button" onClick={() => lab.act.select(null)}>
            {own.showAll}
          </button>
        )}
      </div>
      {empty === null ? (
        <ScrollTable label={title} headings={headings}>
          {children}
        </ScrollTable>
      ) : (
        <p class="quiet">{empty}</p>
      )}
      {hidden > 0 ? <p class="quiet">{own.andMore({ count: hidden })}</p> : null}
    </div>
  );
}
