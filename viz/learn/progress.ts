/** Which lessons were finished, as this browser remembers it. */
import { signal } from '@preact/signals';
import { recall, remember } from '../state/preferences.ts';

const KEY = 'zablab.lessons';

const stored = (): readonly string[] => recall(KEY)?.split(' ') ?? [];

const finished = signal(stored());

/** Other tabs store their progress under the same key. */
const withStored = (...names: readonly string[]): readonly string[] => [
  ...new Set([...stored(), ...finished.peek(), ...names]),
];

export const isFinished = (name: string): boolean => finished.value.includes(name) || stored().includes(name);

export function finish(name: string): void {
  finished.value = withStored(name);
  remember(KEY, finished.peek().join(' '));
}
