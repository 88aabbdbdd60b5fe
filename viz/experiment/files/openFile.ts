/** Shows the files that the user opens. The worker recognises and reads them. */
import { signal } from '@preact/signals';
import { readAddress, writeAddress } from '../../state/address.ts';
import type { Lab } from '../../state/lab.ts';
import type { Asked, Mistake } from '../../trace/protocol.ts';

export type OpenResult =
  | { readonly kind: 'opened'; readonly isLinkable: boolean; readonly isOtherRun?: boolean }
  | { readonly kind: 'wrong'; readonly mistake: Mistake }
  /** Its run was refused, or the code for it could not be loaded. */
  | { readonly kind: 'notShown'; readonly why: string | null }
  | { readonly kind: 'unreadable' };

/** What became of the last file. */
export const opened = signal<(OpenResult & { readonly name: string }) | null>(null);

/** Names can be as long as one likes. */
const NAME_CHARACTERS_MAX = 60;

/** Where there is nothing to show, all stays as it is. */
export async function openFiles(lab: Lab, [first, ...others]: readonly File[]): Promise<void> {
  if (first === undefined) return;
  opened.value = null;
  const name = Array.from(first.name).slice(0, NAME_CHARACTERS_MAX).join('');
  opened.value = { ...(await open(lab, { files: [first, ...others] })), name };
}

export async function open(
  { act, language, theme, notice, words }: Lab,
  asked: Asked<'opened'>,
): Promise<OpenResult> {
  notice.value = words.peek().computing;
  const reply = await act.query('opened', asked);
  notice.value = null;
  if ('mistake' in reply && reply.isNotLoaded === true)
    return { kind: 'notShown', why: words.peek().notLoaded };
  // No mistake: a folder, or a file that has gone meanwhile.
  if ('mistake' in reply)
    return reply.mistake === null ? { kind: 'unreadable' } : { kind: 'wrong', mistake: reply.mistake };
  if ('address' in reply.answer) {
    const address = readAddress(reply.answer.address, '');
    location.hash = writeAddress({ ...address, language: language.peek(), theme: theme.peek() });
    return { kind: 'opened', isLinkable: true };
  }
  const { source, isLinkable, isOtherRun = false } = reply.answer;
  act.together(() => {
    act.setLesson(null);
    act.compare(null);
    act.setView('run');
    act.ask({ source, seed: null, settings: {}, interventions: [], isOpened: true });
  });
  if ((await act.outcome()) === null) return { kind: 'notShown', why: notice.peek() };
  return { kind: 'opened', isLinkable, isOtherRun };
}
