/** Reads a capture: one JSON object a line. */
import type { RecordedLine } from '../../scenarios/story/syntax/json.ts';
import { readService, type RecordedService } from './service/recordedService.ts';
import { readRecording } from './readRecording.ts';
import type { Recording } from './recording.ts';
import { CaptureMistake } from './mistake.ts';
import { captureMessage } from './texts.ts';

/** The content of a capture: elections of ensembles, or the replies of a server. */
export type Capture =
  | { readonly type: 'elections'; readonly elections: readonly Recording[] }
  | { readonly type: 'service'; readonly service: readonly RecordedService[] };

/** @throws ScenarioError or CaptureMistake about the first error. */
export function readCapture(text: Uint8Array): Capture {
  const lines = [...linesOf(text)];
  if (lines.length === 0) throw new CaptureMistake([], captureMessage('capture.empty'));
  const service = readService(lines);
  if (service !== null) return { type: 'service', service };
  return { type: 'elections', elections: lines.map((line) => readRecording(line.text, line.line)) };
}

const NEWLINE = 10;

/** Skips empty lines, such as the one at the end of a file. */
function* linesOf(bytes: Uint8Array): Generator<RecordedLine> {
  let line = 1;
  for (let from = 0; from < bytes.length; line++) {
    const newline = bytes.indexOf(NEWLINE, from);
    const to = newline < 0 ? bytes.length : newline;
    const text = decode(bytes.subarray(from, to), line);
    if (text.trim() !== '') yield { text, line };
    from = to + 1;
  }
}

function decode(bytes: Uint8Array, line: number): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    const column = new TextDecoder('utf-8').decode(bytes).indexOf('\uFFFD') + 1;
    const position = { line, column: Math.max(1, column) };
    throw new CaptureMistake([], captureMessage('capture.notText'), position);
  }
}
