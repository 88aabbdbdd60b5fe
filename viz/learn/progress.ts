/** Which lessons were finished, as this browser remembers it. */
import { signal } from '@preact/signals';
import { recall, remember } from '../state/preferences.ts';

const KEY = 'zablab.lessons';

const finished = signal<readonly string[]>(recall(KEY)?.split(' ') ?? []);

export const isFinished = (name: string): boolean => finished.value.includes(name);

export function finish(name: string): void {
  if (finished.peek().includes(name)) return;
  finished.value = [...finished.peek(), name];
  remember(KEY, finished.peek().join(' '));
}
