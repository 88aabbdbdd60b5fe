/** What led to a violation, as `zablab explain` finds it, with the rows at which the page shows each part. It is loaded for failures only. */
import { findCauses } from '../../apps/diagnose/remedies/findCause.ts';
import { measure } from '../../apps/diagnose/remedies/measure.ts';
import { problemsOf } from '../../apps/diagnose/remedies/problems.ts';
import { LEADERLESS } from '../../scenarios/run/failure.ts';
import { knownBugBehind } from '../../scenarios/run/knownBug.ts';
import { list } from '../../scenarios/text/format.ts';
import type { Language, LocalText } from '../../scenarios/text/language.ts';
import { say } from '../../scenarios/text/message.ts';
import { inEachLanguage } from '../../scenarios/text/translated.ts';
import { type Argument, falseStepsOf } from '../../search/argument/step.ts';
import { say as sayOfViolation } from '../../search/argument/violation/scene.ts';
import { bugNote, wordsIn } from '../../search/damage/damageView.ts';
import { fixOf, triedFix } from '../../search/damage/fix.ts';
import { harmWordsIn, inquire, type Inquiry, isBuiltIn, suspectsOf } from '../../search/damage/inquiry.ts';
import { EVENTS_MAX } from '../../search/damage/mistake.ts';
import { storyToPaste } from '../../search/shrink/storyToPaste.ts';
import type { Columns } from '../trace/columns.ts';
import type { Finding } from '../trace/happening.ts';
import { firstRowAt } from '../trace/instants.ts';
import type { Breach, Cause, Causes, Explained } from '../trace/protocol.ts';
import { troubleOf } from '../trace/trouble.ts';
import type { ExecutedRun } from './executeWith.ts';
import { mainCauses } from './mainCauses.ts';

export function explainBreach(executed: ExecutedRun, breach: Breach): Explained {
  const { scenario, story, begin, recording, summary } = executed;
  const columns = recording.columns();
  const { failure } = breach;
  const knownBug = failure.own === true ? null : knownBugBehind(scenario, failure.property);
  const inquiry = inquire(scenario, failure, { begin, knownBug });
  const {
    explanation,
    damage,
    argument,
    harms,
    seen,
    mistake,
    needs,
    faults,
    procedure,
    goesAwayWithout: cures,
  } = inquiry;
  const doubt = inquiry.budgetRanOut ? inEachLanguage((language) => wordsIn(language).budgetRanOut) : null;
  const texts = (harms ?? []).map(({ text }) => text);
  const [headline = damage.headline, ...others] = isBuiltIn(failure) ? texts : [damage.headline, ...texts];
  const isPasted = story !== undefined && story.recorded === undefined && harms !== null;
  // A harm may come after the end of what is shown.
  const places = seen.map((harm, at) =>
    summary.isCutShort && harm.event > summary.events
      ? null
      : { ...suspectsOf(harm), row: rowAt(columns, harms?.[at]?.toldUs ?? harm.atUs, harm.event) },
  );
  const isOwn = !isBuiltIn(failure) || texts.length === 0;
  // Without an argument, the violation shows best what went wrong before the harm.
  const isFirstSign = !isOwn && argument.length === 0 && seen.every(({ atUs }) => atUs > breach.atUs);
  const isAboutProgress = falseStepsOf(argument).every((fails) => fails === 'progress');
  const { loop } = explanation;
  const fix = fixOf(scenario, mistake);
  const ends = (language: Language): readonly Cause[] => {
    const at = (row: number, atUs: number, text: string): Cause => ({ kind: 'harm', row, atUs, text });
    const turns =
      loop && at(rowAt(columns, loop.untilUs), loop.fromUs, wordsIn(language).repeats(loop.times));
    const violation = say(damage.headline, language);
    return [
      ...(isAboutProgress ? outageUntil(executed, breach.atUs, language) : []),
      ...(turns ? [{ ...turns, kind: 'event' } as const] : []),
      ...(isOwn ? [at(breach.row, breach.atUs, violation)] : []),
      ...(isFirstSign ? [{ ...at(breach.row, breach.atUs, violation), kind: 'event' } as const] : []),
      ...seen.map((harm, place) => {
        const atUs = harms?.[place]?.toldUs ?? harm.atUs;
        return at(
          places[place]?.row ?? columns.length - 1,
          atUs,
          withoutName(texts[place]?.[language] ?? ''),
        );
      }),
    ];
  };
  // The loop stands for its steps.
  const lines = explanation.lines.filter(({ atUs }) => atUs < (loop?.fromUs ?? Infinity));
  const titleIn = (language: Language): string => {
    const names = (harms ?? []).map(({ name, title }) => harmWordsIn(language).names[title ?? name]);
    return list(names, language).replace(/(?<= )[A-Z]/g, (first) => first.toLowerCase());
  };
  const isOutage =
    isBuiltIn(failure) && damage.harm === 'stuck' && outageUntil(executed, breach.atUs, 'en').length > 0;
  const isSaidByHarm = failure.property === LEADERLESS && seen.some(({ name }) => name === 'outage');
  const line = explanation.lines.find(({ row, atUs }) => row === breach.row && atUs === breach.atUs);
  return {
    causes: mainCauses(executed, { lines, bug: explanation.bug, argument, ends }),
    quorums: argument
      .flatMap((step) => [step, ...step.origins].flatMap(({ decisions }) => decisions))
      .filter(
        (one, at, all) =>
          all.findIndex(({ row, server }) => row.i === one.row.i && server === one.server) === at,
      )
      .slice(-2)
      .map(({ row, counted, subject }) => ({ row: row.i, servers: counted, subject })),
    title: isOwn
      ? isOutage
        ? inEachLanguage((language) => harmWordsIn(language).names.outage)
        : null
      : inEachLanguage(titleIn),
    stake: seen.some(({ name }) => name !== 'outage') ? null : stakeOf(argument),
    named: isOwn ? (isOutage ? ['outage'] : []) : (harms ?? []).map(({ name, title }) => title ?? name),
    findings: [
      ...bugFindings(inquiry).filter(({ row }) => row < columns.length),
      { role: 'violation', row: breach.row, line, texts: isSaidByHarm ? [] : [damage.headline] },
      ...places.flatMap((place, at): readonly Finding[] =>
        place === null ? [] : [{ role: 'harm', row: place.row, texts: texts.slice(at, at + 1) }],
      ),
    ],
    sentence: failure.property === LEADERLESS ? explanation.sentence : breach.sentence,
    values: explanation.values,
    damage: {
      ...damage,
      headline,
      ...(seen[0]?.name === 'different-data' && {
        focus: { kind: 'trees', servers: seen[0].servers, marked: null },
      }),
    },
    harms: others,
    harm: isBuiltIn(failure) ? (places[0] ?? null) : null,
    places: isBuiltIn(failure) ? places.filter((place) => place !== null) : [],
    fix: fix && (story === undefined ? { ...fix, settings: {} } : triedFix(story, failure, fix)),
    reason:
      faults.length > 0
        ? inEachLanguage((language) => wordsIn(language).noBug(faults))
        : (procedure ??
          (cures.length > 0 ? inEachLanguage((language) => wordsIn(language).goesAway(cures)) : doubt)),
    needs,
    story: isPasted ? storyToPaste(story, failure).join('\n') : null,
  };
}

