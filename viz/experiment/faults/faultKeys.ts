/** Single keys that inject faults on the selected server, and undo. */
import type { Selection } from '../../state/address.ts';
import type { Lab } from '../../state/lab.ts';
import { whyNot } from './menuState.ts';
import { actionOfKey, factsOf } from './faultActions.ts';

/** @param selection - What was selected when the key was pressed. */
export function runKeyAction(
  { key, shiftKey }: Pick<KeyboardEvent, 'key' | 'shiftKey'>,
  selection: Selection,
  {
    shown,
    act,
  }: { readonly shown: Lab['shown']; readonly act: Pick<Lab['act'], 'undo' | 'redo' | 'interveneHere'> },
): void {
  const at = shown.peek();
  if (at === null || document.querySelector('dialog[open]') !== null) return;
  whyNot.value = null;
  switch (key) {
    case 'z':
    case 'Z':
      if (shiftKey) act.redo();
      else act.undo();
      return;
    default: {
      if (shiftKey || selection?.kind !== 'process') return;
      const action = actionOfKey(factsOf(at.state), selection.id, key);
      if (action === null) return;
      whyNot.value = action.reason;
      if (action.reason === null) void act.interveneHere(action.words);
    }
  }
}
