/** Two runs side by side, on one clock: where they part, and what becomes of each. */
import type { JSX } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { releases } from '../../../model/release.ts';
import { moment } from '../../../scenarios/text/format.ts';
import type { Line } from '../../../scenarios/index.ts';
import { FaultMenuButton } from '../../app/FaultMenuButton.tsx';
import type { Lab } from '../../app/lab.ts';
import { propertyLabel } from '../../app/propertyLabel.ts';
import { isSameRun } from '../../app/requests.ts';
import { useMistake } from '../../app/useMistake.ts';
import { shownIn } from '../../experiment/branches/plan.ts';
import { Badge } from '../../picture/Badge.tsx';
import { ClusterPanel } from '../../picture/ClusterPanel.tsx';
import { leadershipAt } from '../../trace/leadership.ts';
import { changesIn } from '../../tables/why/Changes.tsx';
import { verdictOf } from '../../tables/why/verdict.ts';
import { type Beside, besideIn, requestBeside } from './beside.ts';
import type { Divergence } from './divergence.ts';
import { secondRunOf } from './secondRun.ts';
import './compare.css';

export function Comparison({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value.rooms.compare;
  const beside = besideIn(lab.beside.value ?? '');
  const second = useMemo(() => secondRunOf(lab), [lab]);
  useEffect(() => () => second.close(), [second]);
  const request = requestBeside(beside, lab.request.value, lab.plan.value);
  useEffect(() => second.ask(request), [JSON.stringify(request)]);
  const divergence = second.divergence.value;
  const mistake = useMistake(lab, second.refusal.value);
  const share = divergence === null ? null : divergence.row / Math.max(1, lab.replay.value?.lastRow ?? 1);
  useEffect(() => markInTimeline(share), [share]);
  const isHere = second.lab.replay.value !== null && lab.progress.value === null;
  return (
    <section class="comparison" aria-labelledby="comparisonTitle" aria-busy={!isHere && mistake === null}>
      <header>
        <h2 id="comparisonTitle">{own.title}</h2>
        <Choice lab={lab} beside={beside} />
        <p role="status" class="divergence">
          {mistake !== null
            ? mistake
            : !isHere
              ? lab.words.value.computing
              : divergence === null
                ? own.same
                : own.divergence(sentenceOf(divergence, lab))}
        </p>
        {divergence === null || !isHere ? null : (
          <button type="button" class="strong" onClick={() => lab.act.goTo(divergence.row)}>
            {own.goThere}
          </button>
        )}
        <button type="button" class="leave" onClick={() => lab.act.compare(null)}>
          {lab.words.value.close}
        </button>
      </header>
      <Side lab={second.lab} name={nameOf(beside, lab)} only={divergence?.only[0] ?? null} isShown={false} />
      <Side
        lab={lab}
        name={own.shown({ changes: changesOf(lab) })}
        only={divergence?.only[1] ?? null}
        isShown
      />
      <FaultMenuButton lab={lab} />
    </section>
  );
}

/** @returns A function that takes the mark away. */
function markInTimeline(share: number | null): () => void {
  const { style } = document.documentElement;
  if (share !== null) style.setProperty('--parts', String(Math.min(1, share)));
  return () => style.removeProperty('--parts');
}

/** What happens at that very moment, if it is a key moment. */
function sentenceOf({ atUs, only }: Divergence, { speech }: Lab) {
  const line = only.find((one) => one?.atUs === atUs) ?? null;
  return {
    time: atUs < START_US ? null : moment(atUs),
    what: line === null ? null : speech.value.tell(line),
  };
}

const START_US = 1_000;

const changesOf = ({ request, words }: Lab): readonly string[] => changesIn(request.value, words.value);

function nameOf(beside: Beside, { words, plan }: Lab): string {
  const own = words.value.rooms.compare;
  switch (beside.kind) {
    case 'story':
      return own.asWritten;
    case 'branch':
      return own.branch({ name: plan.value.branches[beside.place]?.name ?? words.value.rooms.branches.main });
    case 'seed':
      return own.seed({ seed: beside.seed });
    case 'release':
      return own.release({ release: beside.release });
  }
}

interface SideProps {
  readonly lab: Lab;
  readonly name: string;
  /** What happens in this run alone, first. */
  readonly only: Line | null;
  /** Whether it is the run of the timeline. */
  readonly isShown: boolean;
}

function Side({ lab, name, only, isShown }: SideProps): JSX.Element {
  const own = lab.words.value.rooms.compare;
  return (
    <section class="compared" aria-label={name}>
      <h3>{name}</h3>
      <Headline lab={lab} />
      <Broken lab={lab} />
      <p class="only">
        <span class="quiet">{own.onlyHere}</span>{' '}
        {only === null ? own.nothingElse : `${moment(only.atUs)} ${lab.speech.value.tell(only)}`}
      </p>
      {isShown ? <ClusterPanel lab={lab} /> : <ClusterPanel lab={lab} id="besidePicture" />}
    </section>
  );
}

function Broken({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const breach = lab.replay.value?.summary.breach ?? null;
  if (breach === null) return null;
  const property = propertyLabel(breach.property, lab.speech.value);
  return (
    <p class="broken">
      {moment(breach.atUs)} {lab.words.value.broken({ property })}
    </p>
  );
}

function Headline({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const shown = lab.shown.value;
  if (shown === null) return <p class="verdictLine">…</p>;
  const { state, replay, i } = shown;
  const { cast, leaders } = replay.summary;
  const { badge, headline } = verdictOf(state, cast, leadershipAt(leaders, i), lab.words.value);
  return (
    <p class="verdictLine">
      <Badge {...badge} /> <b>{headline}</b>
    </p>
  );
}

const SEEDS = ['1', '2', '3', '4', '5'];

/** What is shown on the left. */
function Choice({ lab, beside }: { readonly lab: Lab; readonly beside: Beside }): JSX.Element {
  const own = lab.words.value.rooms.compare;
  const { branches, shown } = lab.plan.value;
  const request = lab.request.value;
  const main = lab.words.value.rooms.branches.main;
  const isAsWritten = isSameRun(request, requestBeside({ kind: 'story' }, request, lab.plan.value));
  const now = lab.beside.value ?? '';
  const seeds = beside.kind === 'seed' && !SEEDS.includes(beside.seed) ? [beside.seed, ...SEEDS] : SEEDS;
  return (
    <label class="field">
      <span class="unseen">{own.with}</span>
      <select value={now} onChange={({ currentTarget }) => lab.act.compare(currentTarget.value)}>
        {isAsWritten && beside.kind !== 'story' ? null : <option value="story">{own.asWritten}</option>}
        {branches.map((branch, place) =>
          place === shown || branch === shownIn(lab.plan.value) ? null : (
            <option value={`branch.${place}`} key={place}>
              {own.branch({ name: branch.name ?? main })}
            </option>
          ),
        )}
        <optgroup label={own.otherSeeds}>
          {seeds.map((seed) => (
            <option value={`seed.${seed}`} key={seed}>
              {own.seed({ seed })}
            </option>
          ))}
        </optgroup>
        <optgroup label={own.otherReleases}>
          {releases.toReversed().map((release) => (
            <option value={`release.${release}`} key={release}>
              {own.release({ release })}
            </option>
          ))}
        </optgroup>
      </select>
    </label>
  );
}
