/** Lists the changes to the story, and resets them. Without it, a link to a changed run would look like the story. */
import type { JSX } from 'preact';
import type { Lab } from '../state/lab.ts';
import type { RunRequest } from '../trace/protocol.ts';
import { withoutSettings } from '../trace/withoutSettings.ts';
import type { Words } from '../words/words.ts';

/** More would push the picture out of view; the menu of faults and the form list all of them. */
const SHOWN_MAX = 3;

export function Changes({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const own = lab.words.value;
  const request = lab.request.value;
  const summary = lab.replay.value?.summary;
  const all = changesIn(request, own, summary?.idleSettings);
  const more = Math.max(0, all.length - SHOWN_MAX);
  // The workbench edits elections.
  const isElection =
    summary?.show.headline === 'leader' && summary.capsule === null && summary.cast.clients.length === 0;
  const whatIf = !isElection ? null : (
    <button type="button" class="whatIf" onClick={() => lab.act.setView('election')}>
      {own.whatIf}
    </button>
  );
  if (all.length === 0) return whatIf && <p class="changes">{whatIf}</p>;
  const reset = (): void =>
    lab.act.ask({ source: request.source, seed: null, settings: {}, interventions: [] });
  return (
    <p class="changes">
      {own.rooms.branches.changed({ shown: all.slice(0, SHOWN_MAX), more })}{' '}
      <button type="button" onClick={reset}>
        {own.rooms.branches.resetChanges}
      </button>{' '}
      <button type="button" onClick={() => lab.act.compare('story')}>
        {own.compare}
      </button>{' '}
      {whatIf}
    </p>
  );
}

/** @returns One text for each difference from the story as written. */
export function changesIn(
  request: RunRequest,
  own: Words,
  idleSettings: readonly string[] = [],
): readonly string[] {
  const { seed, settings, interventions } = withoutSettings(request, idleSettings);
  const changed = Object.entries(settings).map(([key, value]) => {
    const [, server] = /^start\.(\d+)$/.exec(key) ?? [];
    if (key === 'variants' && value === '') return own.rooms.branches.withoutBugs;
    return server === undefined || value === 'never'
      ? `${key}=${value}`
      : own.startsAt({ server, time: value });
  });
  return [...(seed === null ? [] : [`${own.seed} ${seed}`]), ...changed, ...interventions];
}
