/** Opens the file of a story or a failure, or logs: checks its size here, its content in the worker. */
import { signal } from '@preact/signals';
import { CAPSULE_BYTES_MAX } from '../../../scenarios/search/capsule/read.ts';
import { STORY_BYTES_MAX } from '../../../scenarios/story/syntax/storyFile.ts';
import { readAddress, writeAddress } from '../../app/address.ts';
import type { Lab } from '../../app/lab.ts';
import type { Mistake } from '../../app/protocol.ts';

/** What can be opened, for the dialog of the browser. */
export const FILE_TYPES = '.yaml,.yml,.json,.zsim,.ndjson,.jsonl,.log,.out,.txt,.gz';

/** A larger recording has more events than the page can hold. */
const RECORDING_BYTES_MAX = 32_000_000;

export type Outcome =
  | { readonly kind: 'opened'; readonly isLinkable: boolean }
  | { readonly kind: 'wrong'; readonly mistake: Mistake }
  | { readonly kind: 'unreadable' };

/** @returns What is wrong with a file of that size; null: nothing is. */
export function sizeMistake(name: string, bytes: number): Mistake | null {
  const isCapsule = name.toLowerCase().endsWith('.zsim');
  const bytesMax = isCapsule
    ? CAPSULE_BYTES_MAX
    : /\.(?:ya?ml|json)$/i.test(name)
      ? STORY_BYTES_MAX
      : RECORDING_BYTES_MAX;
  if (bytes <= bytesMax) return null;
  const params = { bytes, bytesMax };
  return {
    path: [],
    problem: isCapsule ? { id: 'capsule.tooLarge', params } : { id: 'error.fileTooLarge', params },
    within: null,
    position: null,
  };
}

/** Runs what is in the file; where that is nothing, all stays as it is. */
export async function open({ act }: Pick<Lab, 'act'>, file: File): Promise<Outcome> {
  const mistake = sizeMistake(file.name, file.size);
  if (mistake !== null) return { kind: 'wrong', mistake };
  let bytes: Uint8Array;
  try {
    bytes = asUtf8(new Uint8Array(await file.arrayBuffer()));
  } catch {
    return { kind: 'unreadable' }; // A folder, or a file that has gone meanwhile.
  }
  const reply = await act.query('opened', { name: file.name, bytes });
  if ('mistake' in reply)
    return reply.mistake === null ? { kind: 'unreadable' } : { kind: 'wrong', mistake: reply.mistake };
  const { source, isLinkable } = reply.answer;
  act.together(() => {
    act.setLesson(null);
    act.compare(null);
    act.setView('run');
    act.ask({ source, seed: null, settings: {}, interventions: [] });
  });
  return { kind: 'opened', isLinkable };
}

/** Notepad and PowerShell save text as UTF-16, after a byte order mark. */
function asUtf8(bytes: Uint8Array): Uint8Array {
  const encoding = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[bytes.subarray(0, 2).join()];
  if (encoding === undefined || bytes.length % 2 !== 0) return bytes;
  return new TextEncoder().encode(new TextDecoder(encoding).decode(bytes));
}

/** What became of the last file. */
export const opened = signal<(Outcome & { readonly name: string }) | null>(null);

/** Names can be as long as one likes. */
const NAME_CHARACTERS_MAX = 60;

/** Logs come in many files, and under any name. Of other files the first is opened. */
export async function openFiles(lab: Lab, files: readonly File[]): Promise<void> {
  const [file] = files;
  if (file === undefined) return;
  opened.value = null;
  const name = Array.from(file.name).slice(0, NAME_CHARACTERS_MAX).join('');
  const outcome = await open(lab, file);
  const logs = outcome.kind === 'opened' ? [] : files.filter((one) => !/\.(?:ya?ml|zsim)$/i.test(one.name));
  const isLogs = logs.length > 0 && (await openLogs(lab, logs));
  opened.value = { ...(isLogs ? { kind: 'opened', isLinkable: true } : outcome), name };
}

/** Goes to the address that `zablab view` gives for them. @returns Whether one of them is a log. */
async function openLogs(
  { act, language, theme, notice, words }: Lab,
  files: readonly File[],
): Promise<boolean> {
  notice.value = words.peek().computing;
  const reply = await act.query('logs', { files });
  notice.value = null;
  if ('mistake' in reply || reply.answer === null) return false;
  const [key, link] = reply.answer;
  location.hash = writeAddress({
    ...readAddress(`${key}=${link}`, ''),
    language: language.peek(),
    theme: theme.peek(),
  });
  return true;
}
