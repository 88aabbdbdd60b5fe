/** In a lesson, a remote control for presentations goes from step to step, not from key moment to key moment. */
import { useLayoutEffect } from 'preact/hooks';
import { moveOfClicker } from '../app/keys.ts';

/** @param moves - Null: the learner is doing something else. */
export function useClicker(moves: Readonly<Record<'nextChief' | 'previousChief', () => void>> | null): void {
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const move = moveOfClicker(event);
      if (moves === null || move === null) return;
      event.preventDefault();
      moves[move]();
    };
    // Before the shortcuts of the page.
    document.addEventListener('keydown', onKey, { capture: true });
    return () => document.removeEventListener('keydown', onKey, { capture: true });
  }, [moves]);
}
