/** What the menu of the top bar contains. */
import type { JSX } from 'preact';
import { languages } from '../../scenarios/text/language.ts';
import { FilesMenu } from '../experiment/files/FilesMenu.tsx';
import { SelectField } from '../parts/Select.tsx';
import { Legend } from '../picture/Legend.tsx';
import { presets, themes } from '../state/address.ts';
import type { Lab } from '../state/lab.ts';

export const Menu = ({ lab, close }: { readonly lab: Lab; readonly close: () => void }): JSX.Element => (
  <>
    <Look lab={lab} />
    <FilesMenu lab={lab} />
    {lab.screen.value === 'tables' ? null : <Legend lab={lab} />}
    <button
      type="button"
      class="help"
      onClick={() => {
        close();
        showHelp(lab);
      }}
    >
      {lab.words.value.rooms.files.help}
    </button>
  </>
);

function Look({ lab }: { readonly lab: Lab }): JSX.Element {
  const { words, preset, theme, language, act } = lab;
  const own = words.value.rooms.files;
  return (
    <div class="look">
      <SelectField
        label={own.preset}
        id="preset"
        value={preset.value}
        among={presets.filter((name) => name !== 'embed')}
        set={(name) => act.setPreset(name)}
        textOf={(name) => own.presets[name]}
      />
      <SelectField
        label={own.theme}
        id="theme"
        value={theme.value ?? 'system'}
        among={['system', ...themes] as const}
        set={(name) => act.setTheme(name === 'system' ? null : name)}
        textOf={(name) => own.themes[name]}
      />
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
