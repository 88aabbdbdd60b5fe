/** Components whose code and words are loaded when they are first drawn. */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { FunctionComponent, JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { OfLab } from '../state/lab.ts';
import { reportNotLoaded } from '../state/notLoaded.ts';

export type PanelComponent = FunctionComponent<OfLab>;

/** @param load - Called when the part is first drawn, and again when it is drawn after that has failed. @param hasWords - False if it reads no words of panels. */
export function lazy<Props extends OfLab>(
  load: () => Promise<FunctionComponent<Props>>,
  hasWords = true,
): FunctionComponent<Props> {
  let loading: ReadonlySignal<Loaded<Props> | null> | null = null;
  return function Lazy(props: Props): JSX.Element {
    const { speech, words, wantPanelWords } = props.lab;
    useEffect(() => (hasWords ? wantPanelWords() : undefined), [wantPanelWords]);
    loading ??= signalOf(load, () => {
      loading = null;
      reportNotLoaded(props.lab);
    });
    const loaded = loading.value;
    if (loaded === null || (hasWords && !speech.value.isComplete))
      return (
        <p class="waiting" aria-busy="true">
          {words.value.computing}
        </p>
      );
    return <loaded.Part {...props} />;
  };
}

interface Loaded<Props> {
  readonly Part: FunctionComponent<Props>;
}

function signalOf<Props>(
  load: () => Promise<FunctionComponent<Props>>,
  failed: () => void,
): ReadonlySignal<Loaded<Props> | null> {
  const loaded = signal<Loaded<Props> | null>(null);
  load().then((Part) => {
    loaded.value = { Part };
  }, failed);
  return loaded;
}
