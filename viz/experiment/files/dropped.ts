/** Opens what comes without the form: files that were dropped or pasted, and another case of a story. */
import type { Lab } from '../../state/lab.ts';
import { loadSpeech, mistakeText } from '../../words/speech.ts';
import { open, opened, openFiles, type OpenResult } from './openFile.ts';

export async function openDropped(lab: Lab, files: readonly File[]): Promise<void> {
  await openFiles(lab, files);
  const outcome = opened.peek();
  if (outcome !== null) await report(lab, outcome, outcome.name);
}

export async function openCase(lab: Lab, name: string): Promise<void> {
  const { source } = lab.request.peek();
  if (source.kind === 'file') await report(lab, await open(lab, { link: source.link, name }), name);
}

/** Reports the outcome in the notice, because no form is open. */
async function report(lab: Lab, outcome: OpenResult, name: string): Promise<void> {
  const language = lab.language.peek();
  const own = (await loadSpeech(language, true)).words.rooms.files;
  if (outcome.kind === 'unreadable') lab.notice.value = own.unreadable({ name });
  else if (outcome.kind === 'notShown') lab.notice.value = outcome.why;
  else if (outcome.kind === 'wrong') lab.notice.value = await mistakeText(outcome.mistake, language, name);
  else if (outcome.isOtherRun === true) lab.notice.value = own.openedOtherRun({ name });
  else if (!outcome.isLinkable) lab.notice.value = own.openedInMemory({ name });
}
