/** A button that injects a fault, or shows why that is not possible now. */
import type { JSX } from 'preact';
import { useId } from 'preact/hooks';
import type { Lab } from '../../state/lab.ts';
import type { FaultAction } from './faultActions.ts';

interface DeedButtonProps {
  readonly lab: Lab;
  readonly action: Pick<FaultAction, 'words' | 'reason'>;
  readonly label: string;
  /** The single key that does the same. */
  readonly keyName?: string | undefined;
  /** Before it is done. */
  readonly onDone?: () => void;
}

export function ActionButton({ lab, action, label, keyName, onDone }: DeedButtonProps): JSX.Element {
  const id = useId();
  const reason = action.reason === null ? null : lab.speech.value.tell(action.reason);
  // Not `disabled`: the focus would be lost, and with it the reason.
  return (
    <span class="action">
      <button
        type="button"
        aria-disabled={reason !== null}
        aria-describedby={reason === null ? undefined : id}
        aria-keyshortcuts={keyName}
        title={reason ?? (keyName === undefined ? undefined : `${label} (${keyName})`)}
        onClick={() => {
          if (reason !== null) return;
          onDone?.();
          void lab.act.interveneHere(action.words);
        }}
      >
        {label}
        {keyName === undefined ? null : <kbd aria-hidden="true">{keyName}</kbd>}
      </button>
      {reason === null ? null : (
        <small class="reason" id={id}>
          {reason}
        </small>
      )}
    </span>
  );
}
