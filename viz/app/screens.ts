/** Which screen an address asks for, and the layers of its picture. */
import type { LayerName } from '../../scenarios/story/words/show.ts';
import type { Address } from './address.ts';
import type { RunSummary } from './protocol.ts';

export type Screen =
  | 'start'
  | 'run'
  | 'tables'
  | 'present'
  | 'embed'
  | 'compare'
  | 'election'
  | 'learn'
  | 'bugs'
  | 'logs';

/** @param remembered - The choice of this browser, for an address that makes none. */
export function screenOf({ view, preset, beside, tables }: Address, remembered: 'open' | 'closed'): Screen {
  if (view === 'learn' || view === 'bugs' || view === 'logs') return view;
  if (beside !== null) return 'compare';
  if (preset === 'present' || preset === 'embed') return preset;
  if (view === 'election') return view;
  return preset === 'lab' || (tables ?? remembered === 'open') ? 'tables' : view;
}

/** @param staging - What a lesson chooses. */
export function layerNamesOf(
  screen: Screen,
  summary: RunSummary | null,
  staging: { readonly layers: readonly LayerName[] } | null,
): readonly (LayerName | 'actions')[] {
  const own = summary?.show.layers ?? [];
  const isIntact = summary?.breach === null && summary.capsule === null && summary.lostSession === null;
  switch (screen) {
    case 'start':
      return ['votes', 'logs', 'actions'];
    case 'election':
      return ['votes', 'epochs', 'logs'];
    case 'tables':
      return [...own, 'epochs'];
    case 'run':
      return isIntact ? [...own, 'actions'] : own;
    default: {
      // A class needs to know which servers start when, to say who will lead.
      const hasStarts =
        screen === 'present' &&
        own.includes('epochs') &&
        summary?.members.some(({ start }) => start !== 0) === true;
      return staging?.layers ?? (hasStarts ? [...own, 'starts'] : own);
    }
  }
}
