/** The bugs of the museum: one for each story of a bug. The build writes their values in place of this module. */
import { bugRecords, DEFAULT_RELEASE, fixedIn, type Release } from '../../../model/index.ts';
import { variants } from '../../../model/bugs/texts.ts';
import { claimNamed } from '../../../model/properties/all.ts';
import type { Harm } from '../../../model/properties/harm.ts';
import { bugStories } from '../../../scenarios/story/builtIn/generated/bugStories.ts';
import type { Story } from '../../../scenarios/story/builtIn/story.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import type { Exhibit } from './exhibit.ts';

/** Of stories that violate no property; the others of them keep servers from serving. */
const HARMS: Readonly<Record<string, Harm>> = { 'zookeeper-2872': 'lost' };
/** The model fixes it as part of another bug, so its record names no release. */
const FIXED_IN: Readonly<Record<string, Release>> = { 'zookeeper-4685': '3.9.3' };

function exhibitFor(story: Story): Exhibit {
  const { name, group, title, asks } = story;
  const { ensemble, breaks } = resolveScenario(story).run;
  const { release, variants: switchedOn } = ensemble;
  const record =
    bugRecords.find((bug) => bug.name.toLowerCase() === name) ??
    bugRecords.find(({ jiraIds }) => jiraIds.includes(name.toUpperCase())) ??
    bugRecords.find((bug) => bug.name === switchedOn[0]);
  if (record === undefined) throw new Error(`the story ${name} has no variant, and no bug has its name`);
  const names = record.jiraIds.length === 0 ? [record.name] : record.jiraIds;
  const fixed = FIXED_IN[name] ?? fixedIn(names.slice(0, 1), record.release ?? release);
  const later = fixed ?? DEFAULT_RELEASE;
  // For a bug of a release that is not modelled, only its description names the releases.
  const sentence = variants.find((variant) => variant.name === switchedOn[0])?.sentence ?? '';
  const affected = /\((3\.[^)]*)\)\.$/.exec(sentence)?.[1] ?? (fixed === null ? null : `< ${fixed}`);
  return {
    story: name,
    title,
    asks,
    isInvented: group === 'inventedBugs',
    harm: claimNamed(breaks[0] ?? '')?.harm ?? HARMS[name] ?? 'stuck',
    affects: group === 'openBugs' ? `≤ ${DEFAULT_RELEASE}` : affected,
    fix:
      switchedOn.length > 0
        ? { bug: { names, release, fix: 'switchedOn' }, settings: { variants: '' } }
        : { bug: { names, release, fix: { release: later } }, settings: { release: later } },
  };
}

export const exhibits: readonly Exhibit[] = bugStories.map(exhibitFor);
