/** Homework: a case that is drawn from the student's name. It can be played only when it has been answered. */
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { caseOf, studentKey, TAUGHT } from '../../scenarios/story/homework.ts';
import { withDefault } from '../../scenarios/story/link/changesIn.ts';
import { type HandIn, homeworkIn, homeworkParameters, rungs } from '../../scenarios/story/link/handIn.ts';
import { simulatedText } from '../../scenarios/text/simulated.ts';
import { Copying } from '../experiment/files/Copying.tsx';
import type { Lab } from '../state/lab.ts';
import { recall, remember } from '../state/preferences.ts';
import { ELECTION_STORY } from '../state/requests.ts';
import { Head } from '../parts/Head.tsx';
import './lessons.css';

const keyOf = ({ homework, student }: HandIn): string =>
  `zablab.homework.${JSON.stringify([homework, studentKey(student)])}`;

export function Homework({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const own = lab.words.value.rooms.exercises.homework;
  const asked = lab.homework.value;
  const mistyped = useRef('');
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (mistyped.current !== '') field.current?.focus();
  }, [asked?.student]);
  if (asked === undefined) return null;
  // The election is drawn from the name, so an answer under the old name does not carry over.
  const rename = (): void => {
    mistyped.current = asked.student;
    lab.act.setHomework({ ...asked, student: '', answer: null });
  };
  const submit = (event: SubmitEvent & { readonly currentTarget: HTMLFormElement }): void => {
    event.preventDefault();
    const typed = [...new FormData(event.currentTarget)] as [string, string][];
    const next = homeworkIn(new URLSearchParams([...Object.entries(homeworkParameters(asked)), ...typed]));
    if (next === null) return;
    // The first answer in this browser counts.
    const kept = homeworkIn(new URLSearchParams(recall(keyOf(next)) ?? '')) ?? next;
    if (kept.answer !== null) remember(keyOf(kept), new URLSearchParams(homeworkParameters(kept)).toString());
    lab.act.setHomework(kept);
  };
  return (
    <form class="cardPage homework" onSubmit={submit}>
      <h2>{own.title(asked)}</h2>
      {asked.student === '' ? (
        <label class="field">
          {own.student}{' '}
          <input
            name="student"
            required
            pattern=".*\S.*"
            maxLength={60}
            autocomplete="name"
            defaultValue={mistyped.current}
            ref={field}
          />
        </label>
      ) : (
        <Question lab={lab} asked={asked} />
      )}
      <p>
        {asked.answer === null ? (
          <button type="submit" class="strong">
            {asked.student === '' ? own.draw : own.answer}
          </button>
        ) : null}{' '}
        {asked.student === '' ? null : (
          <button type="button" onClick={rename}>
            {own.rename}
          </button>
        )}
      </p>
      <p class="simulated">{simulatedText(TAUGHT, lab.language.value)}</p>
    </form>
  );
}

function Question({ lab, asked }: { readonly lab: Lab; readonly asked: HandIn }): JSX.Element {
  const { exercises, settings: words, cluster } = lab.words.value.rooms;
  const own = exercises.homework;
  const { servers, settings } = caseOf(asked);
  const { answer } = asked;
  const choice = (name: 'leader' | 'rung', value: number | string, text: number | string): JSX.Element => (
    <label key={value}>
      <input type="radio" required name={name} value={value} defaultChecked={answer?.[name] === value} />{' '}
      {text}
    </label>
  );
  const link = { story: ELECTION_STORY, ...settings, view: 'election', at: '0', lang: lab.language.value };
  const played = new URLSearchParams(withDefault(Object.entries(link)));
  return (
    <>
      <p>{own.task}</p>
      <table>
        <Head headings={[words.rungs.sid, words.columns.epoch, words.columns.zxid, words.columns.start]} />
        <tbody>
          {servers.map(({ id, epoch, zxid, isRunning }) => (
            <tr key={id}>
              <th scope="row">{id}</th>
              <td>{epoch}</td>
              <td>{zxid.join('.')}</td>
              <td>{isRunning ? 0 : cluster.starts.never}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <fieldset disabled={answer !== null}>
        <legend>{own.whoLeads}</legend>
        {servers.map(({ id }) => choice('leader', id, id))}
      </fieldset>
      <fieldset disabled={answer !== null}>
        <legend>{own.whichRung}</legend>
        {rungs.map((rung) => choice('rung', rung, words.rungs[rung]))}
      </fieldset>
      <div role="status">
        {answer === null ? null : (
          <>
            <Copying lab={lab} label={exercises.handIn} text={lab.link.value} />
            <a href={`#${played.toString()}`}>{lab.words.value.playElection}</a>
          </>
        )}
      </div>
    </>
  );
}
