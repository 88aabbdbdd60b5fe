/** Why servers do not serve at the cursor, in the sentences of `zablab run`. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { OfShown } from '../../state/lab.ts';

/** The worker plays the run again for each answer, so the cursor has to rest first. */
const REST_MS = 200;

export function Waiting({ lab, shown }: OfShown): JSX.Element | null {
  const asked = { digest: shown.replay.summary.digest, row: shown.i, language: lab.language.value };
  const key = JSON.stringify(asked);
  const isPlaying = lab.playing.value !== null;
  const [answer, setAnswer] = useState({ key: '', texts: [] as readonly string[] });
  useEffect(() => {
    const ask = async (): Promise<void> => {
      const reply = await lab.act.query('waiting', asked);
      if ('answer' in reply) setAnswer({ key, texts: reply.answer });
    };
    const timer = isPlaying ? undefined : setTimeout(() => void ask(), REST_MS);
    return () => clearTimeout(timer);
  }, [key, isPlaying]);
  if (answer.key !== key || answer.texts.length === 0) return null;
  return (
    <section class="block" id="waits">
      <h3>{lab.words.value.rooms.why.waiting}</h3>
      {answer.texts.map((text) => (
        <p key={text}>{text}</p>
      ))}
    </section>
  );
}
