/**
 * The one layout in which a run is shown. Left: what it is about, and the logs. Right: the picture and its caption. What the left column has follows from
 * the run: a question, a lesson, a failure, a diagnosis or the workbench.
 */
import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { HandTools } from '../experiment/HandTools.tsx';
import { Guard } from '../parts/Guard.tsx';
import { lazy } from '../parts/lazy.tsx';
import { Caption } from '../picture/Caption.tsx';
import { ClusterPanel } from '../picture/ClusterPanel.tsx';
import { Headline } from '../picture/Headline.tsx';
import type { Lab, OfLab } from '../state/lab.ts';
import { layout } from '../state/layout.ts';
import { hasSearched } from '../state/panelRequests.ts';
import { openingRowOf } from '../state/point.ts';
import { troubleOf } from '../trace/trouble.ts';
import { articleLink } from '../state/oneFile.ts';

export const FailureCard = lazy(() => import('../bugs/FailureCard.tsx').then((file) => file.FailureCard));
const Diagnosis = lazy(() => import('../experiment/files/LogRoles.tsx').then((file) => file.Diagnosis));
const CaseChoice = lazy(() => import('../experiment/files/CaseChoice.tsx').then((file) => file.CaseChoice));
const CurrentLadder = lazy(() => import('../experiment/Ladder.tsx').then((file) => file.CurrentLadder));
const Changes = lazy(() => import('../experiment/Changes.tsx').then((file) => file.Changes));
const FaultMenuButton = lazy(() =>
  import('../experiment/faults/FaultMenuButton.tsx').then((file) => file.FaultMenuButton),
);
const Panels = lazy(() => import('./panels.tsx').then((file) => file.Panels));
const Tabs = lazy(() => import('./Tabs.tsx').then((file) => file.Tabs));
export const FindFailure = lazy(() => import('../fuzzer/FindFailure.tsx').then((file) => file.FindFailure));
export const Clocks = lazy(() => import('../experiment/Clocks.tsx').then((file) => file.Clocks));
export const Numbers = lazy(() => import('../experiment/Numbers.tsx').then((file) => file.Numbers));
export const Workbench = lazy(() => import('../experiment/Workbench.tsx').then((file) => file.Workbench));
export const LessonCard = lazy(() => import('../learn/LessonCard.tsx').then((file) => file.LessonCard));
export const Logs = lazy(() => import('../picture/Logs.tsx').then((file) => file.Logs));
export const Question = lazy(() => import('../tables/why/Question.tsx').then((file) => file.Question));

export function Player({ lab }: OfLab): JSX.Element {
  const screen = lab.screen.value;
  const isAll = screen === 'tables' && layout.value === 'wide' && lab.preset.value === 'lab';
  const column = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (column.current !== null) column.current.scrollTop = 0;
  }, [JSON.stringify(lab.request.value.source)]);
  return (
    <div class={`stage${isAll ? ' all' : ''}${lab.isFailure.value ? ' failure' : ''}`}>
      <div class="played">
        <div class="column narrative" tabIndex={-1} ref={column}>
          <Subject lab={lab} />
          {isAll ? <Panels lab={lab} tabs={['why', 'properties']} /> : null}
        </div>
        <div class="column shown">
          <Guard lab={lab}>
            {lab.isFailure.value ? <Headline lab={lab} /> : null}
            <ClusterPanel lab={lab} />
            {lab.isFailure.value ? <FailureCard lab={lab} part="evidence" /> : null}
            <Caption lab={lab} />
          </Guard>
          {isAll ? <Panels lab={lab} tabs={['time']} /> : null}
        </div>
      </div>
      {screen !== 'tables' ? null : (
        <div class="column asked">
          {isAll ? (
            <Panels lab={lab} tabs={['votes', 'log', 'servers', 'events', 'about']} />
          ) : (
            <Tabs lab={lab} />
          )}
        </div>
      )}
    </div>
  );
}

const isStaged = ({ staging, lesson, preset, isFigure }: Lab): boolean =>
  staging.value !== null || (lesson.value !== null && preset.value === 'present' && !isFigure.value);

/** A lesson and a failure show them themselves, and the tables have a panel for them. */
export function hasLogs(lab: Lab): boolean {
  const summary = lab.replay.value?.summary;
  const hasEntries =
    summary !== undefined && (summary.proposals.size > 0 || summary.members.some(({ zxid }) => zxid > 0));
  const isElsewhere = isStaged(lab) || lab.isFailure.value || lab.screen.value === 'tables';
  return hasEntries && lab.layers.value.has('logs') && !isElsewhere;
}

