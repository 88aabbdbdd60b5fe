/** Offers the first lesson, once. */
import type { JSX } from 'preact';
import type { Lab } from '../app/lab.ts';
import { reportNotLoaded } from '../app/lazy.tsx';
import { offer } from '../app/preferences.ts';
import { isPlain } from '../app/requests.ts';

export function Offer({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const own = lab.words.value;
  if (
    offer.value.value === 'closed' ||
    ['present', 'embed'].includes(lab.preset.value) ||
    lab.beside.value !== null ||
    lab.lesson.value !== null ||
    !isPlain(lab.request.value)
  )
    return null;
  const close = (): void => offer.set('closed');
  const start = (): void => {
    close();
    import('./start.ts').then(
      ({ startFirst }) => startFirst(lab),
      () => reportNotLoaded(lab),
    );
  };
  return (
    <p class="offer">
      <span>{own.offer}</span>
      <button type="button" class="strong" onClick={start}>
        {own.startLesson}
      </button>
      <button type="button" onClick={close}>
        {own.notNow}
      </button>
    </p>
  );
}
