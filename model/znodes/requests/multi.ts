/** The parts of a multi. Source: `MultiOperationRecord.deserialize`, `Op.Create`, `PrepRequestProcessor.pRequestHelper`. */
import type { TransactionBody } from '../tree/transaction.ts';
import type { Check, CheckResult } from './check.ts';
import { checkPart } from './checkWrite.ts';
import type { CreateRequest, PartRequest } from './request.ts';
import type { ServiceRules } from './serviceRules.ts';

/**
 * Each part sees what those before it change. With one that fails nothing is noted, and those after it are not looked at.
 *
 * @param parts - As `understoodParts` gives them.
 */
export function checkMulti(check: Check, parts: readonly (PartRequest | null)[]): CheckResult {
  const bodies: TransactionBody[] = [];
  let { outstanding } = check;
  let hasFailed = false;
  for (const part of parts) {
    const outcome = hasFailed ? 'RUNTIMEINCONSISTENCY' : checkUnderstood({ ...check, outstanding }, part);
    // The server did not expect this, and gives the whole request up.
    if (outcome === 'MARSHALLINGERROR') return outcome;
    if (typeof outcome === 'string') {
      bodies.push({ type: 'error', error: outcome });
      hasFailed = true;
    } else {
      bodies.push(outcome.body);
      outstanding = outcome.outstanding;
    }
  }
  if (hasFailed && check.settings.keepsPartsOfFailedMulti === true)
    return { body: { type: 'multi', bodies, isPartial: true }, outstanding };
  return { body: { type: 'multi', bodies }, outstanding: hasFailed ? check.outstanding : outstanding };
}

const checkUnderstood = (check: Check, part: PartRequest | null): CheckResult =>
  part === null ? 'MARSHALLINGERROR' : checkPart(check, part);

/**
 * @returns The parts as this release understands them; null where it cannot decode the request. Until 3.8.2 a part can be null instead: the
 * request fails when the checks come to it, and not if a part before it is refused.
 */
export function understoodParts(
  parts: readonly PartRequest[],
  rules: ServiceRules,
): readonly (PartRequest | null)[] | null {
  const understood = parts.map((part) => ('flags' in part ? understoodCreate(part, rules) : part));
  return rules.multiKeepsTypes && understood.includes(null) ? null : understood;
}

/** What a create makes is decided by its flags alone; its type only says how it is answered, if that. */
function understoodCreate(request: CreateRequest, rules: ServiceRules): CreateRequest | null {
  const { type, path, data, acl, flags } = request;
  const creation = { path, data, acl, flags };
  const isTtl = flags === 5 || flags === 6;
  if (type === 'createTTL')
    return isTtl ? request : { type: flags === 4 ? 'createContainer' : 'create', ...creation };
  if (isTtl) return null;
  if (rules.multiKeepsTypes && (acl === null || !(flags >= 0 && flags <= 4))) return null;
  if (flags === 4) return { type: 'createContainer', ...creation };
  return { type: rules.multiKeepsTypes ? type : 'create', ...creation };
}