function Subject({ lab }: OfLab): JSX.Element | null {
  const opening = useComputed(
    () => lab.replay.value && !lab.isFigure.value && openingRowOf(lab.replay.value),
  );
  const isAtStart = useComputed(() => (lab.shown.value?.i ?? 0) <= (opening.value || 0)).value;
  const isAtEnd = useComputed(() => (lab.shown.value?.i ?? 0) >= (lab.motions.value.at(-1)?.to ?? 0)).value;
  const summary = lab.replay.value?.summary;
  if (summary === undefined) return null;
  const [screen, layers, lesson] = [lab.screen.value, lab.layers.value, lab.lesson.value];
  const isStory = !isStaged(lab) && !lab.isFigure.value && ['run', 'tables', 'present'].includes(screen);
  // A story that teaches has its question first, and shows what is violated when that has happened.
  const trouble = isStory ? troubleOf(summary) : null;
  const isFailure = lab.isFailure.value;
  const hasTools = !isFailure || screen === 'tables' || lab.asksForTools.value;
  const hasBug =
    (hasTools || hasSearched.value) &&
    (summary.variants.length > 0 || 'variants' in lab.request.value.settings);
  const isDiagnosis = isStory && lab.logs.value !== '';
  const isSlide = lab.isFigure.value && screen === 'present';
  // The numbers give their room to the logs while the election plays.
  const isNumbers =
    lab.isFigure.value && lab.view.value === 'election' && (isAtStart || (isAtEnd && !isSlide));
  const logs = hasLogs(lab) && !isNumbers ? <Logs lab={lab} /> : null;
  // Where writes are the subject, the logs need the room.
  const isPosed = summary.members.some(({ zxid }) => zxid > 0);
  const hasLadder =
    summary.show.headline === 'leader' &&
    (screen === 'present' ? isPosed || summary.proposals.size === 0 : screen === 'run' && isPosed);
  const card = lesson === null ? null : <LessonCard lab={lab} />;
  // In large type, the logs get the room of the question while the run plays.
  const hasRoom = screen !== 'present' || logs === null || isAtStart || isAtEnd;
  const question =
    hasRoom && isStory && !isFailure && lesson === null && summary.asks !== null ? (
      <Question lab={lab} />
    ) : null;
  // On a phone, what is below the picture is not on the first screen.
  const asksFirst = question !== null && isAtStart && layout.value === 'narrow';
  return (
    <>
      <div class="heading">
        {isSlide ? card : null}
        {screen === 'start' ? (
          <p class="about">
            {lab.words.value.about} <a href={articleLink(lab.language.value)}>{lab.words.value.article}</a>
          </p>
        ) : null}
        {isDiagnosis ? <Diagnosis lab={lab} /> : null}
        {summary.name === 'reconstruction' && summary.title !== null ? (
          <p class="quiet reconstruction">{lab.speech.value.tell(summary.title)}</p>
        ) : null}
        {isFailure ? <FailureCard lab={lab} part="harm" /> : null}
        {isFailure ? null : <Headline lab={lab} />}
        {asksFirst ? question : null}
      </div>
      <div class="aside">
        {summary.cases === undefined ? null : <CaseChoice lab={lab} />}
        {lab.isFigure.value ? null : card}
        {isNumbers ? (
          <Numbers lab={lab} />
        ) : screen === 'election' && !lab.isFigure.value ? (
          <Workbench lab={lab} />
        ) : null}
        {asksFirst ? null : question}
        {isStory && hasLadder && !isFailure ? <CurrentLadder lab={lab} /> : null}
        {isFailure ? <FailureCard lab={lab} part="cause" /> : null}
        {layers.has('actions') || screen === 'tables' ? <HandTools lab={lab} /> : null}
        {layers.has('search') || (isStory && hasBug) ? <FindFailure lab={lab} /> : null}
        {layers.has('clocks') ? <Clocks lab={lab} /> : null}
        {logs}
        {lab.isFigure.value && !isSlide ? card : null}
        {trouble !== null && !isFailure ? <FailureCard lab={lab} part="violation" /> : null}
        {isStory && screen !== 'present' ? <Changes lab={lab} /> : null}
        {hasTools && (screen === 'run' || screen === 'tables') ? (
          <Guard lab={lab}>
            <FaultMenuButton lab={lab} />
          </Guard>
        ) : null}
      </div>
    </>
  );
}
