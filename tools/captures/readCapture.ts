/** Reads a capture: one JSON object a line. */
import { isUtf8 } from 'node:buffer';
import { asText } from '../../scenarios/story/syntax/decode.ts';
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
export function readCapture(bytes: Uint8Array): Capture {
  const lines = [...linesOf(bytes)];
  if (lines.length === 0) throw new CaptureMistake([], captureMessage('capture.empty'));
  const service = readService(lines);
  if (service !== null) return { type: 'service', service };
  return { type: 'elections', elections: lines.map((line) => readRecording(line.text, line.line)) };
}

/** Skips empty lines, such as the one at the end of a file. */
function* linesOf(bytes: Uint8Array): Generator<RecordedLine> {
  // A sound capture may have U+FFFD, in a path or in data.
  const isText = isUtf8(bytes);
  for (const [index, text] of asText(bytes).split('\n').entries()) {
    const line = index + 1;
    const column = isText ? 0 : text.indexOf('\uFFFD') + 1;
    if (column > 0) throw new CaptureMistake([], captureMessage('capture.notText'), { line, column });
    if (text.trim() !== '') yield { text, line };
  }
}
