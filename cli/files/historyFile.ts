/** The file that `--history` writes: what the clients of a run sent and received. */
import { resolve } from 'node:path';
import { HistoryRecorder, type ResolvedScenario } from '../../scenarios/index.ts';
import type { TraceRow } from '../../sim/index.ts';
import { AtomicFile } from './files.ts';
import type { Io } from '../terminal/io.ts';

export class HistoryFile {
  private readonly file: AtomicFile;
  private readonly recorder: HistoryRecorder;

  /** @throws InputError if the file cannot be written. */
  constructor(shown: string, scenario: ResolvedScenario, { directory }: Io) {
    this.file = new AtomicFile(resolve(directory, shown), { option: '--history', path: shown });
    this.recorder = new HistoryRecorder(scenario);
  }

  add(row: TraceRow): void {
    this.recorder.add(row);
  }

  finish(): void {
    this.file.write(this.recorder.finish());
    this.file.finish();
  }

  /** Removes the partial file. After `finish` it does nothing. */
  abandon(): void {
    this.file.abandon();
  }
}
