/** What a changed run has lost that the original run kept, whether or not the story checks for it. */
import { claimNamed } from '../../../model/properties/all.ts';
import { lengthOf } from '../disks/histories.ts';
import { lastedUs, type Measured, waitedUs } from './measure.ts';
import { expiredIn, type Problem } from './problems.ts';

/** One more election. */
const BY_CHANCE_US = 1_000_000;

/** @returns Whether it loses a session, a write or a property. A remedy of a wait must not make others wait; one that keeps lost data may. */
export function doesHarm(problem: Problem, before: Measured, after: Measured): boolean {
  const rivalUs = ({ rivalLeaders, endedAtUs }: Measured): number => lastedUs(rivalLeaders, endedAtUs);
  const lost = problem === 'safety' ? (before.lost ?? []).map(({ path }) => path) : [];
  const isNew = (property: string): boolean =>
    !before.violations.some((one) => one.property === property) &&
    (lost.length === 0 || claimNamed(property)?.mood !== 'eventually');
  // What a second leader has answered is rightly refused where there is only one.
  const endsSplit =
    lost.length > 0 && after.elections.length > 0 && rivalUs(after) < rivalUs(before) - BY_CHANCE_US;
  return (
    (lost.length === 0 && losesSession(before, after)) ||
    (!endsSplit && losesWrite(before, after, lost)) ||
    after.violations.some(({ property }) => isNew(property)) ||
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

/** @param lost - If there are any, only these paths count: later writes may fall into an outage. */
function losesWrite(before: Measured, after: Measured, lost: readonly string[]): boolean {
  const answered = ({ writes }: Measured, path: string): number => writes.get(path)?.answered ?? 0;
  const paths = [...before.writes].map(([path]) => path);
  return lost.length === 0
    ? paths.some((path) => answered(after, path) < answered(before, path))
    : paths.some((path) => lost.some((one) => one.startsWith(path)) && answered(after, path) === 0);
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
