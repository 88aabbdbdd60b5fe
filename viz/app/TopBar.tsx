/** The three ways on, the story, and a menu with all else. */
import type { JSX } from 'preact';
import { isList } from '../state/address.ts';
import type { Lab } from '../state/lab.ts';
import { lazy } from '../parts/lazy.tsx';
import { Sheet } from '../parts/Sheet.tsx';
import { layout } from '../state/layout.ts';
import { titleOf } from '../state/requests.ts';
import { Simulated } from './Simulated.tsx';
import './topBar.css';

const Menu = lazy(() => import('./Menu.tsx').then((file) => file.Menu));
const StoryChoice = lazy(() => import('./StoryChoice.tsx').then((file) => file.StoryChoice));

const ways = ['learn', 'election', 'bugs'] as const;

export function TopBar({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value;
  const screen = lab.screen.value;
  const isPresenting = screen === 'present' && lab.lesson.value === null;
  const hasStory = lab.lesson.value === null && !isList(screen) && screen !== 'compare';
  const isNarrow = layout.value === 'narrow';
  const summary = lab.replay.value?.summary;
  const title = summary === undefined ? '' : lab.speech.value.tell(titleOf(summary));
  // The title of a failure stands below.
  const isUntitled =
    lab.isFailure.value && lab.request.value.source.kind !== 'story' && summary?.title === null;
  const stories = (closeMenu?: () => void): JSX.Element => (
    <Sheet
      name="story"
      label={<span>{isUntitled ? own.story : `${own.story} · ${title}`}</span>}
      title={own.story}
    >
      {(close) => <StoryChoice lab={lab} close={closeMenu ?? close} />}
    </Sheet>
  );
  return (
    <header class="top">
      {screen === 'tables' ? (
        <button
          type="button"
          class="skip"
          onClick={() => document.querySelector<HTMLElement>('.play')?.focus()}
        >
          {own.skipToControls}
        </button>
      ) : null}
      <h1>
        <button type="button" onClick={() => lab.act.open('start')}>
          zablab
        </button>
      </h1>
      {isPresenting ? null : (
        <nav aria-label={own.waysOn}>
          {ways.map((way) => (
            <button
              type="button"
              key={way}
              aria-current={screen === way ? 'page' : undefined}
              onClick={() => lab.act.open(way)}
            >
              {own.ways[way]}
            </button>
          ))}
        </nav>
      )}
      <Simulated lab={lab} place="topBar" />
      {hasStory && !isNarrow ? stories() : null}
      <Sheet name="menu" label={own.menu} title={own.menu}>
        {(close) => (
          <>
            {isNarrow ? stories(close) : null}
            <Menu lab={lab} close={close} />
          </>
        )}
      </Sheet>
    </header>
  );
}
