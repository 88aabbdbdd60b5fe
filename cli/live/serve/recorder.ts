/**
 * Writes what clients and tests do to a file, from which the run can be repeated. Each line is written before its input takes effect, so that
 * after a crash the recording contains the input that caused it.
 */
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import {
  authoredInput,
  type InputPlace,
  type InputRecorder,
  type LiveInput,
  type RunEnd,
  RECORDED_BYTES_MAX,
  RECORDED_VERSION,
} from '../../../scenarios/story/inputs/liveInput.ts';
import { withReleaseAndBugs } from '../../../scenarios/story/resolve/releaseAndBugs.ts';
import { BEGINS_MS } from '../../../clients/host/host.ts';
import type { RecordedRun } from '../../../search/programs/runRecorder.ts';
import { BUILD, VERSION } from '../../../scenarios/run/version.ts';
import type { OutputFile } from '../../files/files.ts';
import { InputError, systemCode } from '../../terminal/errors.ts';

/** Why a recording ends before its run: the code of a system error, such as `ENOSPC`, or its size. */
export type RecordingStop = string;

/** The last line, which an end needs, always fits. */
const END_BYTES = 200;

const firstLine = (story: Scenario, startedAtMs: number): object => ({
  recording: RECORDED_VERSION,
  zablab: VERSION,
  build: BUILD,
  startedAt: new Date(startedAtMs).toISOString(),
  story: withReleaseAndBugs(story),
});

/** @returns The file for a run of a program that has ended. */
export const recordingText = ({ story, inputs, end }: RecordedRun): string =>
  [firstLine(story, BEGINS_MS), ...inputs, end].map((line) => `${JSON.stringify(line)}\n`).join('');

export class Recorder implements InputRecorder {
  private readonly onStop: (why: RecordingStop) => void;
  private file: OutputFile | null;
  private length = 0;
  /** What is written once it is certain that this run takes place; null from then on. */
  private early: Buffer[] | null = [];

  /**
   * @param file - Opened to append. What it contains is replaced by `keep`.
   * @param onStop - Called once if the recording cannot continue. The ensemble continues.
   */
  constructor(file: OutputFile, onStop: (why: RecordingStop) => void) {
    this.onStop = onStop;
    this.file = file;
  }

  /** From now on the recording is written. An ensemble that did not start has replaced no file. */
  keep(): void {
    const { early, file } = this;
    if (early === null || file === null) return;
    this.early = null;
    file.truncate(0);
    for (const line of early) if (this.file !== null) this.append(line, file);
  }

  begin(story: Scenario, startedAtMs: number): void {
    this.write(firstLine(story, startedAtMs));
  }

  add(input: LiveInput, place: InputPlace): void {
    if (this.file !== null) this.write(authoredInput(input, place));
  }

  end(end: RunEnd): void {
    this.write(end, 0);
  }

  close(): void {
    this.file?.abandon();
    this.file = null;
  }

  private write(line: object, reserve = END_BYTES): void {
    if (this.file === null) return;
    const bytes = Buffer.from(`${JSON.stringify(line)}\n`);
    if (this.early !== null) this.early.push(bytes);
    else if (this.length + bytes.length + reserve > RECORDED_BYTES_MAX) this.stop('size');
    else this.append(bytes, this.file);
  }

  private append(bytes: Buffer, file: OutputFile): void {
    try {
      file.write(bytes);
      this.length += bytes.length;
    } catch (error) {
      const code = error instanceof InputError ? systemCode(error.cause) : null;
      if (code === null) throw error;
      this.stop(code);
    }
  }

  private stop(why: RecordingStop): void {
    if (this.file === null) return;
    this.close();
    this.onStop(why);
  }
}
