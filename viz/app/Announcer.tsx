/** The two live regions. The first run needs no announcement, so what fills them is loaded with the words of panels. */
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { OfLab } from '../state/lab.ts';
import { reportNotLoaded } from '../state/notLoaded.ts';
import type { Replay } from '../trace/replay.ts';

export function Announcer({ lab }: OfLab): JSX.Element {
  const polite = useRef<HTMLParagraphElement>(null);
  const assertive = useRef<HTMLParagraphElement>(null);
  const firstRun = useRef<Replay | null>(null);
  const first = (firstRun.current ??= lab.replay.value);
  const { isComplete } = lab.speech.value;
  useEffect(() => {
    if (first === null || !isComplete) return undefined;
    const voice = {
      say: (text: string) => polite.current?.replaceChildren(text),
      alert: (text: string) => assertive.current?.replaceChildren(text),
    };
    const started = import('./announcing.ts').then(
      ({ announce }) => announce(lab, voice, first),
      () => reportNotLoaded(lab),
    );
    return () => void started.then((stop) => stop?.());
  }, [lab, first, isComplete]);
  return (
    <>
      <p class="unseen" role="status" aria-live="polite" id="live" ref={polite} />
      <p class="unseen" role="alert" id="alert" ref={assertive} />
    </>
  );
}
