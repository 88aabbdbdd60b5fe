/** A text in which the words of the protocol can be pressed: each is explained, with where to see it now. */
import { signal } from '@preact/signals';
import type { JSX } from 'preact';

/** In Chinese texts the English word may follow. A line could break after a button, so a number or a full stop after it is kept with it. */
const TERMS =
  /(\b(?:quorum|epoch|zxid|round|session|watch)\b|(?:法定人数|纪元|轮次|会话|监视)(?:（[a-z]+）)?)((?: ?\d+(?:\.\d+)?)?[.,:;?。，：；？]?)/;

/** The word that was pressed last, and where; null: its explanation is closed. */
export const askedTerm = signal<{ readonly word: string; readonly button: HTMLElement } | null>(null);

export const Terms = ({ text }: { readonly text: string }): JSX.Element => (
  <>
    {text.split(TERMS).map((part, index, parts) =>
      index % 3 === 0 ? (
        part
      ) : index % 3 === 2 ? null : (
        <span class="unbroken">
          <button
            type="button"
            class="term"
            onClick={({ currentTarget }) => {
              askedTerm.value = { word: part, button: currentTarget };
            }}
          >
            {part}
          </button>
          {parts[index + 1]}
        </span>
      ),
    )}
  </>
);
