/** The three ways on, the story, and a menu with all else. */
import type { JSX } from 'preact';
import { languages } from '../../scenarios/text/language.ts';
import { isList, presets, themes, type Theme } from '../state/address.ts';
import type { Lab } from '../state/lab.ts';
import { lazy } from '../parts/lazy.tsx';
import { Sheet } from '../parts/Sheet.tsx';
import { StoryChoice } from './StoryChoice.tsx';
import { layout } from '../state/layout.ts';
import { Legend } from '../picture/Legend.tsx';
import { Select } from '../parts/Select.tsx';
import './topBar.css';

const Files = lazy(() => import('../experiment/files/FilesMenu.tsx').then(({ FilesMenu }) => FilesMenu));

const ways = ['learn', 'election', 'bugs'] as const;

export function TopBar({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value;
  const screen = lab.screen.value;
  const isPresenting = screen === 'present' && lab.lesson.value === null;
  const hasStory = lab.lesson.value === null && !isList(screen) && screen !== 'compare';
  const isNarrow = layout.value === 'narrow';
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
      {hasStory && !isNarrow ? <StoryChoice lab={lab} /> : null}
      <Sheet name="menu" label={own.menu} title={own.menu}>
        {(close) => (
          <>
            {isNarrow ? <StoryChoice lab={lab} /> : null}
            <Look lab={lab} />
            <Files lab={lab} />
            {screen === 'tables' ? null : <Legend lab={lab} />}
            <button
              type="button"
              class="help"
              onClick={() => {
                close();
                showHelp(lab);
              }}
            >
              {own.help}
            </button>
          </>
        )}
      </Sheet>
    </header>
  );
}

function Look({ lab }: { readonly lab: Lab }): JSX.Element {
  const { words, preset, theme, language, act } = lab;
  const own = words.value;
  return (
    <div class="look">
      <label class="field">
        <span>{own.preset}</span>{' '}
        <Select
          id="preset"
          value={preset.value}
          among={presets.filter((name) => name !== 'embed')}
          set={(name) => act.setPreset(name)}
          textOf={(name) => own.presets[name]}
        />
      </label>
      <label class="field">
        <span>{own.theme}</span>{' '}
        <Select
          id="theme"
          value={theme.value ?? 'system'}
          among={['system', ...themes] as const}
          set={(name) => act.setTheme(themeNamed(name))}
          textOf={(name) => own.themes[name]}
        />
      </label>
      <div class="languages" role="group" aria-label={own.languageName}>
        {languages.map((tag) => (
          <button
            type="button"
            key={tag}
            lang={tag}
            aria-pressed={language.value === tag}
            onClick={() => act.setLanguage(tag)}
          >
            {tag === 'en' ? 'English' : '中文'}
          </button>
        ))}
      </div>
    </div>
  );
}

const themeNamed = (name: string): Theme | null => themes.find((theme) => theme === name) ?? null;

/** All about the page is in the panel of that name: in layouts without panels there is another layout first. */
function showHelp({ act, preset }: Lab): void {
  if (preset.peek() !== 'explore') act.setPreset('explore');
  act.compare(null);
  act.openTab('about');
  requestAnimationFrame(() => {
    const tab = document.querySelector<HTMLElement>('#tab-about');
    tab?.focus();
    tab?.scrollIntoView({ block: 'nearest' });
  });
}
