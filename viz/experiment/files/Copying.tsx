/** A text that can be copied: a link or a command. */
import type { ComponentChildren, JSX } from 'preact';
import { useId, useRef, useState } from 'preact/hooks';
import type { Lab } from '../../state/lab.ts';
import { copy } from './saving.ts';
import './files.css';

interface CopyingProps {
  readonly lab: Lab;
  readonly label: string;
  readonly text: string;
  readonly children?: ComponentChildren;
}

/** Also says what became of the last attempt. */
export function Copying({ lab, label, text, children }: CopyingProps): JSX.Element {
  const own = lab.words.value.rooms.files;
  const [state, setState] = useState<'copied' | 'selected' | null>(null);
  const field = useRef<HTMLInputElement>(null);
  const id = useId();
  return (
    <div class="copying">
      <label for={id}>{label}</label>
      <div class="copyRow">
        <input id={id} readOnly ref={field} value={text} onFocus={() => field.current?.select()} />
        <button
          type="button"
          onClick={() =>
            void copy(text, field.current).then((isDone) => setState(isDone ? 'copied' : 'selected'))
          }
        >
          {own.copy}
        </button>
      </div>
      {children}
      <small role="status">{state === null ? '' : state === 'copied' ? own.copied : own.selected}</small>
    </div>
  );
}
