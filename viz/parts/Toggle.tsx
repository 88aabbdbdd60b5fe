import type { Signal } from '@preact/signals';
import type { JSX } from 'preact';

interface ToggleProps {
  readonly of: Signal<boolean>;
  readonly text: string;
  readonly title?: string;
}

export const Toggle = ({ of, text, title }: ToggleProps): JSX.Element => (
  <button type="button" aria-pressed={of.value} title={title} onClick={() => (of.value = !of.value)}>
    {text}
  </button>
);
