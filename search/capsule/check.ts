/** Checks plain data and returns a capsule. Reports the first mistake with its place. */
import { checkPlain } from '../../scenarios/story/shape/checkPlain.ts';
import { checkScenario } from '../../scenarios/story/shape/checkScenario.ts';
import { checkShape } from '../../scenarios/story/shape/checkShape.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { RunDescription } from '../../scenarios/story/resolve/resolved.ts';
import { type Path, ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import {
  integer,
  listOf,
  nothing,
  record,
  either,
  type Shape,
  text,
  word,
} from '../../scenarios/story/shape/shape.ts';
import { thingOf, wrongType } from '../../scenarios/story/shape/valueKind.ts';
import { clip } from '../../scenarios/story/syntax/time.ts';
import { propertyNames } from '../../scenarios/story/words/propertyNames.ts';
import { ASSERTION } from '../../scenarios/run/failure.ts';
import { FINDING_MAX } from '../../scenarios/run/ownFinding.ts';
import type { Mistake } from '../../scenarios/text/mistakes/mistakes.ts';
import { CAPSULE_VERSION, castOfRun, type Checked, type RecordedDecision } from './capsule.ts';
import { withCurrentNames } from '../../scenarios/story/oldNames.ts';
import { readLine } from './lines.ts';
import { withEarlierDefaults } from '../../scenarios/run/migration/earlierDefaults.ts';
import { migrated } from '../../scenarios/run/migration/migrate.ts';
import { originOf } from '../../scenarios/story/origin.ts';
import { changed } from '../../scenarios/story/parts.ts';
import { recordedAgain } from './migrate.ts';

type Keyed = Readonly<Record<string, unknown>>;

const DECISIONS_MAX = 1_000_000;

const property = word('property', [...propertyNames, ASSERTION]);
/** Of a property that is not built in. */
const ownProperty = text(200);
const fault = record(
  {
    step: integer(0),
    kind: text(100),
    atUs: integer(0),
    after: integer(0),
    behind: either(text(1_000), nothing),
    behindUs: integer(0),
  },
  ['step', 'kind', 'atUs', 'after', 'behind', 'behindUs'],
);

const short = text(FINDING_MAX.text);
const plain = either(short, integer(Number.MIN_SAFE_INTEGER), { kind: 'boolean' });
const reading = record({ name: short, values: listOf(short, 0, 255) }, ['name', 'values']);
const finding = record(
  {
    rows: listOf(integer(0), 0, FINDING_MAX.items),
    values: record({}, [], { others: plain }),
    readings: listOf(reading, 0, FINDING_MAX.items),
  },
  ['rows', 'values', 'readings'],
);

function failureOf(name: Shape, others: Readonly<Record<string, Shape>> = {}): Shape {
  const own = { kind: 'boolean' } as const;
  const message = either(text(FINDING_MAX.message), nothing);
  const fields = { property: name, own, event: integer(0), atUs: integer(0), message, ...others };
  return record(fields, ['property', 'event', 'atUs', 'message']);
}

/** The shape of the simple parts; the others are checked separately. */
const shapes: Readonly<Record<string, Shape>> = {
  capsule: integer(CAPSULE_VERSION, CAPSULE_VERSION),
  zablab: text(100),
  build: text(100),
  failure: failureOf(property),
  digest: text(1_000),
  events: integer(0),
  seed: { kind: 'seed' },
  kept: integer(1),
  leaves: listOf(text(1_000), 0, DECISIONS_MAX),
  faults: listOf(fault, 0, DECISIONS_MAX),
  decisions: listOf(text(1_000), 0, DECISIONS_MAX),
};

/** Fields that a link leaves out when they can be computed again. */
export const derived: readonly string[] = ['seed', 'run', 'leaves', 'faults', 'decisions'];

/**
 * @param mayLack - Keys that may be missing.
 * @throws ScenarioError at the first mistake, without its position.
 */
export function checkCapsule(value: unknown, mayLack: readonly string[] = []): Checked {
  const document = withCurrentNames(checkVersion(value));
  const known = [...Object.keys(shapes), 'story', 'run'];
  checkShape(record(Object.fromEntries(known.map((key) => [key, anything]))), namesOf(document), []);
  const missing = known.find(
    (key) => !Object.hasOwn(document, key) && !['build', 'kept', ...mayLack].includes(key),
  );
  if (missing !== undefined)
    throw new ScenarioError([], { id: 'error.missingKey', params: { key: missing } });
  for (const [key, shape] of Object.entries(shapes))
    if (Object.hasOwn(document, key))
      checkShape(key === 'failure' && isOwn(document[key]) ? ownFailure : shape, document[key], [key]);
  const { story, resolved, hasOtherSteps } = checkStory(document);
  const leaves = document['leaves'] as readonly string[] | undefined;
  checkDigest(document['digest'] as string, ['digest']);
  leaves?.forEach((leaf, index) => checkDigest(leaf, ['leaves', index]));
  const run = document['run'];
  if (run !== undefined) checkRun(run);
  // The shapes were checked above.
  const checked: Checked = {
    ...(document as unknown as Checked),
    story,
    resolved,
    run: run === undefined ? run : comparable(run as RunDescription, resolved),
    decisions: readDecisions(document['decisions'] as readonly string[] | undefined, resolved),
  };
  if (!hasOtherSteps) return (document === value ? null : recordedAgain(checked)) ?? checked;
  // A repeated step may have become two.
  const { kept } = checked;
  const added = story.steps.findIndex((step, index) => (originOf(step)?.index ?? index) >= (kept ?? 0));
  const moved = kept !== undefined && added > kept ? { ...checked, kept: added } : checked;
  // The faults have other places in the plan, so only the decisions can be replayed.
  return recordedAgain(moved) ?? { ...moved, faults: [] };
}

/** Earlier releases described a run with the format of its story in these two fields. */
const comparable = (run: RunDescription, { ensemble: { awaitsServer } }: RunDescription): RunDescription =>
  changed(run, { combinesFaults: undefined, ensemble: changed(run.ensemble, { awaitsServer }) });

const ownFailure = failureOf(ownProperty, { finding });
const isOwn = (failure: unknown): boolean => (failure as { readonly own?: unknown } | null)?.own === true;

/** Accepts any value. */
const anything: Shape = nothing;

/** @returns Only the keys. */
const namesOf = (document: Keyed): Keyed =>
  Object.fromEntries(Object.keys(document).map((key) => [key, null]));

/** Checked first: a capsule of another version may differ in everything. */
function checkVersion(value: unknown): Keyed {
  if (thingOf(value) !== 'object') throw new ScenarioError([], wrongType(['object'], value));
  const document = value as Keyed;
  const known = CAPSULE_VERSION;
  if (!Object.hasOwn(document, 'capsule')) {
    const isStory = Object.hasOwn(document, 'steps') && Object.hasOwn(document, 'ensemble');
    throw new ScenarioError(
      [],
      isStory ? { id: 'capsule.story', params: {} } : { id: 'capsule.noVersion', params: { known } },
    );
  }
  const { capsule: found, zablab } = document;
  if (typeof found !== 'number' && typeof found !== 'string')
    throw new ScenarioError(['capsule'], wrongType(['integer'], found));
  if (found !== known)
    throw new ScenarioError(['capsule'], {
      id: 'capsule.version',
      params: { found: clip(String(found)), known, zablab: typeof zablab === 'string' ? clip(zablab) : null },
    });
  return document;
}

function checkStory({ story: value, zablab, run }: Keyed) {
  try {
    checkPlain(value, []);
    const checked = withEarlierDefaults(checkScenario(value), { zablab, run, usualBugs: 'fixed' });
    const story = migrated(checked, 'failure');
    return { story, resolved: resolveScenario(story).run, hasOtherSteps: story.steps !== checked.steps };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const { path, problem, atKey, within } = error;
    throw new ScenarioError(['story', ...path], problem, { key: atKey, within });
  }
}

/** Other versions describe a run with other fields, so it is only compared. But its servers and clients name the decisions. */
function checkRun(run: unknown): void {
  checkPlain(run, ['run']);
  const { servers, clients = 0 } = (run as { readonly ensemble?: Keyed | null }).ensemble ?? {};
  const ids = Array.isArray(servers) ? servers.map((server: Keyed | null) => server?.['id'] ?? null) : null;
  checkShape(listOf(integer(0)), ids, ['run', 'ensemble', 'servers']);
  checkShape(integer(0), clients, ['run', 'ensemble', 'clients']);
}

function checkDigest(found: string, path: Path): void {
  if (!/^[0-9a-f]{16}$/u.test(found))
    throw new ScenarioError(path, { id: 'capsule.badDigest', params: { found: clip(found) } });
}

function readDecisions(
  lines: readonly string[] | undefined,
  resolved: RunDescription,
): readonly RecordedDecision[] | undefined {
  const cast = castOfRun(resolved);
  return lines?.map((line, index) => {
    const decision: RecordedDecision | Mistake = readLine(line, cast);
    if ('id' in decision) throw new ScenarioError(['decisions', index], decision);
    return decision;
  });
}
