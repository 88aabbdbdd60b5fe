/** The result of a diagnosis as a message. */
import type { EnsembleConfig } from '../../../model/index.ts';
import { fileKeyOf, fileValueOf } from '../../../model/zooCfg/index.ts';
import type { Message } from '../../text/message.ts';
import type { Effect } from '../../text/remedies.ts';
import type { Diagnosis, Remedy } from './diagnose.ts';
import type { Measured } from './measure.ts';
import { COUNTS_TICKS, type SettingValue } from './settingTrials.ts';

export function remedyText(
  diagnosis: Diagnosis | null,
  { tickTime }: Pick<EnsembleConfig, 'tickTime'>,
): Message {
  if (diagnosis === null) return { id: 'remedy.tooLong', params: {} };
  const { remedy, before, hasProblem } = diagnosis;
  if (!hasProblem) return { id: 'remedy.notNeeded', params: {} };
  if (remedy === null) {
    const isQuorumMissing = before.withoutQuorumUs > before.avoidableUs;
    return { id: 'remedy.none', params: { isQuorumMissing } };
  }
  const effect = effectOf(before, remedy);
  switch (remedy.kind) {
    case 'setting': {
      const { key, value, better } = remedy;
      const msOf = (ticks: SettingValue): number | null =>
        COUNTS_TICKS.includes(key) ? Number(ticks) * tickTime : null;
      const limits = { valueMs: msOf(value), betterMs: msOf(better) };
      return {
        id: 'remedy.setting',
        params: {
          key: fileKeyOf(key) ?? key,
          value: typeof value === 'number' ? value : fileValueOf(key, value),
          better: typeof better === 'number' ? better : fileValueOf(key, better),
          ...limits,
          ...effect,
        },
      };
    }
    case 'restarts': {
      const { everyUs, betterUs } = remedy;
      return { id: 'remedy.restarts', params: { everyUs, betterUs, ...effect } };
    }
    case 'release': {
      const { release, better } = remedy;
      return { id: 'remedy.release', params: { release, better, ...effect } };
    }
    case 'server': {
      const { server, group } = remedy;
      return { id: 'remedy.server', params: { server, group, ...effect } };
    }
  }
}

/** Late servers are named where the remedy is for them, and does not shorten an outage. */
function effectOf(before: Measured, { after }: Remedy): Effect {
  const lateUs = ({ lateServers }: Measured): number =>
    lateServers.reduce((sum, { fromUs, untilUs }) => sum + untilUs - fromUs, 0);
  const savedLateUs = lateUs(before) - lateUs(after);
  if (savedLateUs <= before.outageUs - after.outageUs)
    return { beforeUs: before.outageUs, afterUs: after.outageUs, late: [] };
  const late = [...new Set(before.lateServers.map(({ server }) => server))].sort((a, b) => a - b);
  return { beforeUs: lateUs(before), afterUs: after.avoidableUs, late };
}
