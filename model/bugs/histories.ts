/** Where each cause comes from, without its texts. Bundles have only the values (`tools/build/asData.ts`). */
import { causeRecords } from './causes.ts';
import { ofRules } from './ofRules.ts';
import type { DescribedBug, History } from './record.ts';

export interface Origin extends History {
  /** Of its record. */
  readonly name: string;
  /** `rule`: what old releases do differently, without being a known bug. */
  readonly kind: 'fixed' | 'open' | 'invented' | 'rule';
  readonly jiraIds: readonly string[];
}

function kindOf(name: string, { isOpen, history }: DescribedBug): Origin['kind'] {
  if (Object.hasOwn(ofRules, name)) return 'rule';
  if (isOpen === true) return 'open';
  return history === undefined ? 'invented' : 'fixed';
}

export const origins: readonly Origin[] = Object.entries(causeRecords).map(([name, record]) => ({
  name,
  kind: kindOf(name, record),
  jiraIds: [
    ...(name.startsWith('ZOOKEEPER-') ? [name] : []),
    ...(record.ids ?? []).map((id) => `ZOOKEEPER-${id}`),
  ],
  ...record.history,
}));
