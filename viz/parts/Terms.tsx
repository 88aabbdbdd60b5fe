/** A text in which the words of the protocol can be pressed: each is explained, with where to see it now. Its marked servers look as in the picture. */
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { chineseTerms } from './zh-CN/Terms.ts';
import type { Lab } from '../state/lab.ts';
import { SERVER_MARK } from '../words/serverNames.ts';
import { ServerName } from './ServerName.tsx';

/** In Chinese texts the English word may follow. A line could break after a button, so a number or a full stop after it is kept with it. */
const TERMS = new RegExp(
  `(\\b(?:quorum|epoch|zxid|round|session|watch)\\b|(?:${Object.values(chineseTerms).join('|')})(?:（[a-z]+）)?)((?: ?\\d+(?:\\.\\d+)?)?[.,:;?。，：；？]?)`,
);

/** The word that was pressed last, and where; null: its explanation is closed. */
export const askedTerm = signal<{ readonly word: string; readonly button: HTMLElement } | null>(null);

/** A line could break after a server too. */
const SERVERS = new RegExp(`${SERVER_MARK}(\\d+)([.,:;?。，、：；？]?)`);

export const Terms = ({
  text,
  lab,
}: {
  readonly text: string;
  readonly lab: Pick<Lab, 'shown'>;
}): JSX.Element => (
  <>
    {text.split(SERVERS).map((part, index, parts) =>
      index % 3 === 0 ? (
        <Words text={part} />
      ) : index % 3 === 2 ? null : (
        <span class="serverInText">
          <ServerName lab={lab} id={Number(part)} />
          {parts[index + 1]}
        </span>
      ),
    )}
  </>
);

const Words = ({ text }: { readonly text: string }): JSX.Element => (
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
