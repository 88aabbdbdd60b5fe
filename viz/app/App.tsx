/** The page: which parts are where, by screen and window size. */
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect } from 'preact/hooks';
import { listenToDrops } from '../experiment/files/dropping.ts';
import { askedTerm } from '../parts/Terms.tsx';
import { Transport } from '../timeline/Transport.tsx';
import { Announcer } from './Announcer.tsx';
import { listenToKeys } from './keys.ts';
import { isList as isListView } from '../state/address.ts';
import type { OfLab } from '../state/lab.ts';
import { isProjector, layout } from '../state/layout.ts';
import { lazy } from '../parts/lazy.tsx';
import { Notice } from './Notice.tsx';
import { Simulated } from './Simulated.tsx';
import { TopBar } from './TopBar.tsx';
import { Player } from './Player.tsx';

const Comparison = lazy(() => import('../bugs/compare/Comparison.tsx').then((file) => file.Comparison));
const Museum = lazy(() => import('../bugs/museum/Museum.tsx').then((file) => file.Museum));
const DriftNotice = lazy(() =>
  import('../experiment/branches/DriftNotice.tsx').then((file) => file.DriftNotice),
);
const LogRoles = lazy(() => import('../experiment/files/LogRoles.tsx').then((file) => file.LogRoles));
const Course = lazy(() => import('../learn/Course.tsx').then((file) => file.Course));
const Homework = lazy(() => import('../learn/Homework.tsx').then((file) => file.Homework));
const Embed = lazy(() => import('./Embed.tsx').then((file) => file.Embed), false);
const TermSheet = lazy(() => import('../learn/terms/TermSheet.tsx').then((file) => file.TermSheet));

export function App({ lab }: OfLab): JSX.Element {
  useEffect(() => listenToKeys(lab), [lab]);
  useEffect(() => listenToDrops(lab), [lab]);
  const { language, theme, replay, progress, words } = lab;
  const screen = lab.screen.value;
  const hasWork = lab.canUndo.value && screen !== 'embed';
  // The reader can still save their work if the server of the page stops.
  useEffect(() => void (hasWork && Promise.allSettled([import('./Menu.tsx')])), [hasWork]);
  const root = document.documentElement;
  root.lang = language.value;
  root.classList.toggle('projected', screen === 'present' && isProjector.value);
  document.title = words.value.title;
  if (theme.value === null) delete root.dataset['theme'];
  else root.dataset['theme'] = theme.value;
  const isList = isListView(screen);
  const hasRun = replay.value !== null;
  useLayoutEffect(() => {
    if (!isList) scrollTo(0, 0);
  }, [isList, screen === 'compare']);
  return (
    <div
      class={`lab ${layout.value}`}
      data-screen={screen}
      aria-busy={progress.value !== null}
      data-events={replay.value?.summary.events}
      data-explained={lab.explained.value ? '' : undefined}
      data-digest={replay.value?.summary.digest}
    >
      {screen === 'embed' ? null : <TopBar lab={lab} />}
      {/* An article has many frames, and a screen reader lists their landmarks together. */}
      <main aria-label={frameElement?.getAttribute('title') ?? undefined}>
        {screen === 'embed' ? <h1 class="unseen">{words.value.title}</h1> : null}
        <Notice lab={lab} />
        {lab.drift.value === null ? null : <DriftNotice lab={lab} />}
        {hasRun || isList ? <Screen lab={lab} /> : <p class="waiting">{words.value.computing}</p>}
        <Simulated lab={lab} place="foot" />
      </main>
      {hasRun && !isList && screen !== 'embed' ? <Transport lab={lab} /> : null}
      {screen === 'embed' && lab.layers.value.has('live') ? null : <Announcer lab={lab} />}
      {askedTerm.value === null ? null : <TermSheet lab={lab} />}
    </div>
  );
}

function Screen({ lab }: OfLab): JSX.Element {
  const screen = lab.screen.value;
  if (screen === 'learn') return <Course lab={lab} />;
  if (screen === 'bugs') return <Museum lab={lab} />;
  if (screen === 'homework') return <Homework lab={lab} />;
  if (screen === 'embed') return <Embed lab={lab} />;
  if (screen === 'logs') return <LogRoles lab={lab} />;
  if (screen === 'compare') return <Comparison lab={lab} />;
  // One component for all others, so that the picture and the lesson stay when the screen changes.
  return <Player lab={lab} />;
}
