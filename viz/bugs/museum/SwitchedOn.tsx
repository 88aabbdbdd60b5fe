/** Which bug is switched on in a run that broke, and the same run without it. */
import type { JSX } from 'preact';
import type { Lab } from '../../app/lab.ts';

export function SwitchedOn({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const { replay, request, words, speech, act } = lab;
  const own = words.value.rooms.museum;
  const variants = replay.value?.summary.variants ?? [];
  if (variants.length === 0) return null;
  const switchOff = (): void => {
    const { settings, ...run } = request.value;
    act.ask({ ...run, settings: { ...settings, variants: '' } });
  };
  return (
    <div class="switchedOn">
      {variants.map((name) => (
        <p key={name}>
          {own.switchedOn} <NameOf variant={name} />:{' '}
          {speech.value.tell({ id: 'variant.title', params: { name } })}
        </p>
      ))}
      <button type="button" class="strong" onClick={switchOff}>
        {own.switchOff}
      </button>
    </div>
  );
}

/** Real bugs have an issue to read. */
const NameOf = ({ variant }: { readonly variant: string }): JSX.Element =>
  /^ZOOKEEPER-\d+$/.test(variant) ? (
    <a href={`https://issues.apache.org/jira/browse/${variant}`} rel="noreferrer" target="_blank">
      {variant}
    </a>
  ) : (
    <b>{variant}</b>
  );