function stakeOf(argument: Argument): LocalText | null {
  const step = argument.find(({ fails }) => fails !== null);
  return step?.stake ?? (step?.fails ? sayOfViolation('stake', { fails: step.fails }) : null);
}

/** An outage is a failure only when it has lasted, but it is dated by its beginning. */
function outageUntil({ summary }: ExecutedRun, us: number, language: Language): readonly Cause[] {
  const open = summary.outages.find(({ fromUs, untilUs }) => fromUs < us && (untilUs ?? us) >= us);
  const isLong = open !== undefined && open.fromUs > 0 && us - open.fromUs > LONG_OUTAGE_US;
  return isLong ? [{ kind: 'event', row: open.row, atUs: open.fromUs, text: wordsIn(language).stalls }] : [];
}

/** Longer than an election. */
const LONG_OUTAGE_US = 3_000_000;

/** The title has it: "Lost write: /x = 1 was answered …". */
const withoutName = (text: string): string =>
  text.replace(/^.*?(?:: |：)(.)/, (_all, first: string) => first.toUpperCase());

/** @returns The causes of a failure in which no property is violated: a lost session, or an expectation that is not met. */
export function causesOfTrouble(executed: ExecutedRun): Causes | null {
  const { story, summary } = executed;
  const { row = null, unmet = null } = troubleOf(summary) ?? {};
  const lost = summary.lostSession?.lines ?? [];
  const end = unmet ?? lost.at(-1);
  if (row === null || end === undefined) return null;
  const run = unmet && story && measure(story, { events: EVENTS_MAX }, { looksAhead: true });
  const found = story && run ? problemsOf(run).flatMap((problem) => findCauses(story, run, problem)) : [];
  const before = summary.keys.filter((line) => line.row < row && !/asExpected$/i.test(line.id));
  return mainCauses(executed, {
    lines: [lost.slice(0, -1), found].find(({ length }) => length > 0) ?? before,
    ends: (language) => [
      ...outageUntil(executed, end.atUs, language),
      { kind: 'harm', row, atUs: end.atUs, text: say(end, language) },
    ],
  });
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
