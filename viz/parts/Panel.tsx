/** A panel with a heading. Drawings are counted for the tests. */
import type { ComponentChildren, FunctionComponent, JSX } from 'preact';
import { useId } from 'preact/hooks';
import { countDrawing } from '../state/counters.ts';
import type { Tab } from '../state/address.ts';
import type { OfLab, OfShown } from '../state/lab.ts';

interface PanelProps {
  /** Its class and its name in the counters. */
  readonly name: string;
  readonly title: string;
  /** The heading is there for those who hear the page. */
  readonly isTitleHidden?: boolean;
  readonly children: ComponentChildren;
}

export function Panel({ name, title, isTitleHidden = false, children }: PanelProps): JSX.Element {
  const id = useId();
  countDrawing(name);
  return (
    <section class={`panel ${name}`} aria-labelledby={id}>
      <h2 id={id} class={isTitleHidden ? 'unseen' : ''}>
        {title}
      </h2>
      {children}
    </section>
  );
}

/** @returns The panel of a tab. It is empty until the first run has come. */
export const tabPanel = (
  name: Tab,
  Content: FunctionComponent<OfShown>,
  title: 'seen' | 'hidden' | 'seenInLab',
) =>
  function TabPanel({ lab }: OfLab): JSX.Element {
    const shown = lab.shown.value;
    const isTitleHidden = title === 'seenInLab' ? lab.preset.value !== 'lab' : title === 'hidden';
    return (
      <Panel name={name} title={lab.words.value.tabs[name]} isTitleHidden={isTitleHidden}>
        {shown === null ? null : <Content lab={lab} shown={shown} />}
      </Panel>
    );
  };
