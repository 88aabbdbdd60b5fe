/** The bugs of the museum: one for each story of a bug. The build writes their values in place of this module. */
import { bugRecords, DEFAULT_RELEASE, hasBug, releases } from '../../../model/index.ts';
import { claimNamed } from '../../../model/properties/all.ts';
import type { Harm } from '../../../model/properties/harm.ts';
import { bugStories } from '../../../scenarios/story/builtIn/generated/bugStories.ts';
import type { Story } from '../../../scenarios/story/builtIn/story.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { historyText } from '../../../scenarios/text/bugs.ts';
import type { Exhibit } from './exhibit.ts';

/** Of stories that violate no property; the others of them keep servers from serving. */
const HARMS: Readonly<Record<string, Harm>> = { 'zookeeper-2872': 'lost' };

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
  const later =
    releases.slice(releases.indexOf(release) + 1).find((one) => hasBug(record.name, one) === false) ??
    DEFAULT_RELEASE;
  return {
    story: name,
    title,
    asks,
    isInvented: group === 'inventedBugs',
    harm: claimNamed(breaks[0] ?? '')?.harm ?? HARMS[name] ?? 'stuck',
    history: { en: historyText(record.name, 'en') ?? '', 'zh-CN': historyText(record.name, 'zh-CN') ?? '' },
    fix:
      switchedOn.length > 0
        ? { bug: { names, release, fix: 'switchedOn' }, settings: { variants: '' } }
        : { bug: { names, release, fix: { release: later } }, settings: { release: later } },
  };
}

export const exhibits: readonly Exhibit[] = bugStories.map(exhibitFor);
