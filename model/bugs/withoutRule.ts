import { originOf } from './affected.ts';
import { bugRecords } from './lookup.ts';
import type { VariantName } from './variants.ts';

/** Fixed bugs of ZooKeeper that no rule stands for. A release has one of them by switching its variant on. */
export const variantsWithoutRule: readonly VariantName[] = bugRecords.flatMap(
  ({ name, variants, fix, fixedWith }) =>
    fix === undefined && fixedWith === undefined && originOf(name)?.kind === 'fixed' ? variants : [],
);
