/** A capsule as a readable file: one line for each decision and each fault, keys always in the same order. */
import { withReleaseAndBugs } from '../../scenarios/story/resolve/releaseAndBugs.ts';
import { type Capsule, castOfRun } from './capsule.ts';
import { lineOf } from './lines.ts';

/** Maximum line length, if the content can be wrapped. */
const WIDTH = 120;

/** @returns The text of a `.zsim` file; `readCapsule` reads it back. */
export function writeCapsule(capsule: Capsule): string {
  const document = documentOf(capsule);
  const entries = Object.entries(document).map(
    ([key, value]) => `  ${JSON.stringify(key)}: ${jsonText(value, '  ')}`,
  );
  return `{\n${entries.join(',\n')}\n}\n`;
}

/** @returns The capsule as plain data, for a file or a link. */
export function documentOf(capsule: Capsule): Readonly<Record<string, unknown>> {
  const { zablab, build, failure, digest, events, seed, story, run, leaves, faults, decisions } = capsule;
  const cast = castOfRun(run);
  return {
    capsule: capsule.capsule,
    zablab,
    ...(build !== undefined && { build }),
    failure: {
      property: failure.property,
      ...(failure.own === true ? { own: true } : {}),
      event: failure.event,
      atUs: failure.atUs,
      message: failure.message,
      ...(failure.finding === undefined ? {} : { finding: failure.finding }),
    },
    digest,
    events,
    seed,
    story: withReleaseAndBugs(story),
    ...(capsule.kept !== undefined && { kept: capsule.kept }),
    run,
    leaves,
    faults: faults.map(({ step, kind, atUs, after, behind, behindUs }) => ({
      step,
      kind,
      atUs,
      after,
      behind,
      behindUs,
    })),
    decisions: decisions.map((decision) => lineOf(decision, cast)),
  };
}

/** JSON, on one line if it is short enough. Entries of a list have a line each. */
function jsonText(value: unknown, indent: string): string {
  const flat = JSON.stringify(value);
  if (typeof value !== 'object' || value === null) return flat;
  const inner = `${indent}  `;
  if (Array.isArray(value)) {
    if (value.length === 0 || (flat.length + indent.length <= WIDTH && !isList(value))) return flat;
    return `[\n${value.map((item) => inner + jsonText(item, inner)).join(',\n')}\n${indent}]`;
  }
  if (flat.length + indent.length <= WIDTH) return flat;
  const entries = Object.entries(value)
    .filter(([, entry]) => entry !== undefined)
    .map(([key, entry]) => `${inner}${JSON.stringify(key)}: ${jsonText(entry, inner)}`);
  return `{\n${entries.join(',\n')}\n${indent}}`;
}

/** Lists of texts or objects: hashes, decisions, steps. */
const isList = (value: readonly unknown[]): boolean =>
  value.length > 1 &&
  value.every(
    (item) => typeof item === 'string' || (typeof item === 'object' && item !== null && !Array.isArray(item)),
  );
