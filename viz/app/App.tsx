/** The page: which parts are where, by screen and window size. */
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { troubleOf } from '../bugs/trouble.ts';
import { Changes } from '../experiment/Changes.tsx';
import { FaultMenuButton } from '../experiment/faults/FaultMenuButton.tsx';
import { listenToDrops } from '../experiment/files/dropping.ts';
import { askedTerm } from '../learn/terms/Terms.tsx';
import { ClusterPanel } from '../picture/ClusterPanel.tsx';
import { Headline } from '../picture/Headline.tsx';
import { Caption } from '../tables/why/Caption.tsx';
import { Transport } from '../timeline/Transport.tsx';
import { Announcer } from './Announcer.tsx';
import { Guard } from './Guard.tsx';
import { listenToKeys } from './keys.ts';
import type { Lab } from './lab.ts';
import { isProjector, isTall, layout } from './layout.ts';
import { lazy } from './lazy.tsx';
import { Notice } from './Notice.tsx';
import { panelOf, tabsFor } from './panels.tsx';
import { Tabs } from './Tabs.tsx';
import { TopBar } from './TopBar.tsx';

const FailureCard = lazy(() => import('../bugs/FailureCard.tsx').then((file) => file.FailureCard));
const Comparison = lazy(() => import('../bugs/compare/Comparison.tsx').then((file) => file.Comparison));
const Museum = lazy(() => import('../bugs/museum/Museum.tsx').then((file) => file.Museum));
const DriftNotice = lazy(() =>
  import('../experiment/branches/DriftNotice.tsx').then((file) => file.DriftNotice),
);
const CurrentLadder = lazy(() => import('../experiment/Ladder.tsx').then((file) => file.CurrentLadder));
const Workbench = lazy(() => import('../experiment/Workbench.tsx').then((file) => file.Workbench));
const LogRoles = lazy(() => import('../experiment/files/LogRoles.tsx').then((file) => file.LogRoles));
const Course = lazy(() => import('../learn/Course.tsx').then((file) => file.Course));
const LessonCard = lazy(() => import('../learn/LessonCard.tsx').then((file) => file.LessonCard));
const TermSheet = lazy(() => import('../learn/terms/TermSheet.tsx').then((file) => file.TermSheet));

interface Props {
  readonly lab: Lab;
}

export function App({ lab }: Props): JSX.Element {
  useEffect(() => listenToKeys(lab), [lab]);
  useEffect(() => listenToDrops(lab), [lab]);
  const { language, theme, replay, progress, words, lesson } = lab;
  const screen = lab.screen.value;
  const root = document.documentElement;
  root.lang = language.value;
  root.classList.toggle('projected', screen === 'present' && isProjector.value);
  document.title = words.value.title;
  if (theme.value === null) delete root.dataset['theme'];
  else root.dataset['theme'] = theme.value;
  const isList = screen === 'learn' || screen === 'bugs' || screen === 'logs';
  const hasRun = replay.value !== null;
  useLayoutEffect(() => {
    if (!isList) scrollTo(0, 0);
  }, [isList, screen === 'compare']);
  return (
    <div
      class={`lab ${layout.value}${lesson.value === null ? '' : ' learning'}`}
      data-screen={screen}
      aria-busy={progress.value !== null}
      data-digest={replay.value?.summary.digest}
    >
      {screen === 'embed' ? null : <TopBar lab={lab} />}
      <main>
        {screen === 'embed' ? <h1 class="unseen">{words.value.title}</h1> : null}
        <Notice lab={lab} />
        {lab.drift.value === null ? null : <DriftNotice lab={lab} />}
        {hasRun || isList ? <Screen lab={lab} /> : <p class="waiting">{words.value.computing}</p>}
      </main>
      {hasRun && !isList ? <Transport lab={lab} /> : null}
      <Announcer lab={lab} />
      {askedTerm.value === null ? null : <TermSheet lab={lab} />}
    </div>
  );
}

