/** The page: which panels are where, by layout and window size. */
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { ClusterPanel } from '../picture/ClusterPanel.tsx';
import { listenToDrops } from '../experiment/files/dropping.ts';
import { Offer } from '../learn/Offer.tsx';
import { askedTerm } from '../learn/terms/Terms.tsx';
import { Caption } from '../tables/why/Caption.tsx';
import { Verdict } from '../tables/why/Verdict.tsx';
import { Announcer } from './Announcer.tsx';
import { Guard } from './Guard.tsx';
import type { Lab } from './lab.ts';
import { isTall, layout } from './layout.ts';
import { listenToKeys } from './keys.ts';
import { FaultMenuButton } from './FaultMenuButton.tsx';
import { lazy } from './lazy.tsx';
import { Notice } from './Notice.tsx';
import { panelOf, tabsFor } from './panels.tsx';
import { Tabs } from './Tabs.tsx';
import { TopBar } from './TopBar.tsx';
import { Transport } from './Transport.tsx';

const BrokenCard = lazy(() =>
  import('../tables/properties/BreachCard.tsx').then(({ BreachCard }) => BreachCard),
);

const TermSheet = lazy(() => import('../learn/terms/TermSheet.tsx').then((sheet) => sheet.TermSheet));
const LessonCard = lazy(() => import('../learn/LessonCard.tsx').then((card) => card.LessonCard));

const Comparison = lazy(() => import('../bugs/compare/Comparison.tsx').then((file) => file.Comparison));

const DriftNotice = lazy(() =>
  import('../experiment/branches/DriftNotice.tsx').then((file) => file.DriftNotice),
);

/** Of a run in which something broke, or might have. */
const BreachCard = ({ lab }: { readonly lab: Lab }): JSX.Element | null => {
  const summary = lab.replay.value?.summary;
  return (summary?.breach ?? summary?.capsule ?? null) === null ? null : <BrokenCard lab={lab} />;
};

export function App({ lab }: { readonly lab: Lab }): JSX.Element {
  useEffect(() => listenToKeys(lab), [lab]);
  useEffect(() => listenToDrops(lab), [lab]);
  const { language, theme, preset, replay, progress, words, lesson } = lab;
  const root = document.documentElement;
  root.lang = language.value;
  document.title = words.value.title;
  if (theme.value === null) delete root.dataset['theme'];
  else root.dataset['theme'] = theme.value;
  const isRunning = progress.value !== null;
  const hasRun = replay.value !== null;
  return (
    <div
      class={`lab ${preset.value} ${layout.value}${lesson.value === null ? '' : ' learning'}`}
      aria-busy={isRunning}
      data-digest={replay.value?.summary.digest}
    >
      {preset.value === 'embed' ? null : <TopBar lab={lab} />}
      <main>
        {preset.value === 'embed' ? <h1 class="unseen">{words.value.title}</h1> : null}
        <Notice lab={lab} />
        {lab.drift.value === null ? null : <DriftNotice lab={lab} />}
        <Offer lab={lab} />
        {lesson.value === null || !hasRun || preset.value === 'present' ? null : <LessonCard lab={lab} />}
        {hasRun ? <Arrangement lab={lab} /> : <p class="waiting">{words.value.computing}</p>}
      </main>
      {hasRun ? <Transport lab={lab} /> : null}
      <Announcer lab={lab} />
      {askedTerm.value === null ? null : <TermSheet lab={lab} />}
    </div>
  );
}

function Arrangement({ lab }: { readonly lab: Lab }): JSX.Element {
  const preset = lab.preset.value;
  if (lab.beside.value !== null) return <Comparison lab={lab} />;
  if (preset === 'present' || preset === 'embed')
    return (
      <div class="stageOnly">
        <Verdict lab={lab} />
        <Guard lab={lab}>
          <ClusterPanel lab={lab} />
        </Guard>
        {preset === 'present' ? (
          <>
            {lab.lesson.value === null ? <Caption lab={lab} /> : <LessonCard lab={lab} />}
            <PresentedFaults lab={lab} />
          </>
        ) : null}
      </div>
    );
  if (preset === 'lab' && layout.value === 'wide') return <Everything lab={lab} />;
  return layout.value === 'wide' ? <ThreeColumns lab={lab} /> : <FewColumns lab={lab} />;
}

/** Only while something is selected or was changed: else there is nothing but the picture. */
function PresentedFaults({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const isNeeded = lab.selection.value !== null || lab.request.value.interventions.length > 0;
  return isNeeded ? (
    <Guard lab={lab}>
      <FaultMenuButton lab={lab} />
    </Guard>
  ) : null;
}

/** Who leads, and what broke. */
const Heading = ({ lab }: { readonly lab: Lab }): JSX.Element => (
  <>
    <Verdict lab={lab} />
    <BreachCard lab={lab} />
  </>
);

/** The ensemble, and what can be done to it. */
const Stage = ({ lab }: { readonly lab: Lab }): JSX.Element => (
  <>
    <Guard lab={lab}>
      <ClusterPanel lab={lab} />
    </Guard>
    <Guard lab={lab}>
      <FaultMenuButton lab={lab} />
    </Guard>
  </>
);

/** Starts at the headline for each new run. */
function Narrative({ lab }: { readonly lab: Lab }): JSX.Element {
  const column = useRef<HTMLDivElement>(null);
  const replay = lab.replay.value;
  useLayoutEffect(() => {
    if (column.current !== null) column.current.scrollTop = 0;
  }, [replay]);
  return (
    <div class="column narrative" tabIndex={-1} ref={column}>
      <Heading lab={lab} />
      {panelOf('why', lab)}
    </div>
  );
}

const ThreeColumns = ({ lab }: { readonly lab: Lab }): JSX.Element => (
  <>
    <Narrative lab={lab} />
    <div class="column shown">
      <Stage lab={lab} />
      {isTall.value ? panelOf('time', lab) : null}
    </div>
    <div class="column asked">
      <Tabs lab={lab} tabs={tabsFor('wide', isTall.value)} />
    </div>
  </>
);

const FewColumns = ({ lab }: { readonly lab: Lab }): JSX.Element => (
  <>
    <div class="column shown">
      <Verdict lab={lab} />
      <Stage lab={lab} />
    </div>
    <div class="column asked">
      <BreachCard lab={lab} />
      <Tabs lab={lab} tabs={tabsFor(layout.value, isTall.value)} />
    </div>
  </>
);

/** Every panel at once, for those who know their way. */
const Everything = ({ lab }: { readonly lab: Lab }): JSX.Element => (
  <>
    <div class="column narrative" tabIndex={-1}>
      <Heading lab={lab} />
      {panelOf('why', lab)}
      {panelOf('properties', lab)}
    </div>
    <div class="column shown">
      <Stage lab={lab} />
      {panelOf('time', lab)}
    </div>
    <div class="column asked">
      {panelOf('votes', lab)}
      {panelOf('log', lab)}
      {panelOf('servers', lab)}
      {panelOf('events', lab)}
      {panelOf('about', lab)}
    </div>
  </>
);
