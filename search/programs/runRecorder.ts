/** Keeps the run of a program in memory, so that it can be repeated without the program. */
import type { AuthoredInput } from '../../scenarios/story/authored/authoredInput.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { authoredInput, type InputRecorder, type RunEnd } from '../../scenarios/story/inputs/liveInput.ts';

export interface RecordedRun {
  readonly story: Scenario;
  readonly inputs: readonly AuthoredInput[];
  readonly end: RunEnd;
}

export class RunRecorder implements InputRecorder {
  /** Null until the run has ended. */
  run: RecordedRun | null = null;
  private story: Scenario | null = null;
  private readonly inputs: AuthoredInput[] = [];

  begin(story: Scenario): void {
    this.story = story;
  }

  add: InputRecorder['add'] = (input, place) => {
    this.inputs.push(authoredInput(input, place));
  };

  end(end: RunEnd): void {
    if (this.story !== null) this.run = { story: this.story, inputs: this.inputs, end };
  }

  keep(): void {}

  close(): void {}
}

export const storyOfRun = ({ story, inputs, end }: RecordedRun): Scenario => ({
  ...story,
  recorded: inputs,
  until: `${Math.max(1, end.t)}us`,
});
