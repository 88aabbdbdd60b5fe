/** What reading a configuration finds, before anything is simulated. */
import type { AuthoredZooCfg } from '../../../scenarios/story/authored/authoredEnsemble.ts';
import type { Objection } from '../../../scenarios/story/resolve/resolved.ts';
import { inEachLanguage } from '../../../scenarios/text/translated.ts';
import type { Place, Texts } from './sourced.ts';
import { configurationText, type english } from './texts.ts';

/**
 * - `failure`: it cannot work.
 * - `loss`: a risk that fails it: it works until a power failure or a new container deletes its data.
 * - `hazard`: a risk that fails it, but not a story about it: it works until a fault that the story may not have.
 * - `unread`: the settings or the servers may be other than those that were read, so no run says anything.
 * - `doubt`: a setting may be other than its default. What fails by the written settings still fails.
 * - `unsimulated`: the runs are right, if something works that they leave out.
 * - `way`: how to get a verdict on what is not known.
 */
export type NoticeKind =
  'failure' | 'loss' | 'hazard' | 'unread' | 'doubt' | 'unsimulated' | 'way' | 'risk' | 'note';

export interface Notice extends Texts {
  readonly kind: NoticeKind;
  readonly id: string;
  /** Null where a key is missing. */
  readonly place: Place | null;
  /** The keys, variables or options that it is about, as `notSimulated` lists them. */
  readonly subjects: readonly string[];
  /** The first release for which it does not hold, because a default has changed. */
  readonly until?: string;
  /** Of a note on options of Java that a run leaves out: what they set for an ensemble that serves clients. */
  readonly served?: JavaSettings;
}

export type JavaSettings = Pick<
  AuthoredZooCfg,
  'readOnlyMode' | 'juteMaxBuffer' | 'containerCheckIntervalMs'
>;

type English = typeof english;

/** A name may be followed by a remark. */
function subjectsOf(id: string, params: unknown): readonly string[] {
  const { key, names } = Object(params) as { readonly key?: string; readonly names?: readonly string[] };
  return key === undefined ? (names?.map((name) => name.replace(/ .*/, '')) ?? [id]) : [key];
}

export const notice = <Id extends keyof English>(
  kind: NoticeKind,
  place: Place | null,
  id: Id,
  ...params: Parameters<English[Id]>
): Notice => ({
  kind,
  id,
  place: place && { file: place.file, line: place.line },
  subjects: subjectsOf(id, params[0]),
  ...configurationText(id, ...params),
});

export const ofKind = (notices: readonly Notice[], ...kinds: readonly NoticeKind[]): readonly Notice[] =>
  notices.filter(({ kind }) => kinds.includes(kind));

/** The servers often have the same mistake. */
export const distinct = (notices: readonly Notice[]): readonly Notice[] =>
  [...new Map(notices.toReversed().map((one) => [one.kind + one.en, one])).values()].toReversed();

export const withPlace = ({ place, ...texts }: Omit<Notice, 'kind' | 'subjects'>): Texts =>
  inEachLanguage((language) => `${texts[language]}${place === null ? '' : ` (${place.file}:${place.line})`}`);

export const accountOfNotices = (notices: readonly Notice[]): readonly Objection[] =>
  ofKind(notices, 'failure', 'loss', 'hazard', 'unread', 'doubt', 'unsimulated', 'way').map((one) => ({
    kind: 'finding',
    name: `${one.id} ${notices.indexOf(one) + 1}`,
    outcome: ['failure', 'loss', 'hazard'].includes(one.kind) ? 'bad' : 'missed',
    text: withPlace(one),
  }));
