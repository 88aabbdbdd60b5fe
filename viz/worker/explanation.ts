/** What led to a violation, as `zablab explain` finds it, with the rows at which the page shows each part. It is loaded for failures only. */
import { findCauses } from '../../apps/diagnose/remedies/findCause.ts';
import { measure } from '../../apps/diagnose/remedies/measure.ts';
import { problemsOf } from '../../apps/diagnose/remedies/problems.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import { knownBugBehind } from '../../scenarios/run/knownBug.ts';
import type { Line } from '../../scenarios/run/narration/line.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { say } from '../../scenarios/text/message.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { listCauses } from '../../search/damage/causes.ts';
import { bugNote, wordsIn } from '../../search/damage/damageView.ts';
import { fixOf } from '../../search/damage/fix.ts';
import { inquire, type Inquiry, isBuiltIn, suspectsOf } from '../../search/damage/inquiry.ts';
import { EVENTS_MAX } from '../../search/damage/mistake.ts';
import { storyToPaste } from '../../search/shrink/storyToPaste.ts';
import type { Columns } from '../trace/columns.ts';
import type { Finding } from '../trace/happening.ts';
import { firstRowAt } from '../trace/instants.ts';
import type { Breach, Explained, PlacedCause } from '../trace/protocol.ts';
import type { ExecutedRun } from './executeWith.ts';

export function explainBreach(
  { scenario, story, begin, recording, summary }: ExecutedRun,
  breach: Breach,
): Explained {
  const { failure } = breach;
  const knownBug = failure.own === true ? null : knownBugBehind(scenario, failure.property);
  const inquiry = inquire(scenario, failure, { begin, knownBug });
  const { explanation, damage, harms, seen, mistake, needs, faults, procedure } = inquiry;
  const doubt = inquiry.budgetRanOut ? inEachLanguage((language) => wordsIn(language).budgetRanOut) : null;
  const columns = recording.columns();
  const texts = (harms ?? []).map(({ text }) => text);
  const [headline = damage.headline, ...others] = isBuiltIn(failure) ? texts : [damage.headline, ...texts];
  const isPasted = story !== undefined && story.recorded === undefined && harms !== null;
  // A harm may come after the end of what is shown.
  const places = seen.map((harm) =>
    summary.isCutShort && harm.event > summary.events
      ? null
      : { ...suspectsOf(harm), row: rowAt(columns, harm.atUs, harm.event) },
  );
  const causesIn = (language: Language): readonly PlacedCause[] =>
    listCauses(explanation, harms, language).map((cause) => {
      const { line, role, atUs } = cause;
      const event = seen.find((harm) => harm.atUs === atUs)?.event;
      return {
        ...cause,
        row: line?.row ?? (role === 'violation' ? breach.row : rowAt(columns, atUs, event)),
      };
    });
  const isSaidByHarm = failure.property === LEADERLESS && seen.some(({ name }) => name === 'outage');
  const line = explanation.lines.find(({ row, atUs }) => row === breach.row && atUs === breach.atUs);
  return {
    causes: { en: causesIn('en'), 'zh-CN': causesIn('zh-CN') },
    findings: [
      ...bugFindings(inquiry).filter(({ row }) => row < columns.length),
      { role: 'violation', row: breach.row, line, texts: isSaidByHarm ? [] : [damage.headline] },
      ...places.flatMap((place, at): readonly Finding[] =>
        place === null ? [] : [{ role: 'harm', row: place.row, texts: texts.slice(at, at + 1) }],
      ),
    ],
    sentence: failure.property === LEADERLESS ? explanation.sentence : breach.sentence,
    values: explanation.values,
    damage: { ...damage, headline },
    harms: others,
    harm: isBuiltIn(failure) ? (places[0] ?? null) : null,
    fix: fixOf(scenario, mistake),
    reason:
      faults.length > 0
        ? inEachLanguage((language) => wordsIn(language).noBug(faults))
        : (procedure ?? doubt),
    needs,
    story: isPasted ? storyToPaste(story, failure).join('\n') : null,
  };
}

/** @returns The causes of an outage, of a wait or of expired sessions. */
export function causesOfProblems({ story }: ExecutedRun): readonly Line[] {
  const run = story && measure(story, { events: EVENTS_MAX }, { looksAhead: true });
  if (!story || !run) return [];
  const lines = problemsOf(run).flatMap((problem) => findCauses(story, run, problem));
  return [...new Map(lines.map((line) => [line.row, line])).values()].sort((a, b) => a.row - b.row);
}

/** What the server does, and what it does with the fix. */
function bugFindings({ explanation: { bug } }: Inquiry): readonly Finding[] {
  if (bug === undefined) return [];
  const { acts } = bug;
  const note = inEachLanguage((language) => bugNote(bug, acts, language, (line) => say(line, language)));
  const line = acts.id === 'explained.silent' ? undefined : acts;
  return [{ role: 'bug', row: acts.row, line, texts: [note] }];
}

/** @returns The last row of an event; if a time limit has run out before that event, the last row until then. */
function rowAt({ times, events }: Columns, atUs: number, event = Number.POSITIVE_INFINITY): number {
  const last = events.findLastIndex((one) => one > 0 && one <= event);
  return Math.max(0, Math.min(last, firstRowAt(times, atUs + 1) - 1));
}
