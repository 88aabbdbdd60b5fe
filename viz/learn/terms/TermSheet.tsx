/** The explanation of a word that was pressed: one sentence, its value now, and the panel that shows more. */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { zxidAsPair } from '../../../model/zxid.ts';
import type { Tab } from '../../state/address.ts';
import type { Lab, Shown } from '../../state/lab.ts';
import { measureOf } from '../../trace/tally.ts';
import { askedTerm } from '../../parts/Terms.tsx';
import type { Term, termsInEnglish } from '../../words/terms.ts';
import { chineseTerms } from '../../parts/zh-CN/Terms.ts';
import { positionOf } from '../../trace/entries.ts';
import { referenceAmong } from '../../trace/members.ts';
import '../../parts/sheet.css';

const terms: readonly { readonly term: Term; readonly tab: Tab }[] = [
  { term: 'quorum', tab: 'votes' },
  { term: 'epoch', tab: 'servers' },
  { term: 'zxid', tab: 'log' },
  { term: 'round', tab: 'votes' },
  { term: 'session', tab: 'data' },
  { term: 'watch', tab: 'data' },
];

export function TermSheet({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const sheet = useRef<HTMLDivElement>(null);
  const asked = askedTerm.value;
  useLayoutEffect(() => {
    if (asked === null || sheet.current === null) return;
    const { bottom, left } = asked.button.getBoundingClientRect();
    const { style } = sheet.current;
    sheet.current.showPopover();
    const { width, height } = sheet.current.getBoundingClientRect();
    style.setProperty('--sheet-top', `${Math.max(6, Math.min(bottom + 6, innerHeight - height - 6))}px`);
    style.setProperty('--sheet-left', `${Math.max(6, Math.min(left, innerWidth - width - 6))}px`);
    sheet.current.focus();
  }, [asked]);
  const found = terms.find(
    ({ term }) =>
      asked !== null &&
      [term, term === 'zxid' ? term : chineseTerms[term]].some((word) => asked.word.startsWith(word)),
  );
  if (asked === null || found === undefined) return null;
  const { term, tab } = found;
  const own = lab.words.value.rooms.terms;
  const shown = lab.shown.value;
  const close = (): void => {
    askedTerm.value = null;
    asked.button.focus();
  };
  return (
    <div
      class="sheet termSheet"
      popover="auto"
      role="dialog"
      aria-label={asked.word}
      tabIndex={-1}
      ref={sheet}
      onToggle={({ newState }) => {
        if (newState === 'closed') close();
      }}
    >
      <p>
        <b>{asked.word}</b> {own.sentences[term]}
      </p>
      {shown === null ? null : <p>{nowText(term, shown, own)}</p>}
      <button
        type="button"
        onClick={() => {
          close();
          lab.act.setPreset('explore');
          lab.act.openTab(tab);
        }}
      >
        {own.show({ tab: lab.words.value.tabs[tab] })}
      </button>
    </div>
  );
}

/** @returns The value of what the word names, or nothing where there is no single one. */
function nowText(term: Term, { state }: Shown, { now }: typeof termsInEnglish): string {
  const positions = state.servers.filter(({ isUp }) => isUp).map(positionOf);
  switch (term) {
    case 'quorum': {
      const { needed, total, unit } = measureOf(referenceAmong(state.servers).quorum);
      return unit === 'voters' ? now.quorum({ needed, total }) : '';
    }
    case 'epoch':
      return now.epoch({ epoch: Math.max(0, ...positions.map(({ epoch }) => epoch)) });
    case 'zxid':
      return now.zxid({
        zxid: zxidAsPair(Math.max(0, ...positions.map(({ zxid }) => zxid))),
      });
    case 'round':
      return now.round({ round: Math.max(0, ...state.servers.map(({ round }) => round)) });
    case 'session':
    case 'watch':
      return '';
  }
}
