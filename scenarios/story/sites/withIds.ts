/** Replaces the names of sites by ids, wherever the shape of a story has a server. */
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { isRest } from '../resolve/targets.ts';
import type { Shape } from '../shape/shape.ts';
import { writtenStepShape } from '../shape/scenarioShape.ts';
import type { Keyed } from '../shape/typed.ts';
import { thingOf } from '../shape/valueKind.ts';
import { SERVER_ID_MAX } from '../words/vocabulary.ts';
import { withOrigin } from '../origin.ts';

export interface Naming {
  readonly sites: ReadonlyMap<unknown, readonly number[]>;
  readonly servers: readonly number[];
}

export const THE_SITE = 'the site';
/** Keys that take one server, and make sense for each of several. */
const REPEATED: readonly unknown[] = ['from', 'to', 'at', 'learner'];

const formsOf = (shape: Shape): readonly Shape[] =>
  shape.kind === 'either' ? shape.shapes.flatMap(formsOf) : [shape];
const isId = (shape: Shape): boolean =>
  shape.kind === 'integer' && shape.min === 0 && shape.max === SERVER_ID_MAX;
const isIds = (shape: Shape): boolean =>
  shape.kind === 'list' && shape.max > 2 && formsOf(shape.of).some(isId);

/** @returns The value; several, if a site stands where only one server can. The list around them gets them all. */
export function withIds(shape: Shape, value: unknown, path: Path, naming: Naming): readonly unknown[] {
  if (path.at(-1) === 'after' && typeof value === 'string') return [eventWithId(value, path, naming)];
  const forms = formsOf(shape);
  const ids = forms.some((form) => isId(form) || isIds(form)) ? idsOf(value, path, naming) : undefined;
  if (ids !== undefined) {
    const key = path.at(-1);
    if (forms.some(isIds)) return [ids];
    if (key === 'through') return ids.slice(0, 1);
    if (ids.length === 1 || typeof key === 'number' || REPEATED.includes(key)) return ids;
    throw new ScenarioError(path, { id: 'site.several', params: { servers: ids } });
  }
  const list = forms.find((form) => form.kind === 'list');
  if (list !== undefined && Array.isArray(value)) {
    const items = value.map((item, index) => withIds(list.of, item, [...path, index], naming));
    if (list.max === 2 && value.length === 2 && value.some((end) => naming.sites.has(end)))
      return linksOf(items, naming);
    const isOfRecords = naming.sites.size > 0 && value.every((item) => thingOf(item) === 'object');
    const marked = (all: readonly unknown[], index: number): readonly unknown[] =>
      all.map((one) => withOrigin(one as Keyed, { index, part: value[index] as Keyed }));
    return [isOfRecords ? items.flatMap(marked) : items.flat()];
  }
  const keyed = forms.find((form) => form.kind === 'record' || form.kind === 'byServer');
  if (keyed === undefined || thingOf(value) !== 'object') return [value];
  let drafts: [string | number, unknown][][] = [[]];
  for (const [key, inner] of Object.entries(value as Keyed)) {
    const of = keyed.kind === 'record' ? keyed.keys[key] : keyed.of;
    const keys = (keyed.kind === 'record' ? undefined : idsOf(key, path, naming)) ?? [key];
    const all = of === undefined ? [inner] : withIds(of, inner, [...path, key], naming);
    if (all.length !== 1) drafts = drafts.flatMap((draft) => all.map(() => [...draft]));
    for (const [index, draft] of drafts.entries())
      for (const at of keys) draft.push([at, all[index % all.length]]);
  }
  const copies = drafts.map((draft): Keyed => Object.fromEntries(draft));
  if (copies.length === 1) return copies;
  return shape === writtenStepShape
    ? copies.map(asCopy)
    : copies.filter(({ from, to }) => from === undefined || from !== to);
}

const eventWithId = (event: string, path: Path, naming: Naming): string =>
  event.replace(/(?<=\sby\s+)(?:the site|\S+)/, (word) => {
    const ids = idsOf(word, path, naming) ?? [];
    if (ids.length > 1) throw new ScenarioError(path, { id: 'site.several', params: { servers: ids } });
    return String(ids[0] ?? word);
  });

function idsOf(word: unknown, path: Path, { sites }: Naming): readonly number[] | undefined {
  const ids = sites.get(word);
  if (ids === undefined && word === THE_SITE)
    throw new ScenarioError(path, { id: 'site.forEach', params: {} });
  if (ids?.length === 0) throw new ScenarioError(path, { id: 'site.empty', params: { entry: String(word) } });
  return ids;
}

function linksOf(ends: readonly (readonly unknown[])[], { servers }: Naming): readonly unknown[] {
  const rest = servers.filter((id) => !ends.flat().includes(id));
  const [from = [], to = []] = ends.map((end) => (isRest(end[0]) ? rest : end));
  const links = from.flatMap((one) => to.filter((other) => other !== one).map((other) => [one, other]));
  // A step without a link must be refused, not vanish.
  return links.length > 0 ? links : [[from[0] ?? to[0], to[0] ?? from[0]]];
}

/** The copies of a step happen together. Most links between two sites carry nothing, so their faults need not have an effect. */
const asCopy = (step: Keyed, index: number): Keyed => ({
  ...(!('expect' in step) && { optional: true }),
  ...step,
  // oxlint-disable-next-line unicorn/no-thenable -- a word of the format: text, never a function
  ...('then' in step && index > 0 && { then: '0s' }),
});
