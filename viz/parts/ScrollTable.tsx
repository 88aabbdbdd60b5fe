import type { ComponentChildren, JSX } from 'preact';
import { Head } from './Head.tsx';

interface TableProps {
  readonly label: string;
  readonly name?: string;
  readonly caption?: string;
  readonly headings: readonly string[];
  readonly children: ComponentChildren;
}

/** It scrolls sideways, also by the keyboard. Its children are its rows, and its name is its class. */
export const ScrollTable = ({ label, name, caption, headings, children }: TableProps): JSX.Element => (
  <div class="scroll" tabIndex={0} role="region" aria-label={label}>
    <table class={name}>
      {caption === undefined ? null : <caption>{caption}</caption>}
      <Head headings={headings} />
      <tbody>{children}</tbody>
    </table>
  </div>
);
