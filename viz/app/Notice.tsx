/** A line that says why something cannot be shown, until it is dismissed or something else is requested. */
import type { JSX } from 'preact';
import type { Lab } from '../state/lab.ts';

export function Notice({ lab }: { readonly lab: Lab }): JSX.Element {
  const { notice, words } = lab;
  const text = notice.value;
  return (
    <div class="notice" role="alert" hidden={text === null}>
      {text === null ? null : (
        <>
          <p>{text}</p>
          <button
            type="button"
            onClick={() => {
              notice.value = null;
            }}
          >
            {words.value.dismiss}
          </button>
        </>
      )}
    </div>
  );
}
