/** What a changed run has lost that the original run kept, whether or not the story checks for it. */
import { lengthOf } from '../disks/histories.ts';
import { lastedUs, type Measured, waitedUs } from './measure.ts';
import { expiredIn, type Problem } from './problems.ts';

/** One more election. */
const BY_CHANCE_US = 1_000_000;

/** @returns Whether it loses a session, a write or a property. A remedy of a wait must not make others wait, either. */
export function doesHarm(problem: Problem, before: Measured, after: Measured): boolean {
  const rivalUs = ({ rivalLeaders, endedAtUs }: Measured): number => lastedUs(rivalLeaders, endedAtUs);
  return (
    losesSession(before, after) ||
    losesWrite(before, after) ||
    after.violations.some(({ property }) => !before.violations.some((one) => one.property === property)) ||
    lengthOf(after.discarded) > lengthOf(before.discarded) ||
    rivalUs(after) > rivalUs(before) + 2 * BY_CHANCE_US ||
    (problem !== 'safety' && problem !== 'discarded' && waitsLonger(before, after))
  );
}

function losesSession(before: Measured, after: Measured): boolean {
  const expired = (run: Measured, id: number): number =>
    expiredIn(run).filter(({ client }) => client === id).length;
  const hasOne = ({ sessions }: Measured, id: number): boolean =>
    sessions.some(({ client }) => client === id);
  return (
    expiredIn(after).some(({ client }) => expired(after, client) > expired(before, client)) ||
    before.sessions.some(({ client }) => !hasOne(after, client))
  );
}

function losesWrite(before: Measured, after: Measured): boolean {
  for (const [path, { answered }] of before.writes)
    if ((after.writes.get(path)?.answered ?? 0) < answered) return true;
  return false;
}

function waitsLonger(before: Measured, after: Measured): boolean {
  const unservedUs = (run: Measured, server: number): number => run.outageUs + waitedUs(run.waits, [server]);
  return (
    after.outageUs > before.outageUs + BY_CHANCE_US ||
    after.waits.some(({ server }) => unservedUs(after, server) > unservedUs(before, server) + BY_CHANCE_US)
  );
}

/** @returns The expectations that were met before, and are not after. */
export const lostExpectations = (before: Measured, after: Measured): Measured['expectations'] =>
  before.expectations.filter(({ met }, index) => met && after.expectations[index]?.met !== true);
