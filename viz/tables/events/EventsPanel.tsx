/** All rows of the trace, with search and filters. */
import { effect, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useId, useMemo, useRef } from 'preact/hooks';
import { grouped } from '../../../scenarios/text/format.ts';
import type { ProcessId } from '../../../sim/index.ts';
import { searchRequests } from '../../state/panelRequests.ts';
import type { OfShown } from '../../state/lab.ts';
import { tabPanel } from '../../parts/Panel.tsx';
import { EventGrid } from './EventGrid.tsx';
import { type EventFamily, families } from './families.ts';
import { type Filter, filterRows } from './filterRows.ts';
import { emptyQuery, isMistake, readQuery } from './query.ts';
import { textsOf } from './rowText.ts';
import { Select } from '../../parts/Select.tsx';
import './events.css';

/** What has been chosen: it stays while one looks at another tab. */
interface Chosen {
  readonly family: EventFamily;
  /** Empty: all processes. */
  readonly nodes: readonly ProcessId[];
  readonly text: string;
  readonly causesOf: number | null;
}

const nothingChosen: Chosen = { family: 'narrated', nodes: [], text: '', causesOf: null };
const chosen = signal<Chosen>(nothingChosen);
const choose = (fields: Partial<Chosen>): void => {
  chosen.value = { ...chosen.peek(), ...fields };
};

export const EventsPanel = tabPanel('events', Search, 'hidden');

function Search({ lab, shown }: OfShown): JSX.Element {
  const { store, columns } = shown.replay;
  const own = lab.words.value.rooms.events;
  const speech = lab.speech.value;
  const arrived = lab.arrivals.value;
  const { family, nodes, text, causesOf } = chosen.value;
  const query = useMemo(() => readQuery(text), [text]);
  const read = isMistake(query) ? emptyQuery : query;
  const hasWords = read.words.length > 0;
  const rows = useMemo(() => {
    const filter: Filter = {
      family,
      nodes: nodes.length === 0 ? null : new Set(nodes),
      query: read,
      causesOf: causesOf !== null && causesOf < columns.length ? causesOf : null,
    };
    return filterRows(columns, filter, textsOf(store, speech));
    // What words find depends on what is here.
  }, [columns, store, family, nodes, read, causesOf, speech, hasWords ? arrived : 0]);
  const count = { rows: grouped(rows.length), all: grouped(columns.length) };
  return (
    <>
      <Form lab={lab} shown={shown} />
      <p class="quiet found" role="status">
        {isMistake(query) ? <span class="mistake">{own.mistake(query)} </span> : null}
        {rows.length === 0 ? own.none : own.count(count)}
        {hasWords ? <Partly lab={lab} shown={shown} /> : null}
      </p>
      <EventGrid lab={lab} shown={shown} rows={rows} />
    </>
  );
}

/** Of a very long run words are found only where its windows have come. */
function Partly({ lab, shown }: OfShown): JSX.Element | null {
  const { store } = shown.replay;
  const { here } = textsOf(store, lab.speech.value);
  const present = here.reduce((sum, { first, end }) => sum + end - first, 0);
  if (present === store.length) return null;
  const own = lab.words.value.rooms.events;
  return <span class="partly">{own.partly({ here: grouped(present), all: grouped(store.length) })}</span>;
}

/** Requests to search that have been followed. */
let followed = 0;

function Form({ lab, shown }: OfShown): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  const help = useId();
  useEffect(
    () =>
      effect(() => {
        if (searchRequests.value <= followed) return;
        followed = searchRequests.value;
        input.current?.focus();
        input.current?.select();
      }),
    [],
  );
  const own = lab.words.value.rooms.events;
  const { family, text, causesOf } = chosen.value;
  const isChosen = JSON.stringify(chosen.value) !== JSON.stringify(nothingChosen);
  return (
    <form class="search" role="search" onSubmit={(event) => event.preventDefault()}>
      <label class="field">
        <span>{own.search}</span>
        <input
          type="search"
          ref={input}
          value={text}
          aria-describedby={help}
          autocomplete="off"
          spellcheck={false}
          onInput={({ currentTarget }) => choose({ text: currentTarget.value })}
        />
        <small class="quiet" id={help}>
          {own.searchHelp}
        </small>
      </label>
      <label class="field">
        <span>{own.family}</span>
        <Select
          value={family}
          among={families}
          set={(one) => choose({ family: one })}
          textOf={(one) => own.families[one]}
        />
      </label>
      <Chips lab={lab} shown={shown} />
      <div class="narrowing">
        <label class="switch">
          <input
            type="checkbox"
            checked={causesOf !== null}
            onChange={({ currentTarget }) => choose({ causesOf: currentTarget.checked ? shown.i : null })}
          />{' '}
          {own.causesOf({ row: causesOf ?? shown.i })}
        </label>
        {isChosen ? (
          <button type="button" onClick={() => choose(nothingChosen)}>
            {own.asIs}
          </button>
        ) : null}
      </div>
    </form>
  );
}

/** Whose rows are listed; with no button pressed, those of all processes. */
function Chips({ lab, shown }: OfShown): JSX.Element {
  const { servers, clients, clientLabels } = shown.replay.summary.cast;
  const own = lab.words.value.rooms.events;
  const { nodes } = chosen.value;
  const chips = [
    { node: 0, name: own.outside },
    ...servers.map(({ id }) => ({ node: id, name: String(id) })),
    ...clients.map((node, index) => ({
      node,
      name: own.client({ client: clientLabels[index] ?? index + 1 }),
    })),
  ];
  return (
    <div class="chips" role="group" aria-label={own.servers}>
      {chips.map(({ node, name }) => {
        const isPressed = nodes.includes(node);
        const others = nodes.filter((one) => one !== node);
        return (
          <button
            type="button"
            key={node}
            aria-pressed={isPressed}
            onClick={() => choose({ nodes: isPressed ? others : [...nodes, node] })}
          >
            {name}
          </button>
        );
      })}
    </div>
  );
}
