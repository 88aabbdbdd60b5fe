/** Opens files that are dropped on the page. */
import type { Lab } from '../../state/lab.ts';

/** @returns A function that stops listening. */
export function listenToDrops(lab: Lab): () => void {
  const onOver = (event: DragEvent): void => {
    if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault();
  };
  const onDrop = (event: DragEvent): void => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault(); // Else the browser would leave the page and show the file.
    void import('./dropped.ts').then(({ openDropped }) => openDropped(lab, files));
  };
  document.addEventListener('dragover', onOver);
  document.addEventListener('drop', onDrop);
  return () => {
    document.removeEventListener('dragover', onOver);
    document.removeEventListener('drop', onDrop);
  };
}
