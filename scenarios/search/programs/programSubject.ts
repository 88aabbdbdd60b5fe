/** A client program as the subject of a search. Its runs are not stories until they are recorded. */
import type { Played, ProgramEnd, ProgramRunOptions } from '../../client/program/programRun.ts';
import type { Failure } from '../../run/failure.ts';
import type { AuthoredInput } from '../../story/authored/authoredInput.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { authoredInput, type InputRecorder } from '../../story/inputs/liveInput.ts';
import { shrinking } from '../shrink/shrink.ts';
import type { Drawn, Subject } from '../subject.ts';

export interface ProgramRunner {
  draw(seed: string): Drawn;
  play(drawn: Drawn, options: ProgramRunOptions): Promise<Played<ProgramEnd>>;
  /** @returns What went wrong besides the properties of the servers; null: nothing. */
  judge(played: Played<ProgramEnd>, drawn: Drawn): string | null;
}

/** What capsules take as the name of a property. */
const NAME_MAX = 100;

export function programSubject(runner: ProgramRunner): Subject {
  function failureOf(played: Played<ProgramEnd>, drawn: Drawn): Failure | null {
    const message = played.broken === null ? runner.judge(played, drawn) : null;
    if (message === null) return played.broken;
    // Failures whose texts differ only in numbers, such as those of sessions, are the same failure.
    const property = message.replaceAll(/0x[\da-f]+|\d+(?:\.\d+)?/g, 'N').slice(0, NAME_MAX);
    return { property, own: true, event: played.events, atUs: played.atUs, message };
  }
  return {
    draw: (seed) => runner.draw(seed),
    async play(drawn) {
      const played = await runner.play(drawn, {});
      const { events, digest, history, verdicts } = played;
      const failure = failureOf(played, drawn);
      return {
        failure,
        events,
        digest,
        requests: history.length,
        verdicts,
        convergence: null,
        isCutShort: false,
      };
    },
    async shrink(drawn, property, options) {
      // When a step happens depends on the program, so the shrinker does not learn it from a run of the story.
      const observe = ({ steps }: Scenario) => ({ steps: steps.map(() => []), seen: [] });
      const attempts = shrinking(drawn.story, property, observe, { ...options, kept: drawn.kept });
      let next = attempts.next();
      while (next.done !== true) {
        const candidate = { ...drawn, story: next.value.story };
        const played = isPlayable(candidate.story)
          ? await runner.play(candidate, { isIncomparable: true })
          : null;
        next = attempts.next(played === null ? null : failureOf(played, candidate));
      }
      return next.value;
    },
    async exhibit(drawn, property) {
      const recorder = new StoryRecorder();
      const failure = failureOf(await runner.play(drawn, { recorder }), drawn);
      return failure?.property === property && recorder.story !== null
        ? { story: recorder.story, failure }
        : null;
    },
  };
}

/** A program makes the requests, and can be paused only at a known time. */
const isPlayable = ({ steps }: Scenario): boolean =>
  steps.every((step) => !('pauseClient' in step) || 'at' in step);

/** Keeps a run as a story with its inputs. */
class StoryRecorder implements InputRecorder {
  story: Scenario | null = null;
  private readonly recorded: AuthoredInput[] = [];

  begin(story: Scenario): void {
    this.story = story;
  }

  add: InputRecorder['add'] = (input, place) => {
    this.recorded.push(authoredInput(input, place));
  };

  end: InputRecorder['end'] = ({ t }) => {
    if (this.story !== null)
      this.story = { ...this.story, recorded: this.recorded, until: `${Math.max(1, t)}us` };
  };

  keep(): void {}

  close(): void {}
}