function Screen({ lab }: Props): JSX.Element {
  const screen = lab.screen.value;
  if (screen === 'learn') return <Course lab={lab} />;
  if (screen === 'bugs') return <Museum lab={lab} />;
  if (screen === 'logs') return <LogRoles lab={lab} />;
  if (screen === 'compare') return <Comparison lab={lab} />;
  // One component for all others, so that the picture and the lesson stay when the screen changes.
  return <Stage lab={lab} />;
}

/** The picture, the text beside it, and the tables if they are open. */
function Stage({ lab }: Props): JSX.Element {
  const screen = lab.screen.value;
  const summary = lab.replay.value?.summary;
  const isLesson = lab.lesson.value !== null;
  const hasTrouble =
    summary !== undefined && troubleOf(summary) !== null && (screen === 'run' || screen === 'tables');
  const isAll = screen === 'tables' && layout.value === 'wide' && lab.preset.value === 'lab';
  const hasTime = screen === 'tables' && layout.value === 'wide' && (isTall.value || isAll);
  return (
    <div class={`stage${hasTrouble ? ' troubled' : ''}${isAll ? ' all' : ''}`}>
      <Narrative lab={lab}>
        <div class="heading">
          {screen === 'start' ? <p class="about">{lab.words.value.about}</p> : null}
          {summary?.name === 'reconstruction' && summary.title !== null ? (
            <p class="quiet reconstruction">{lab.speech.value.tell(summary.title)}</p>
          ) : null}
          {hasTrouble ? <FailureCard lab={lab} /> : null}
          {screen === 'election' ? null : <Headline lab={lab} />}
        </div>
        <div class="aside">
          {isLesson ? <LessonCard lab={lab} /> : null}
          <Aside lab={lab} hasTrouble={hasTrouble} />
          {isAll ? panelOf('properties', lab) : null}
        </div>
      </Narrative>
      <div class="column shown">
        <Guard lab={lab}>
          <ClusterPanel lab={lab} />
        </Guard>
        {hasTime ? panelOf('time', lab) : null}
      </div>
      {screen === 'election' ? (
        <div class="column result">
          <Headline lab={lab} />
          <CurrentLadder lab={lab} />
        </div>
      ) : null}
      {screen !== 'tables' ? null : (
        <div class="column asked">
          {isAll ? (
            (['votes', 'log', 'servers', 'events', 'about'] as const).map((tab) => panelOf(tab, lab))
          ) : (
            <Tabs lab={lab} tabs={tabsFor(layout.value, isTall.value)} />
          )}
        </div>
      )}
    </div>
  );
}

function Aside({ lab, hasTrouble }: Props & { readonly hasTrouble: boolean }): JSX.Element | null {
  const isLesson = lab.lesson.value !== null;
  const faults = (
    <Guard lab={lab}>
      <FaultMenuButton lab={lab} />
    </Guard>
  );
  const whenSelected = lab.selection.value === null ? null : faults;
  switch (lab.screen.value) {
    case 'election':
      return (
        <>
          <Workbench lab={lab} />
          {whenSelected}
        </>
      );
    case 'present':
      return (
        <>
          {isLesson ? null : <Caption lab={lab} />}
          {!isLesson && lab.replay.value?.summary.show.headline === 'leader' ? (
            <CurrentLadder lab={lab} />
          ) : null}
          {isLesson ? null : <Changes lab={lab} />}
          {whenSelected}
        </>
      );
    case 'run':
      return (
        <>
          <Changes lab={lab} />
          {isLesson || hasTrouble ? null : <Caption lab={lab} />}
          {faults}
        </>
      );
    case 'tables':
      return (
        <>
          <Changes lab={lab} />
          {faults}
          {layout.value === 'wide' ? panelOf('why', lab) : null}
        </>
      );
    default:
      return null;
  }
}

/** Starts at its top for each new story. */
function Narrative({ lab, children }: Props & { readonly children: ComponentChildren }): JSX.Element {
  const column = useRef<HTMLDivElement>(null);
  const { source } = lab.request.value;
  useLayoutEffect(() => {
    if (column.current !== null) column.current.scrollTop = 0;
  }, [JSON.stringify(source)]);
  return (
    <div class="column narrative" tabIndex={-1} ref={column}>
      {children}
    </div>
  );
}
