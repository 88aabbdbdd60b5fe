/** What the output says about a release: which open bugs the model has fixed, and the known bug behind a violation. */
import { type EnsembleConfig, openBugs } from '../../model/index.ts';
import { type KnownBug, list, say } from '../../scenarios/index.ts';
import type { Context } from '../terminal/context.ts';
import { messagesOf } from '../terminal/language/message.ts';
import { unbroken } from '../terminal/width.ts';
import { chinese } from './zh-CN/releaseText.ts';

const isIssue = (name: string): boolean => name.startsWith('ZOOKEEPER-');

export const english = {
  'release.fixed': () => 'open bugs fixed',
  'release.othersFixed': () => 'other open bugs fixed',
  'release.knownBug': ({ names, fixedIn }: KnownBug) => {
    const named = names.map((name) =>
      isIssue(name) || fixedIn === null ? name : `rule ${name} of docs/releases.md`,
    );
    return `${list(named, 'en')}, ${fixedIn === null ? 'open in every release' : `fixed in ${fixedIn}`}`;
  },
  'release.label': () => 'known bug',
  'release.labelled': (p: { bug: string }) => `known bug: ${p.bug}`,
};

const releaseMessage = messagesOf(english, chinese);

/** @returns A part of a heading, "open bugs fixed"; none if the run has the release as it is. */
export function openBugsFixedTexts(
  { bugs, variants }: { readonly bugs?: EnsembleConfig['bugs']; readonly variants: readonly string[] },
  context: Context,
): readonly string[] {
  const fixed = bugs === 'as-released' ? [] : openBugs.filter((bug) => !variants.includes(bug));
  if (fixed.length === 0) return [];
  const id = fixed.length === openBugs.length ? 'release.fixed' : 'release.othersFixed';
  return [unbroken(context.text(releaseMessage(id)))];
}

/** @returns "3 servers · ZooKeeper 3.9.5 · tickTime 2000 ms · open bugs fixed". */
export function ensembleText(ensemble: EnsembleConfig, context: Context): string {
  const { servers, release, tickTime } = ensemble;
  const observers = servers.filter(({ role }) => role === 'observer').length;
  const params = { servers: servers.length, observers, release, tickTime };
  return [context.text({ id: 'run.ensemble', params }), ...openBugsFixedTexts(ensemble, context)].join(' · ');
}

export const knownBugLabel = (context: Context): string => context.text(releaseMessage('release.label'));

/**
 * @param switchedOn - The variants of the run (`ensemble.variants`). They are described if no known bug explains the violation.
 * @returns One text for each bug: the mistake, the name and the releases; nothing without a bug.
 */
export const knownBugTexts = (
  bug: KnownBug | null,
  context: Context,
  switchedOn: readonly string[] = [],
): readonly string[] =>
  bug === null
    ? switchedOn.map((name) => say({ id: 'variant.title', params: { name } }, context.language))
    : [context.text(releaseMessage('release.knownBug', bug))];

/** @returns The same with its label, for output that is not a table. */
export const knownBugLines = (known: KnownBug | null, context: Context): readonly string[] =>
  knownBugTexts(known, context).map((bug) => context.text(releaseMessage('release.labelled', { bug })));

/** @returns A line about a violation, followed by its known bug in brackets. */
export const withKnownBugText = (line: string, known: KnownBug | null, context: Context): string =>
  line +
  knownBugLines(known, context)
    .map((text) => context.text({ id: 'text.aside', params: { text } }))
    .join('');
