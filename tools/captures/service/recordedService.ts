/** Recordings of what a server showed its clients, whatever their form, and where the model differs from them. */
import { isOfOperations, readOperations, type RecordedOperations } from '../operations/readOperations.ts';
import { operationDifferences } from '../operations/replayOperations.ts';
import { anything, byKey, checked } from '../../../scenarios/story/shape/typed.ts';
import { parsed, type RecordedLine } from '../../../scenarios/story/syntax/json.ts';
import { expiryDifferences } from './expiries.ts';
import { pathDifferences, readPath, type RecordedPath } from './paths.ts';
import { isOfSessions, readExpiries, type RecordedExpiries } from './readExpiries.ts';
import { readSequences, type Sequence } from './readSequence.ts';
import type { Settings, StepDifference } from './recordedServers.ts';
import { sequenceDifferences } from './replay.ts';

export type RecordedService =
  | { readonly type: 'requests'; readonly sequence: Sequence }
  | { readonly type: 'operations'; readonly operations: RecordedOperations }
  | { readonly type: 'paths'; readonly paths: readonly RecordedPath[] }
  | { readonly type: 'sessions'; readonly sessions: RecordedExpiries };

export interface ServiceConformity {
  readonly name: string;
  readonly steps: number;
  /** One for each step that differs. */
  readonly differences: readonly StepDifference[];
}

/**
 * @param lines - The lines of a file that are not empty.
 * @returns Null where the file holds something else, such as elections.
 * @throws ScenarioError with its position.
 */
export function readService(lines: readonly RecordedLine[]): readonly RecordedService[] | null {
  const [first] = lines;
  if (first === undefined) return null;
  const opening = parsed(first, (value) => checked(byKey(anything), value));
  if (Object.hasOwn(opening, 'theme'))
    return readSequences(lines).map((sequence) => ({ type: 'requests', sequence }));
  if (Object.hasOwn(opening, 'plain')) return [{ type: 'paths', paths: lines.map(readPath) }];
  if (isOfOperations(opening))
    return lines.map((line) => ({ type: 'operations', operations: readOperations(line) }));
  if (isOfSessions(opening)) return lines.map((line) => ({ type: 'sessions', sessions: readExpiries(line) }));
  return null;
}

/** Replays requests and paths on a standalone server and through a follower, and sessions on the servers that were recorded. */
export const serviceConformityOf = (recorded: RecordedService): ServiceConformity =>
  conformityWith(recorded, {});

/** @param settings - Replace those of the recorded servers. */
export function conformityWith(recorded: RecordedService, settings: Settings): ServiceConformity {
  switch (recorded.type) {
    case 'requests': {
      const { name, steps } = recorded.sequence;
      return { name, steps: steps.length, differences: sequenceDifferences(recorded.sequence, settings) };
    }
    case 'sessions': {
      const { name, expiries } = recorded.sessions;
      return { name, steps: expiries.length, differences: expiryDifferences(recorded.sessions, settings) };
    }
    case 'operations': {
      const { name, actions } = recorded.operations;
      return {
        name,
        steps: actions.length,
        differences: operationDifferences(recorded.operations, settings),
      };
    }
    case 'paths': {
      const { paths } = recorded;
      return { name: 'paths', steps: paths.length, differences: pathDifferences(paths, settings) };
    }
  }
}
