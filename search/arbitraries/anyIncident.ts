/** A fault between the writes of one client. Logs seldom diverge by independent steps: a write must be under way where the fault strikes. */
import * as fc from 'fast-check';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { FaultWord } from './anyFaultPlan.ts';

/** The most that an incident has. */
export const INCIDENT = { writes: 3, faults: 2 } as const;

/** The other writes of a story are those of client 1. */
const CLIENT = 2;

/** Longer than the timeouts of drawn stories. */
const LASTING_MS = 1_500;

const strikes: readonly (readonly [FaultWord, object])[] = [
  ['kill', { kill: 'a follower', for: `${LASTING_MS}ms` }],
  ['partition', { partition: [['leader'], ['the rest']], for: `${LASTING_MS}ms` }],
  ['powerOff', { powerOff: 'all', unsynced: 'lost', for: '100ms' }],
];

/** @returns Null if these kinds of faults make none. It shrinks towards fewer steps. */
export function anyIncident(
  busyMs: number,
  kinds?: readonly FaultWord[],
): fc.Arbitrary<readonly AuthoredStep[]> | null {
  const isAllowed = (kind: FaultWord): boolean => kinds?.includes(kind) ?? true;
  const faults = strikes.flatMap(([kind, fault]) => (isAllowed(kind) ? [fault] : []));
  const latest = Math.floor((busyMs - 300) / 100);
  if (faults.length === 0 || latest < 5) return null;
  const mostly = fc.nat(5).map((number) => number > 0);
  return fc
    .record({
      tenths: fc.integer({ min: 5, max: latest }),
      fault: fc.constantFrom(...faults),
      during: mostly,
      restarts: fc.boolean(),
      later: mostly,
    })
    .map(({ tenths, fault, during, restarts, later }) => {
      const at = (afterMs: number) => ({ at: `${tenths * 100 + afterMs}ms` });
      const write = (path: string, value: string) =>
        ({ write: { through: 'leader', path, value, client: CLIENT, session: 'kept' } }) as const;
      const steps: readonly (object | false)[] = [
        { ...at(0), ...write('/a', 'before') },
        { after: `clientAnswered by ${CLIENT}`, ...fault },
        during && { ...at(200), ...write('/b', 'during') },
        restarts && isAllowed('restart') && { ...at(300), restart: 'leader' },
        later && { ...at(LASTING_MS + 1_000), ...write('/a', 'after') },
      ];
      return steps.flatMap((step) => (step === false ? [] : [{ ...step, optional: true } as AuthoredStep]));
    });
}
