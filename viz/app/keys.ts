/** Keyboard shortcuts. Single keys do nothing in text fields and in controls that have keys of their own. */
import { searchRequests, summaryRequests } from '../state/panelRequests.ts';
import type { Lab, Move } from '../state/lab.ts';
import { reportNotLoaded } from '../state/notLoaded.ts';
import { singleKeys } from '../state/preferences.ts';

/** @returns A function that stops listening. */
export function listenToKeys(lab: Lab): () => void {
  const onKey = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey) return;
    const clicked = lab.preset.peek() === 'present' ? moveOfClicker(event) : null;
    if (clicked === null && isTyping(event.target)) return;
    const at = lab.shown.peek();
    if (clicked === 'nextKey' && at?.i === at?.replay.lastRow) showAnswer();
    if (isCharacter(event.key) && singleKeys.value.peek() === 'off') return;
    const move = moveOf(event) ?? clicked;
    if (move !== null) {
      event.preventDefault();
      lab.act.move(move);
    } else if (!event.altKey) press(event.key, lab, event);
  };
  document.addEventListener('keydown', onKey);
  return () => document.removeEventListener('keydown', onKey);
}

/** A letter, a digit or a sign: such a shortcut can be switched off. The space bar plays in every player. */
const isCharacter = (key: string): boolean => key.length === 1 && key !== ' ';

/** Numbers select servers; 0 and Escape clear the selection. */
function press(key: string, lab: Lab, event: KeyboardEvent): void {
  const { act, replay } = lab;
  // The selection may change while the code is loading.
  const selection = lab.selection.peek();
  if (/^x$/i.test(key)) document.querySelector<HTMLElement>('button.opens.cutSheet')?.click();
  if (/^[cspz]$/i.test(key))
    import('../experiment/faults/faultKeys.ts').then(
      ({ runKeyAction }) => runKeyAction(event, selection, lab),
      () => reportNotLoaded(lab),
    );
  if (key === 'n' || key === 'N') {
    lab.wantPanelWords();
    summaryRequests.value++;
  }
  if (key === '/') {
    event.preventDefault();
    act.openTab('events');
    searchRequests.value++;
  }
  const digit = /^\d$/.test(key) ? Number(key) : null;
  if (key === 'Escape' || digit === 0) act.select(null);
  else if (digit !== null && replay.value?.summary.cast.servers.some(({ id }) => id === digit) === true) {
    event.preventDefault();
    act.select({ kind: 'process', id: digit });
  }
}

function isTyping(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false;
  if (
    target.isContentEditable ||
    target instanceof HTMLSelectElement ||
    target instanceof HTMLTextAreaElement
  )
    return true;
  return target instanceof HTMLInputElement && target.type !== 'range' && target.type !== 'checkbox';
}

/** Remote controls for presentations send these keys, often while the focus is still on the list of layouts or stories. */
function moveOfClicker({ key, target, ctrlKey }: KeyboardEvent): Move | null {
  if (ctrlKey || target instanceof HTMLTextAreaElement) return null;
  return key === 'PageDown' ? 'nextKey' : key === 'PageUp' ? 'previousKey' : null;
}

/** If the question of the story is shown. */
const showAnswer = (): void => document.querySelector('.asks details')?.setAttribute('open', '');

function moveOf({ key, shiftKey, altKey, target }: KeyboardEvent): Move | null {
  if (key === ' ') {
    const pressesSomething =
      target instanceof Element &&
      target.closest('button, summary, a, [role=button], [type=checkbox]') !== null;
    return pressesSomething ? null : 'play';
  }
  switch (key) {
    case 'ArrowRight':
      return altKey ? 'nextOfServer' : shiftKey ? 'nextKey' : 'stepForward';
    case 'ArrowLeft':
      return altKey ? 'previousOfServer' : shiftKey ? 'previousKey' : 'stepBack';
    case 'Home':
      return 'toStart';
    case 'End':
      return 'toEnd';
    case 'm':
    case 'M':
      return 'alongMessage';
    default:
      return null;
  }
}
