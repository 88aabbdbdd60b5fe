/** Opens files that are dropped on the page, and files or text that are pasted into it. */
import type { Lab } from '../../state/lab.ts';
import { reportNotLoaded } from '../../state/notLoaded.ts';

/** @returns A function that stops listening. */
export function listenToDrops(lab: Lab): () => void {
  const onOver = (event: DragEvent): void => {
    if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault();
  };
  const open = (event: Event, files: readonly File[]): void => {
    if (files.length === 0) return;
    event.preventDefault(); // Else the browser would leave the page and show a dropped file.
    import('./dropped.ts').then(
      ({ openDropped }) => openDropped(lab, files),
      () => reportNotLoaded(lab),
    );
  };
  const onDrop = (event: DragEvent): void => open(event, [...(event.dataTransfer?.files ?? [])]);
  const onPaste = (event: ClipboardEvent): void => {
    if (!isTextField(event.target)) open(event, pastedIn(event.clipboardData));
  };
  const listening = new AbortController();
  const { signal } = listening;
  document.addEventListener('dragover', onOver, { signal });
  document.addEventListener('drop', onDrop, { signal });
  document.addEventListener('paste', onPaste, { signal });
  return () => listening.abort();
}

const isTextField = (target: EventTarget | null): boolean =>
  target instanceof Element &&
  target.matches('textarea, input:not([type=file], [type=range], [type=checkbox], [type=radio])');

function pastedIn(clipboard: DataTransfer | null): readonly File[] {
  const [files, text] = [[...(clipboard?.files ?? [])], clipboard?.getData('text') ?? ''];
  return files.length > 0 || text.trim() === '' ? files : [new File([text], 'pasted')];
}
