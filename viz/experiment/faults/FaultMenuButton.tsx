/** The button that opens the menu of faults. Beside the tables, it also opens when a server or a message is selected, or the run was changed. */
import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Lab } from '../../state/lab.ts';
import { lazy } from '../../parts/lazy.tsx';
import { whenDrawn } from '../../parts/whenDrawn.ts';

const Faults = lazy(() => import('./FaultMenu.tsx').then(({ FaultMenu }) => FaultMenu));

export function FaultMenuButton({ lab }: { readonly lab: Lab }): JSX.Element {
  const isPressed = useSignal(false);
  const wasWanted = useRef(false);
  const { selection, request, plan, words } = lab;
  const hasDone = request.value.interventions.length > 0 || plan.value.branches.length > 1;
  wasWanted.current ||=
    isPressed.value ||
    (lab.screen.value === 'tables' && (hasDone || selection.value !== null)) ||
    selection.value?.kind === 'message';
  useEffect(() => (isPressed.value ? focusWhenDrawn() : undefined), [isPressed.value]);
  if (wasWanted.current) return <Faults lab={lab} />;
  return (
    <p class="faultMenuButton">
      <button
        type="button"
        onClick={() => {
          isPressed.value = true;
        }}
      >
        {words.value.injectFault}
      </button>
    </p>
  );
}

/** The button that was pressed is gone: the focus goes to what it has brought. */
const focusWhenDrawn = (): (() => void) =>
  whenDrawn(document.body, '.panel.faults select', (found) => found.focus());
