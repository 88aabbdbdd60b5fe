/** One section of the article beside its figure: as a question for a class, or with its text, for the page in one file. */
import { useComputed, useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { Lab } from '../../state/lab.ts';
import { startFuzzer } from '../../state/panelRequests.ts';
import { isPlain } from '../../state/requests.ts';
import { addressOf, articles, cellsOf, paragraphsOf } from './article.ts';
import { Reply } from './Reply.tsx';
import { type Section, sources } from './sections.ts';

const AT_END = `&at=${Number.MAX_SAFE_INTEGER}`;

interface Props {
  readonly lab: Lab;
  readonly section: Section;
}

function linkTo(lab: Lab, { figure, name }: Section): string {
  const [lang, preset, theme] = [lab.language.value, lab.preset.value, lab.theme.value];
  const lesson = preset !== 'embed' && { lesson: name };
  // A class has seen a whole election in the first section. The address of a figure ends with its layers.
  const brief = preset === 'present' && figure.includes('view=election') ? ',brief' : '';
  return addressOf(figure + brief, { ...lesson, preset, lang, ...(theme && { theme }) });
}

export function SectionCard({ lab, section }: Props): JSX.Element | null {
  const { sections } = articles[lab.language.value];
  const words = lab.words.value.rooms.lessons;
  const isFigure = lab.isFigure.value;
  useEffect(() => {
    // Opened by a link that names the section alone. One that has a run of its own keeps it.
    if (!isFigure && isPlain(lab.request.peek())) location.replace(linkTo(lab, section));
  }, [section.name, isFigure]);
  const arrived = useRef('');
  if (lab.progress.value === null && (isFigure || !isPlain(lab.request.value)))
    arrived.current = section.name;
  if (lab.preset.value === 'embed') return null;
  const Body = isFigure && lab.preset.value === 'present' ? Question : Text;
  return (
    <section
      class={`lesson section${arrived.current === section.name ? '' : ' loading'}`}
      aria-labelledby="lessonTitle"
    >
      <header>
        <h2 id="lessonTitle" aria-live="polite">
          {section.title}
        </h2>
        <span class="quiet">
          {words.step({ step: sections.indexOf(section) + 1, steps: sections.length })}
        </span>
      </header>
      <Body lab={lab} section={section} key={section.name} />
    </section>
  );
}

/** The last step shows the answer, and Next then opens the next section. A figure without steps shows the answer on Next. */
function Question({ lab, section }: Props): JSX.Element {
  const { sections } = articles[lab.language.value];
  const isAsked = useSignal(false);
  const isAnswered = useComputed(() => {
    const last = lab.progress.value === null ? lab.steps.value.at(-1) : Infinity;
    return last === undefined ? isAsked.value : (lab.shown.value?.i ?? 0) >= last;
  });
  useLayoutEffect(() => {
    lab.leaveFigure.value = (direction) => {
      if (lab.progress.value !== null) return;
      const isForwards = direction === 'forwards';
      const to = sections[sections.indexOf(section) + (isForwards ? 1 : -1)];
      // A remote control has no other key with which to start the search.
      const find = startFuzzer.value;
      if (isForwards && find !== null) find();
      else if (isAnswered.value !== isForwards) isAsked.value = isForwards;
      else if (to !== undefined) location.assign(linkTo(lab, to) + (isForwards ? '' : AT_END));
    };
    return () => void (lab.leaveFigure.value = null);
  }, [lab, section]);
  return (
    <div aria-live="polite">
      <p class="posed">{section.question}</p>
      {isAnswered.value ? <Reply lab={lab} section={section} /> : null}
    </div>
  );
}

function Text({ lab, section }: Props): JSX.Element {
  const own = articles[lab.language.value];
  const place = own.sections.indexOf(section);
  const next = own.sections[place + 1];
  const { before, task, after, command } = section;
  return (
    <>
      <Prose text={place === 0 ? `${own.lead}\n${before}` : before} />
      <p>{lab.isFigure.value ? <b>{task}</b> : <a href={linkTo(lab, section)}>{own.showFigure}</a>}</p>
      <details>
        <summary>{next === undefined ? own.sources : own.outcome}</summary>
        <Prose text={after} />
        {command === undefined ? null : <code>{command}</code>}
        {(next === undefined ? sources : []).map(({ title, url }) => (
          <p key={url} lang="en">
            <a href={url}>{title}</a>
          </p>
        ))}
      </details>
      {next === undefined ? (
        <details class="raft">
          <summary>{own.raft}</summary>
          <table>
            {cellsOf(own.comparison).map((cells, row) => (
              <tr key={row}>
                {cells.map((cell, at) => (row * at === 0 ? <th>{cell}</th> : <td>{cell}</td>))}
              </tr>
            ))}
          </table>
        </details>
      ) : (
        <p>
          <a href={linkTo(lab, next)}>{lab.words.value.rooms.lessons.nextLesson(next)}</a>
        </p>
      )}
    </>
  );
}

const Prose = ({ text }: { readonly text: string }): JSX.Element => (
  <>
    {paragraphsOf(text).map((parts) => (
      <p key={parts[0]}>{parts.map((part, at) => (at % 2 === 0 ? part : <b key={part}>{part}</b>))}</p>
    ))}
  </>
);
