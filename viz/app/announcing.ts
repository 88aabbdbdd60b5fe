/**
 * What a screen reader hears: each step once it has come to rest; while playing at most one key moment in two seconds; a breach at once. The
 * sentences are those that are read.
 */
import { effect } from '@preact/signals';
import { weightAt } from '../trace/columns.ts';
import type { Replay } from '../trace/replay.ts';
import { passedBreach, announcementAt, verdictAnnouncement, whereAmI } from '../tables/why/announcements.ts';
import { isList } from '../state/address.ts';
import { summaryRequests } from '../state/panelRequests.ts';
import type { Lab, Shown } from '../state/lab.ts';
import type { Explained, RunSummary } from '../trace/protocol.ts';
import type { Speech } from '../words/speech.ts';
import { verbosity } from '../state/preferences.ts';
import { propertyLabel } from '../words/propertyLabel.ts';

const REST_MS = 300;
const PLAYING_MS = 2_000;

export interface Voice {
  readonly say: (text: string) => void;
  /** At once, whatever is being said. */
  readonly alert: (text: string) => void;
}

/** @param first - The run with which the page has opened. @returns A function that ends it. */
export function announce(lab: Lab, voice: Voice, first: Replay): () => void {
  const stops = [announceSteps(lab, voice), announceRuns(lab, voice, first), announceSummary(lab, voice)];
  return () => {
    for (const stop of stops) stop();
  };
}

function announceSteps({ shown, playing, speech, replay, layers }: Lab, { say, alert }: Voice): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let lastMs = Number.NEGATIVE_INFINITY;
  let before: Shown | null = null;
  const stop = effect(() => {
    const at = shown.value;
    clearTimeout(timer);
    const last = before;
    before = at;
    // `announceRuns` announces a new run.
    if (at === null || last === null || last.replay !== at.replay || at.replay !== replay.peek()) return;
    const { breach } = at.replay.summary;
    if (breach !== null && passedBreach(last.i, at)) {
      const property = propertyLabel(breach.property, speech.peek());
      alert(speech.peek().words[at.i === breach.row ? 'brokenHere' : 'broken']({ property }));
    }
    // Who led where the run was opened is not true of another place.
    if (!layers.peek().has('traffic')) say('');
    const heard = verbosity.value.peek();
    const isKey = weightAt(at.replay.columns, at.i) === 'key';
    // Without all traffic, the caption is read.
    if (!layers.peek().has('traffic') || heard === 'off' || (heard === 'key' && !isKey)) return;
    if (playing.peek() === null) timer = setTimeout(() => say(announcementAt(at, speech.peek())), REST_MS);
    else if (isKey && performance.now() - lastMs >= PLAYING_MS) {
      lastMs = performance.now();
      say(announcementAt(at, speech.peek()));
    }
  });
  return () => {
    clearTimeout(timer);
    stop();
  };
}

/** Who leads at the place where another run was opened, and what broke in it. Of the first run of the page the reader reads that anyway. */
function announceRuns(lab: Lab, { say, alert }: Voice, first: Replay): () => void {
  const { replay, shown, speech, explained, lesson, screen } = lab;
  let last: Replay | null = null;
  let subject: readonly unknown[] = [];
  return effect(() => {
    const run = replay.value;
    // A screen reader can come back to what was said. It is not true of another run, and it may answer the question of a lesson.
    const now = [run, screen.value, lesson.value];
    if (now.some((part, at) => part !== subject[at])) for (const voice of [say, alert]) voice('');
    subject = now;
    const at = shown.value;
    if (run === null || at === null || run === last) return;
    const { capsule, breach } = run.summary;
    const isBroken = breach !== null || capsule !== null;
    // A failure opens at its harm, which its explanation finds.
    const found = explained.value;
    if (breach !== null && found === null) return;
    last = run;
    // A lesson says itself what is to be known, and a list shows no run.
    const isHidden = isList(screen.peek()) || (lesson.peek() !== null && screen.peek() === 'present');
    const isHeard = (run !== first || isBroken) && (!isHidden || lab.isFailure.peek());
    if (!isHeard || verbosity.value.peek() === 'off') return;
    say(verdictAnnouncement(at, speech.peek()));
    if (!isBroken) return;
    announceBreach(run.summary, found, speech.peek()).then(
      (text) => (replay.peek() === run ? alert(text) : undefined),
      () => undefined,
    );
  });
}

/** The card of the breach needs the same code, and reports it if it cannot be loaded. */
const announceBreach = async (
  summary: RunSummary,
  explained: Explained | null,
  speech: Speech,
): Promise<string> => {
  const { breachAnnouncement, breachTexts } = await import('../words/breachTexts.ts');
  const texts = breachTexts(summary, explained, speech);
  return texts === null ? '' : breachAnnouncement(texts, speech, explained);
};

/** Whenever it is asked, whatever is set. */
const announceSummary = ({ shown, speech }: Lab, { say }: Voice): (() => void) =>
  effect(() => {
    const at = shown.peek();
    if (summaryRequests.value > 0 && at !== null) say(whereAmI(at, speech.peek()));
  });
