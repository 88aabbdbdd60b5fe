/** The second run of a comparison, as the address names it: `story`, `branch.1`, `seed.7`, `release.3.4.14`, `without.variants=-`. */
import type { RunRequest } from '../../trace/protocol.ts';
import type { Plan } from '../../state/plan.ts';

export type Beside =
  /** The story as it was written, or the failure as it was recorded. */
  | { readonly kind: 'story' }
  | { readonly kind: 'branch'; readonly place: number }
  /** The run before a fix: the settings that the fix has changed, as they were; `-` where the story had its own. */
  | { readonly kind: 'without'; readonly settings: readonly (readonly [string, string])[] }
  | { readonly kind: 'seed'; readonly seed: string }
  | { readonly kind: 'release'; readonly release: string };

export function besideIn(text: string): Beside {
  const [, kind = '', value = ''] = /^(\w+)\.(.+)$/su.exec(text) ?? [];
  if (kind === 'branch' && /^\d+$/.test(value)) return { kind, place: Number(value) };
  if (kind === 'without') return { kind, settings: [...new URLSearchParams(value)] };
  if (kind === 'seed') return { kind, seed: value };
  if (kind === 'release') return { kind, release: value };
  return { kind: 'story' };
}

/** @returns What to run beside the run that is shown. */
export function requestBeside(beside: Beside, shown: RunRequest, { branches }: Plan): RunRequest {
  switch (beside.kind) {
    case 'branch':
      return { ...shown, interventions: branches[beside.place]?.interventions ?? [] };
    case 'without': {
      const settings = Object.entries({ ...shown.settings, ...Object.fromEntries(beside.settings) });
      return { ...shown, settings: Object.fromEntries(settings.filter(([, value]) => value !== '-')) };
    }
    case 'seed':
      return { ...shown, seed: beside.seed };
    case 'release':
      return { ...shown, settings: { ...shown.settings, release: beside.release } };
    case 'story':
      return { source: shown.source, seed: null, settings: {}, interventions: [] };
  }
}
