/** The bugs of the museum: one for each story of a bug, the gravest harm first. The build writes their values in place of this module. */
import { originOf } from '../../../model/bugs/affected.ts';
import { isEarlier } from '../../../model/releaseOrder.ts';
import { bugRecords, DEFAULT_RELEASE, hasBug, releases } from '../../../model/index.ts';
import { claimNamed } from '../../../model/properties/all.ts';
import { type DamageKind, harms } from '../../../model/properties/harm.ts';
import { ruleAgainst } from '../../../scenarios/run/harm/harm.ts';
import { bugStories } from '../../../scenarios/story/builtIn/generated/bugStories.ts';
import type { Story } from '../../../scenarios/story/builtIn/story.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { historyText, mistakeOf } from '../../../scenarios/text/bugs.ts';
import { inEachLanguage } from '../../../scenarios/text/translated.ts';
import type { Exhibit } from './exhibit.ts';

/** Of stories that violate no property; the others of them keep servers from serving. */
const HARMS: Readonly<Record<string, DamageKind>> = { 'zookeeper-2872': 'lost' };

const SPLIT_BRAIN = [ruleAgainst['split-brain'], 'one elected leader per round'];

function exhibitFor(story: Story): Exhibit {
  const { name, title } = story;
  const { ensemble, breaks } = resolveScenario(story).run;
  const { release, variants: switchedOn } = ensemble;
  const record =
    bugRecords.find((bug) => bug.name.toLowerCase() === name) ??
    bugRecords.find(({ jiraIds }) => jiraIds.includes(name.toUpperCase())) ??
    bugRecords.find((bug) => bug.name === switchedOn[0]);
  if (record === undefined) throw new Error(`the story ${name} has no variant, and no bug has its name`);
  const names = record.jiraIds.length === 0 ? [record.name] : record.jiraIds;
  const later =
    releases.find((one) => isEarlier(release, one) && hasBug(record.name, one) === false) ?? DEFAULT_RELEASE;
  const { kind } = originOf(record.name) ?? {};
  return {
    story: name,
    title,
    mistake: inEachLanguage((language) => mistakeOf(record.name, language) ?? ''),
    standing: kind === 'open' || kind === 'invented' ? kind : 'fixed',
    harm: claimNamed(breaks[0] ?? '')?.harm ?? HARMS[name] ?? 'stuck',
    isSplitBrain: breaks.some((name) => SPLIT_BRAIN.includes(name)),
    history: inEachLanguage((language) => historyText(record.name, language) ?? ''),
    fix:
      switchedOn.length > 0
        ? { bug: { names, release, fix: 'switchedOn' }, settings: { variants: '' } }
        : { bug: { names, release, fix: { release: later } }, settings: { release: later } },
  };
}

export const exhibits: readonly Exhibit[] = bugStories
  .map(exhibitFor)
  .toSorted((a, b) => harms.indexOf(a.harm) - harms.indexOf(b.harm));
