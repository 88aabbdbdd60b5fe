/** Keeps the address of the window up to date: rarely enough for browsers, and as a new history entry when the user changes the run. */

import { nothingDone, type Undoing } from './undoing.ts';

/** What can be undone at the current entry of the history. A link has no such entry yet. */
export const keptUndoing = (): Undoing =>
  (history.state as { undoing?: Undoing } | null)?.undoing ?? nothingDone;

/** Browsers refuse more than a hundred changes of the address in half a minute. */
const REST_MS = 300;

export class AddressBar {
  private text: string | null = null;
  private undoing = nothingDone;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private isHeld = false;
  /** As it was last written here, or read. */
  private known = location.hash;
  private knownUndoing = nothingDone;

  /** What the address is to be, soon. */
  show(text: string, undoing: Undoing): void {
    this.text = text;
    this.undoing = undoing;
    clearTimeout(this.timer);
    if (!this.isHeld) this.timer = setTimeout(() => this.write('replaceState'), REST_MS);
  }

  /** Writes what it was until now; what comes next waits until it is let go. */
  hold(): void {
    if (this.isHeld) return;
    clearTimeout(this.timer);
    this.write('replaceState');
    this.isHeld = true;
  }

  /** @param isStep - Whether Back leads to what was held. */
  letGo(isStep: boolean): void {
    this.isHeld = false;
    clearTimeout(this.timer);
    this.write(isStep ? 'pushState' : 'replaceState');
  }

  /** The address has been changed by others. */
  forget(): void {
    this.isHeld = false;
    this.text = null;
    this.known = location.hash;
    clearTimeout(this.timer);
  }

  private write(how: 'pushState' | 'replaceState'): void {
    // The user may have changed it before the page got the event: keep that.
    if (this.text === null || location.hash !== this.known) return;
    const { text, undoing } = this;
    const isNew = location.hash !== text;
    if (isNew || undoing !== this.knownUndoing) history[isNew ? how : 'replaceState']({ undoing }, '', text);
    this.knownUndoing = undoing;
    this.known = location.hash;
  }
}
