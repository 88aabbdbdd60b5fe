import { LogReader, type ReadLog } from '../../../../apps/diagnose/logs/logReader.ts';
import { type Timeline, timelineOf } from '../../../../apps/diagnose/logs/timeline.ts';
import { corpus, textOf } from './corpus.ts';

export type Logs = readonly (readonly [file: string, text: string])[];

export function read(text: string, file = 'zk.log'): ReadLog {
  const reader = new LogReader(file);
  reader.read(text);
  return reader.end();
}

export const logsOf = (name: string, folder = 'incidents'): Logs =>
  [...corpus.keys()]
    .filter((path) => path.startsWith(`${folder}/${name}/`) && path.endsWith('.log'))
    .sort()
    .map((path) => [path, textOf(path)]);

export const timelineFrom = (logs: Logs): Timeline =>
  timelineOf(logs.map(([file, text]) => read(text, file)));
