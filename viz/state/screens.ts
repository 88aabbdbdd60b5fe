/** Which screen an address asks for, and the layers of its picture. */
import type { Layers, Screen, Staging } from './lab.ts';
import type { Address } from './address.ts';
import type { RunSummary } from '../trace/protocol.ts';
import { troubleOf } from '../trace/trouble.ts';

/** @param remembered - The choice of this browser, for an address that makes none. */
export function screenOf({ view, preset, beside, tables }: Address, remembered: 'open' | 'closed'): Screen {
  if (view === 'learn' || view === 'bugs' || view === 'logs' || view === 'homework') return view;
  if (beside !== null) return 'compare';
  if (preset === 'present' || preset === 'embed') return preset;
  if (view === 'election') return view;
  return preset === 'lab' || (tables ?? remembered === 'open') ? 'tables' : view;
}

export const showsTraffic = ({ traffic, lesson }: Address, screen: Screen): boolean =>
  traffic ?? (screen === 'tables' && lesson === null);

/** Whether a run is played by its causes. A story that teaches asks its question first, and a lesson says itself what goes wrong. */
export function isFailureOn(screen: Screen, summary: RunSummary, address: Address): boolean {
  const { source, layers, lesson } = address;
  if (troubleOf(summary) === null || (source.kind === 'story' && summary.showsBug !== true)) return false;
  if (layers !== undefined) return layers.includes('search');
  return ['run', 'tables', 'embed'].includes(screen) || (screen === 'present' && lesson === null);
}

type Chosen = Pick<Address, 'layers'> &
  Partial<Record<'hasTraffic' | 'asksForTools' | 'isFailure', boolean>> & {
    staging: Pick<Staging, 'layers'> | null;
  };

/** The story chooses what is drawn, or a lesson that plays it, or a figure. */
export function layerNamesOf(screen: Screen, summary: RunSummary | null, chosen: Chosen): Layers {
  const { staging, hasTraffic, layers, asksForTools = false, isFailure = false } = chosen;
  const own = summary?.show.layers ?? [];
  const traffic = hasTraffic ? (['traffic'] as const) : [];
  // A name that is no layer draws nothing.
  if (layers !== undefined && staging === null) return new Set([...layers.split(','), ...traffic]) as Layers;
  if (screen === 'start') return new Set(['votes', 'logs', 'actions', 'plain', ...traffic]);
  if (staging !== null)
    return new Set([
      ...staging.layers,
      ...traffic,
      ...(staging.layers.includes('epochs') ? [] : (['plain'] as const)),
    ]);
  const isAboutLeader = summary?.show.headline === 'leader';
  const isAboutServers =
    (summary?.show.headline !== 'locks' && summary?.show.headline !== 'watches') ||
    troubleOf(summary) !== null;
  const wanted = {
    epochs: screen === 'tables' || (screen === 'election' && isAboutLeader),
    discovery: own.includes('epochs'),
    // A class needs to know which servers start when, to say who will lead.
    starts:
      screen === 'present' &&
      own.includes('epochs') &&
      summary?.members.some(({ start }) => start !== 0) === true,
    actions:
      ['run', 'present', 'embed'].includes(screen) &&
      summary?.name !== 'reconstruction' &&
      (asksForTools || (!isFailure && summary?.showsBug === undefined)),
  };
  // The entries of a run that was derived from logs are invented.
  const drawn =
    summary?.name === 'reconstruction'
      ? (['votes', 'epochs'] as const)
      : own.filter((name) => name !== 'logs' || isAboutServers);
  return new Set([
    ...drawn,
    ...traffic,
    ...(['epochs', 'discovery', 'starts', 'actions'] as const).filter((name) => wanted[name]),
  ]);
}
