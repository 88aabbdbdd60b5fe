/** The view of damage that the page and the report of a campaign share: plain elements, made by the caller's function. */
import { fixText } from '../../scenarios/text/bugs.ts';
import { moment } from '../../scenarios/text/format.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { readingName, readingValue } from '../text/readings.ts';
import { type BugBehind, damageInEnglish } from './damageWords.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import type { BugLines } from '../explain/bugLines.ts';
import type { Evidence, EvidenceCell } from './evidence.ts';
import { damageInChinese } from './zh-CN/damageWords.ts';

export type { BugBehind };

/** Makes an element. It must treat strings among the children as text. */
export type Make<Node> = (
  tag: string,
  attributes: Readonly<Record<string, string>>,
  ...children: (Node | string)[]
) => Node;

export const wordsIn = (language: Language): typeof damageInEnglish =>
  language === 'en' ? damageInEnglish : damageInChinese;

export const bugText = ({ names, release, fix }: BugBehind, language: Language): string =>
  wordsIn(language).bug({
    names,
    release,
    isSwitchedOn: fix === 'switchedOn',
    fix: fixText(names, language),
  });

/** @returns What to add to a line of the causes: that the bug acts there, and what happens with its fix. Empty for the others. */
export function bugNote(
  bug: BugLines | null,
  { row }: Line,
  language: Language,
  tell: (line: Line) => string,
): string {
  const words = wordsIn(language);
  if (row !== bug?.acts.row) return '';
  const acts = bug.isInLoop === true ? words.bugActsInLoop : words.bugActs;
  return [acts, withFixText(bug, language, tell)].join(language === 'en' ? ' ' : '').trim();
}

/**
 * If a power failure loses nothing with the fix, the loss is named: "1 unsynced write is lost".
 *
 * @returns Nothing if the lines differ only in values that their words do not show.
 */
export function withFixText(
  { acts, withFix, isPremature, fixedFromUs }: BugLines,
  language: Language,
  tell: (line: Line) => string,
): string {
  if (withFix === null) return wordsIn(language)[isPremature ? 'waitsWithFix' : 'notHereWithFix'];
  const { line, beside } = withFix;
  const [fixed, own] = [tell(line), tell(beside)];
  if (fixed === own) return '';
  const isSpared = line.id === 'line.poweredOff' && line.params.lost === 0 && !line.params.torn;
  const from = fixedFromUs === undefined ? null : moment(fixedFromUs);
  const at = beside.row === acts.row ? null : moment(line.atUs);
  if (!isSpared || beside.id !== line.id) return wordsIn(language).withFix(fixed, from, at);
  return wordsIn(language).notWithFix(tell({ ...beside, params: { ...beside.params, isLossOnly: true } }));
}

export function evidenceView<Node>(
  { kind, servers, rows }: Evidence,
  language: Language,
  make: Make<Node>,
): Node {
  const words = wordsIn(language);
  const heads = servers.map(({ id, role, epoch }) =>
    make(
      'th',
      { scope: 'col' },
      servers.length > 3 ? String(id) : words.server(id),
      make('small', {}, `${words.roles[role]}${epoch === null ? '' : words.epoch(epoch)}`),
    ),
  );
  const cellOf = ({ text, session, standing }: EvidenceCell): Node =>
    make(
      'td',
      { class: standing },
      ...(standing === 'missing'
        ? []
        : [make('b', {}, session === undefined ? text || words.noChange : words.sessions[session]), ' ']),
      make('small', {}, words.standings[standing]),
    );
  const lines = rows.map(({ name, isMarked, cells }) =>
    make(
      'tr',
      isMarked ? { class: 'marked' } : {},
      make(
        'th',
        { scope: 'row' },
        ...(isMarked ? [make('span', { role: 'img', 'aria-label': words.marked }, '▶ ')] : []),
        readingName(name, language),
      ),
      ...cells.map((cell) => cellOf({ ...cell, text: readingValue(name, cell.text, language) })),
    ),
  );
  const none = make('tr', {}, make('td', { colspan: String(servers.length + 1) }, words.empty));
  return make(
    'table',
    { class: 'evidence' },
    make('thead', {}, make('tr', {}, make('th', { scope: 'col' }, words[kind]), ...heads)),
    make('tbody', {}, ...(lines.length === 0 ? [none] : lines)),
  );
}

/** Colours are those of the text and its background, so it fits any theme. */
export const EVIDENCE_CSS = [
  '.evidence{border-collapse:collapse;width:100%;margin:.5rem 0}',
  '.evidence :is(th,td){padding:.25rem .4rem;border:0;text-align:start;font-size:.95rem;white-space:normal;overflow-wrap:anywhere}',
  '.evidence thead th{vertical-align:top;color:inherit}',
  '.evidence small{font-size:.8rem;font-weight:400}',
  '.evidence thead small{display:block}',
  '.evidence b{display:inline-block;padding:0 .4rem;border:2px solid;border-radius:.25rem;font-weight:600}',
  '.evidence .applied b{background:color-mix(in srgb,currentColor 16%,transparent)}',
  '.evidence .read b{padding:0;border:0}',
  '.evidence .removed b{border-style:dashed;text-decoration:line-through}',
  '.evidence .marked{outline:3px solid var(--bad,#d32f2f);outline-offset:-2px}',
].join('');
