/** A row for each server of the story. Each edit runs at once; input that is refused stays, to be corrected. */
import type { JSX } from 'preact';
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { impossibleIn } from '../../scenarios/story/impossibleDisks.ts';
import type { Lab } from '../state/lab.ts';
import type { Member, RunSummary } from '../trace/protocol.ts';
import { ELECTION_STORY } from '../state/requests.ts';
import { Sheet } from '../parts/Sheet.tsx';
import { CurrentLadder } from './Ladder.tsx';
import { useMistake } from '../parts/useMistake.ts';
import { guessFirst } from '../tables/why/Question.tsx';
import { type RungName, rungNames } from './election.ts';
import { randomExample } from '../../scenarios/story/homework.ts';
import './experiment.css';
import { Keeping } from './files/FilesMenu.tsx';
import {
  type Column,
  columns,
  fieldText,
  inOneEpoch,
  otherSettingsText,
  SERVERS_MAX,
  type Settings,
  withField,
  withNewServer,
  withOtherSettings,
  withoutServer,
  withTimeToElect,
} from './rows.ts';
import { Handout } from './files/Handout.tsx';
import { Select } from '../parts/Select.tsx';

export function Workbench({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const summary = lab.replay.value?.summary;
  if (summary === undefined) return null;
  const { capsule } = summary;
  // What chance decided then is part of such a run: it cannot be changed.
  if (capsule?.fidelity.kind === 'byMeaning')
    return (
      <p>
        {lab.words.value.rooms.properties.byMeaning({
          zablab: capsule.zablab,
          percent: capsule.fidelity.percent,
        })}
      </p>
    );
  return <Form lab={lab} summary={summary} key={JSON.stringify(lab.request.value.source)} />;
}

interface Props {
  readonly lab: Lab;
  readonly summary: RunSummary;
}

interface Editing extends Props {
  readonly settings: Settings;
  /** @param field - The key of the setting that is being typed. */
  readonly edit: (settings: Settings, field?: string) => void;
}

function Form({ lab, summary }: Props): JSX.Element {
  const own = lab.words.value.rooms.settings;
  const request = lab.request.value;
  const { settings } = lab.refusal.value?.request ?? request;
  const edit = (next: Settings, field?: string): void =>
    lab.act.vary(
      { seed: request.seed, settings: withTimeToElect(next, settings, summary.authored.untilUs) },
      field,
    );
  const wrong = useMistake(lab, lab.refusal.value?.mistake ?? null);
  const impossible = impossibleIn(summary.members);
  const editing = { lab, summary, settings, edit };
  return (
    <section class="workbench" aria-labelledby="workbenchTitle">
      <h2 id="workbenchTitle">{own.title}</h2>
      <Teaching lab={lab} />
      <table>
        <thead>
          <tr>
            {(['server', ...columns] as const).map((name) => (
              <th scope="col" key={name}>
                {own.columns[name]}
              </th>
            ))}
            <td />
          </tr>
        </thead>
        <tbody>
          {summary.members.map((member) => (
            <Row {...editing} member={member} key={member.id} />
          ))}
        </tbody>
      </table>
      <p role="alert" class="refusal" tabIndex={-1}>
        {wrong ?? ''}
      </p>
      <p role="status" class="quiet">
        {wrong !== null || impossible === null ? '' : lab.speech.value.tell(impossible)}
      </p>
      <CurrentLadder lab={lab} />
      <Tools {...editing} />
      <More {...editing} />
    </section>
  );
}

function Row({ lab, summary, settings, edit, member }: Editing & { readonly member: Member }): JSX.Element {
  const own = lab.words.value.rooms.settings;
  const { id } = member;
  const start = settings[`start.${id}`] ?? member.start;
  const isRunning = start !== 'never';
  /** The start that it had when it was switched off; empty: that of the story. */
  const before = useRef('0');
  const toggle = (): void => {
    if (isRunning) before.current = settings[`start.${id}`] ?? '';
    edit(withField(settings, id, 'start', isRunning ? 'never' : before.current));
  };
  const type = (column: Column, text: string): void => {
    // An exercise counts each value that differs.
    const isShared = column === 'zxid' && lab.lesson.value === null;
    const others = isShared ? inOneEpoch(settings, summary.members, text) : settings;
    edit(withField(others, id, column, text), `${column}.${id}`);
  };
  const isLastVoter = summary.members.every((other) => other === member || other.isObserver);
  const isOfStory = summary.authored.servers.includes(id);
  return (
    <tr class={isRunning ? '' : 'down'}>
      <th scope="row">
        <label>
          <input
            type="checkbox"
            aria-label={own.runs({ server: id })}
            checked={isRunning}
            onChange={toggle}
          />{' '}
          {id}
          {member.isObserver ? <small> {own.observer}</small> : null}
        </label>
      </th>
      {columns.map((column) => (
        <td key={column}>
          <Field
            lab={lab}
            column={column}
            server={id}
            text={fieldText(settings, member, column)}
            type={(text) => type(column, text)}
          />
        </td>
      ))}
      <td>
        <button
          type="button"
          aria-label={own.remove({ server: id })}
          title={own.remove({ server: id })}
          disabled={isLastVoter}
          onClick={() => edit(withoutServer(settings, id, isOfStory))}
        >
          ×
        </button>
      </td>
    </tr>
  );
}

interface FieldProps {
  readonly lab: Lab;
  readonly column: Column;
  readonly server: number;
  readonly text: string;
  readonly type: (text: string) => void;
}

/** While it has the focus it shows what is typed, such as `0.`, and not what the run made of that. */
function Field({ lab, column, server, text, type }: FieldProps): JSX.Element {
  const own = lab.words.value.rooms.settings;
  const [typed, setTyped] = useState<string | null>(null);
  const input = useRef<HTMLInputElement>(null);
  // Each key edits the election as it was before the first key, so the `1` of `1.5` leaves nothing behind.
  const typeAtFirstKey = useRef(type);
  if (typed === null) typeAtFirstKey.current = type;
  // A run that ends after the focus came here changes the text, and the browser then drops the selection.
  useLayoutEffect(() => {
    if (typed === null && document.activeElement === input.current) input.current?.select();
  }, [text, typed]);
  return (
    <input
      ref={input}
      inputMode="decimal"
      autocomplete="off"
      maxLength={20}
      aria-label={own.field({ column: own.columns[column], server })}
      aria-invalid={lab.refusal.value?.mistake.path[0] === `--set ${column}.${server}`}
      value={typed ?? text}
      onFocus={({ currentTarget }) => currentTarget.select()}
      onBlur={() => setTyped(null)}
      onInput={({ currentTarget: { value } }) => {
        setTyped(value);
        typeAtFirstKey.current(value.replace(/\.$/, ''));
      }}
    />
  );
}

/** A class is asked about what the form shows. If that is refused, the focus goes to what must be corrected first. */
async function askClass(lab: Lab): Promise<void> {
  if ((await lab.act.outcome()) !== null && lab.refusal.peek() === null) return guessFirst(lab);
  const field = document.querySelector<HTMLElement>('.workbench [aria-invalid=true]');
  (field ?? document.querySelector<HTMLElement>('.workbench .refusal'))?.focus();
}

/** For a class: ask it about this election, or give each student one of their own. */
function Teaching({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value.rooms.settings;
  const [name, setName] = useState('1');
  const link = `${lab.link.value.replace(/#.*$/su, '')}#${new URLSearchParams({ homework: name.trim() }).toString()}`;
  return (
    <div class="act">
      {lab.lesson.value === null ? (
        <button type="button" class="strong" onClick={() => void askClass(lab)}>
          {own.askClass}
        </button>
      ) : null}
      <Sheet name="homeworkSheet" label={own.homework} title={own.homework}>
        {() => (
          <>
            <p>{own.homeworkHelp}</p>
            <label class="field">
              {own.homeworkName}{' '}
              <input
                maxLength={40}
                value={name}
                onInput={({ currentTarget }) => setName(currentTarget.value)}
              />
            </label>
            <Handout
              lab={lab}
              link={link}
              name="homework"
              linkLabel={own.homeworkLink}
              fileLabel={own.homeworkFile}
            />
          </>
        )}
      </Sheet>
      <Sheet name="saveSheet" label={own.save} title={own.save}>
        {() => <Keeping lab={lab} />}
      </Sheet>
    </div>
  );
}

function Tools({ lab, summary, settings, edit }: Editing): JSX.Element {
  const own = lab.words.value.rooms.settings;
  const [rung, setRung] = useState<RungName>('zxid');
  const { members } = summary;
  const draw = (): void =>
    lab.act.ask(
      {
        source: { kind: 'story', name: ELECTION_STORY },
        seed: null,
        settings: randomExample(rung, Math.random),
        interventions: [],
      },
      0,
    );
  return (
    <>
      <p class="act">
        {members.length >= SERVERS_MAX
          ? null
          : (['voter', 'observer'] as const).map((role) => (
              <button type="button" key={role} onClick={() => edit(withNewServer(settings, members, role))}>
                {own.add[role]}
              </button>
            ))}
        <button type="button" onClick={() => lab.act.vary({ seed: null, settings: {} })}>
          {own.asWritten}
        </button>
      </p>
      {/* An example is another story than that of an exercise. */}
      {lab.lesson.value !== null ? null : (
        <p class="act">
          <button type="button" onClick={draw}>
            {own.randomExample}
          </button>
          <label class="field">
            {own.decidedBy}{' '}
            <Select value={rung} among={rungNames} set={setRung} textOf={(name) => own.rungs[name]} />
          </label>
        </p>
      )}
    </>
  );
}

/** The seed, and all other settings of `--set`. */
function More({ lab, summary, settings, edit }: Editing): JSX.Element {
  const words = lab.words.value;
  const own = words.rooms.settings;
  const id = useId();
  const { seed } = lab.request.value;
  const others = otherSettingsText(settings);
  const [text, setText] = useState(others);
  useEffect(() => setText(others), [others]);
  return (
    <>
      <details class="more">
        <summary>{own.more}</summary>
        <label class="field">
          <span>{words.seed}</span>{' '}
          <input
            size={14}
            maxLength={200}
            autocomplete="off"
            spellcheck={false}
            aria-describedby={id}
            value={seed ?? summary.authored.seed}
            onChange={({ currentTarget: { value } }) =>
              lab.act.vary({
                seed: [summary.authored.seed, ''].includes(value.trim()) ? null : value.trim(),
                settings,
              })
            }
          />
        </label>
        <p class="quiet" id={id}>
          {own.seedHelp}
        </p>
        <label class="others">
          <span>{own.otherSettings}</span>
          <textarea
            rows={2}
            maxLength={2_000}
            spellcheck={false}
            placeholder={'tickTime=500\nlatency=2ms'}
            value={text}
            onInput={({ currentTarget }) => setText(currentTarget.value)}
          />
        </label>
        <p class="act">
          <button type="button" onClick={() => edit(withOtherSettings(settings, text))}>
            {own.apply}
          </button>
          <button type="button" onClick={() => lab.act.compare('seed.1')}>
            {words.compare}
          </button>
        </p>
      </details>
    </>
  );
}
