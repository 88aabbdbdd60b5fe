/** Reports that a part of the page could not be loaded. */
import type { Lab } from './lab.ts';

/** The server of a page may be gone, or have another version of it, while the page is still open. */
export function reportNotLoaded({ notice, words }: Pick<Lab, 'notice' | 'words'>): void {
  notice.value = words.peek().notLoaded;
}

/** @param message - Of a failure of the worker: see `FromWorker`. */
export const failureText = ({ words }: Pick<Lab, 'words'>, message: string | null): string =>
  message === null ? words.peek().notLoaded : words.peek().ourFault({ message });
