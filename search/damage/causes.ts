/** The causes of a failure in the order of time, with the step at which the bug acts, the violation and the harms among them. */
import { LEADERLESS, STOPPED } from '../../scenarios/run/failure.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import { isAlike } from '../../scenarios/run/narration/outline.ts';
import type { Reason } from '../../scenarios/run/waiting/obstacles.ts';
import { waitingTexts } from '../../scenarios/run/waiting/waitingTexts.ts';
import { propertyNames } from '../../scenarios/story/words/propertyNames.ts';
import { moment } from '../../scenarios/text/format.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { say } from '../../scenarios/text/message.ts';
import { propertyName } from '../../scenarios/text/property.ts';
import type { Explanation } from '../explain/explain.ts';
import { bugNote, wordsIn } from './damageView.ts';
import { harmWordsIn, type Inquiry } from './inquiry.ts';

export interface ToldCause {
  readonly atUs: number;
  readonly text: string;
  readonly role: 'step' | 'bug' | 'note' | 'loop' | 'violation' | 'harm';
  readonly line?: Line;
}

/** @param isNamed - The violation has only the name of its property, and not its sentence. */
export function listCauses(
  explanation: Explanation,
  harms: Inquiry['harms'],
  language: Language,
  { isNamed = true, time = (us: number): string => moment(us) } = {},
): readonly ToldCause[] {
  const words = wordsIn(language);
  const { lines, loop, bug, atUs, waiting = [] } = explanation;
  const steps = toldLines(lines, language, ({ row }) => row === bug?.acts.row).flatMap(
    ({ line, text }): readonly ToldCause[] => {
      const note = bugNote(bug ?? null, line, language, (one) => say(one, language));
      return [
        { atUs: line.atUs, text, role: line.row === bug?.acts.row ? 'bug' : 'step', line },
        ...(note === '' ? [] : [{ atUs: line.atUs, text: note, role: 'note' } as const]),
      ];
    },
  );
  const isNews = (why: Reason): boolean => !('line' in why && lines.some(({ id }) => id === why.line.id));
  const now = waiting.map((one) => ({ ...one, reasons: one.reasons.filter(isNews) }));
  const waits = words.waits(waitingTexts(now, language));
  const { names } = harmWordsIn(language);
  const all: readonly ToldCause[] = [
    ...steps,
    ...(loop === null
      ? []
      : [{ atUs: loop.untilUs, text: words.loop(time(loop.fromUs), loop.times - 1), role: 'loop' } as const]),
    ...(waits === '' ? [] : [{ atUs: waiting[0]?.atUs ?? atUs, text: waits, role: 'step' } as const]),
    { atUs, text: violationText(explanation, isNamed, language), role: 'violation' },
    ...(harms ?? []).map(
      (harm): ToldCause => ({
        atUs: harm.toldUs ?? harm.atUs,
        text: names[harm.title ?? harm.name],
        role: 'harm',
      }),
    ),
  ];
  return all.toSorted((a, b) => a.atUs - b.atUs);
}

/** Servers that do the same at the same time share a sentence. @returns It, with the first and the last of their lines. */
export function toldLines(lines: readonly Line[], language: Language, isAlone: (line: Line) => boolean) {
  const groups: [Line, ...Line[]][] = [];
  const isToldWithVote = ({ id, node, atUs }: Line): boolean =>
    id === 'line.booted' &&
    lines.some((one) => one.id === 'line.started' && one.node === node && one.atUs === atUs);
  for (const line of lines.filter((one) => isAlone(one) || !isToldWithVote(one))) {
    const [first] = groups.at(-1) ?? [];
    const isSame = first?.atUs === line.atUs && first.node !== line.node && isAlike(first, line);
    if (isSame && !isAlone(first) && !isAlone(line)) groups.at(-1)?.push(line);
    else groups.push([line]);
  }
  return groups.map(([line, ...alike]) => {
    const likewise = alike.length === 0 ? '' : wordsIn(language).likewise(alike.map(({ node }) => node));
    return { line, last: alike.at(-1) ?? line, text: say(line, language) + likewise };
  });
}

function violationText(
  { property, sentence, isError, values, guard }: Explanation,
  isNamed: boolean,
  language: Language,
): string {
  if (guard !== undefined) return say(guard, language);
  if (property === STOPPED) return say({ id: 'account.stops', params: {} }, language);
  const words = wordsIn(language);
  if (isError === true) return words.fails(say(sentence, language));
  const name = say(propertyName(property), language);
  const claim = isNamed && propertyNames.includes(property) ? name : say(sentence, language);
  // The sentence of this failure says what has happened, and not what should have.
  const text =
    property === LEADERLESS ? words.violates(name, claim) : words.violates(claim.replace(/[.。]$/, ''));
  return text + (values === null ? '' : words.aside(say(values, language)));
}
