/** The shapes of what a file of results keeps for the table of guarantees. */
import * as is from '../../scenarios/story/shape/typed.ts';
import { guaranteeNames } from '../../search/guarantees/guarantee.ts';
import { causeKinds } from '../../search/guarantees/table.ts';

const { boolean, count, text, inBothLanguages, object, listOf, orNull } = is;
const texts = listOf(text);
const name = is.word(...guaranteeNames);
const [brokenFields, excuse] = [
  { name, faults: count, needsFailingDisk: boolean },
  is.word('accepted', 'expected'),
];

export const TRIED = object({
  singleFaults: count,
  combinations: count,
  faultsMax: count,
  withClients: count,
});

export const COUNTEREXAMPLE = object({
  index: count,
  failure: object({ property: text }),
  drawn: object({ story: object({ steps: listOf(object({})) }), kept: count }),
  broken: object(brokenFields, { excuse }),
});

const cause = object({
  kind: is.word(...causeKinds),
  text: inBothLanguages,
  bugs: texts,
  remedy: orNull(inBothLanguages),
  isExplained: boolean,
});

export const BREACH = object(
  {
    ...brokenFields,
    run: count,
    verbs: texts,
    faultsText: inBothLanguages,
    cause: orNull(cause),
    capsule: orNull(text),
  },
  { excuse },
);

export const TABLE_SUBJECT = object({
  file: text,
  release: inBothLanguages,
  ensemble: object({
    voters: count,
    observers: count,
    mayBeDown: orNull(count),
    needed: listOf(count),
    failoverUs: orNull(count),
    isChanged: boolean,
  }),
  singleFaults: orNull(count),
  limits: object({}, { verbs: texts, maxFaults: count }),
  names: listOf(name, 1),
  accept: texts,
  atRisk: listOf(name),
});
