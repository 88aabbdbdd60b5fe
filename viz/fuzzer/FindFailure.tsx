/** The reader breaks a rule and predicts the harm; the fuzzer finds a story that shows it. */
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { harmNames } from '../../scenarios/run/harm/harm.ts';
import { mistakeOf } from '../../scenarios/text/bugs.ts';
import { shellWords } from '../../scenarios/text/shellWords.ts';
import { playWithFix } from '../bugs/withFix.ts';
import { Copying } from '../experiment/files/Copying.tsx';
import { Select } from '../parts/Select.tsx';
import type { Lab, OfLab } from '../state/lab.ts';
import { hasSearched, startFuzzer } from '../state/panelRequests.ts';
import { type FoundStory, rules } from '../trace/searching.ts';
import { changeRule, current, forget, play, type Prediction, type Search, start, stop } from './searches.ts';
import './fuzzer.css';

/** What the reader has chosen, and beside which story. */
const choice = signal<{ source: string; bug: string; prediction: Prediction } | null>(null);

export function FindFailure({ lab }: OfLab): JSX.Element {
  const own = lab.words.value.rooms.fuzzer;
  if (lab.isFigure.value) return <Form lab={lab} />;
  return (
    <details
      open={hasSearched.value}
      onToggle={({ currentTarget }) => (hasSearched.value = currentTarget.open)}
    >
      <summary>{own.title}</summary>
      {hasSearched.value ? <Form lab={lab} /> : null}
    </details>
  );
}

function Form({ lab }: OfLab): JSX.Element {
  const own = lab.words.value.rooms.fuzzer;
  const shown = lab.request.value.source;
  const source = shown.kind === 'story' ? shown.name : shown.link;
  const chosen = choice.value?.source === source ? choice.value : null;
  const found = current.value?.state.found;
  const search = (found ? found.link === source : chosen) ? current.value : null;
  const injected = lab.replay.value?.summary.variants ?? [];
  const bug = search?.request.bug ?? chosen?.bug ?? injected[0] ?? rules[0].bug;
  const prediction = search?.prediction ?? chosen?.prediction ?? '';
  const choose = (change: { prediction?: Prediction }): void => {
    forget();
    choice.value = { source, bug, prediction, ...change };
  };
  const find = (): void => {
    choose({});
    start(lab, bug, prediction);
  };
  const isAwaited = search?.isRunning === true || (lab.isFailure.value && lab.causes.value === null);
  useLayoutEffect(() => {
    startFuzzer.value = search === null ? find : isAwaited ? () => undefined : null;
    return () => void (startFuzzer.value = null);
  });
  const names: Readonly<Record<string, string>> = own.rules;
  return (
    <div class="fuzzer" role="group" aria-label={own.title}>
      <label>
        {own.rule}
        <Select
          value={bug}
          among={[...new Set([...rules.map((one) => one.bug), ...injected, bug, ''])]}
          textOf={(name) => names[name] ?? name}
          set={(name) => (choice.value = { source: changeRule(lab, name), bug: name, prediction: '' })}
        />
      </label>
      {search === null && bug !== '' ? (
        <p class="quiet">{own.instead(mistakeOf(bug, lab.language.value) ?? bug)}</p>
      ) : null}
      {lab.replay.value?.summary.isAsShipped ? <p class="quiet">{own.withFixes}</p> : null}
      <label hidden={Boolean(search && found)}>
        {own.prediction}
        <Select<Prediction>
          value={prediction}
          among={['', ...harmNames, 'none']}
          textOf={(name) => own.predictions[name]}
          set={(name) => choose({ prediction: name })}
        />
      </label>
      <p class="actions">
        <button
          type="button"
          class={search && found ? '' : 'strong'}
          onClick={search?.isRunning ? stop : find}
        >
          {search?.isRunning ? own.stop : own.find}
        </button>
        {search && found && bug !== '' && lab.isFigure.value ? (
          <button
            type="button"
            class="strong"
            onClick={() => (isRestored(lab) ? play(lab, found) : playWithFix(lab, found.fix))}
          >
            {isRestored(lab) ? own.breakAgain : own.restore}
          </button>
        ) : null}
        {search?.isRunning ? (
          <progress
            aria-label={own.searching}
            {...(bug === '' && { value: search.state.runs / search.request.runs })}
          />
        ) : null}
      </p>
      <p role="status">{search && statusOf(lab, search)}</p>
      {search && <p class="quiet counts">{own.counts(search.state)}</p>}
      {search && found ? <Repeat lab={lab} found={found} /> : null}
    </div>
  );
}

const isRestored = ({ request }: Lab): boolean => 'variants' in request.value.settings;

const isChangedByHand = ({ request: { value } }: Lab): boolean =>
  value.seed !== null ||
  value.interventions.length > 0 ||
  Object.keys(value.settings).some((key) => key !== 'variants');

/** It has no number that changes during the search, so a screen reader says it once. */
function statusOf(lab: Lab, { state, prediction, isRunning }: Search): string {
  const { words } = lab.speech.value;
  const own = words.rooms.fuzzer;
  const { found } = state;
  if (isRunning) return state.shrinking ? own.shrinking : own.searching;
  if (!found)
    return words.oneAfterTheOther([
      ...(found === null ? [] : [own.stopped]),
      ...(state.failed === 0 && state.runs > 0 ? [own.held(state.runs)] : []),
    ]);
  if (isChangedByHand(lab) || lab.progress.value !== null) return '';
  if (isRestored(lab)) return lab.replay.value?.summary.breach ? own.stillFails : own.restored;
  const named = lab.explained.value?.named;
  if (prediction === '' || named === undefined) return own.found;
  return named.includes(prediction) ? own.right : prediction === 'none' ? own.wrong : own.other;
}

function Repeat({ lab, found }: OfLab & { readonly found: FoundStory }): JSX.Element | null {
  const own = lab.words.value.rooms.fuzzer;
  if (isChangedByHand(lab)) return null;
  const parameters = new URLSearchParams({ file: found.link, ...lab.request.value.settings });
  const link = `${location.href.replace(/#.*$/su, '')}#${parameters.toString()}`;
  return (
    <details>
      <summary>{own.repeat}</summary>
      <Copying lab={lab} label={own.link} text={link} />
      <Copying lab={lab} label={own.command} text={shellWords(['zablab', 'run', link])} />
      <p class="quiet">{own.digest(lab.replay.value?.summary.digest ?? '')}</p>
    </details>
  );
}
