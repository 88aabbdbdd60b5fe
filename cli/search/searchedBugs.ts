/** Which bugs a search has, as far as its result depends on that. */
import { hasBug } from '../../model/bugs/affected.ts';
import { propertyRecords } from '../../model/properties/all.ts';
import { probeNames } from '../../search/tally.ts';
import type { FuzzSetting } from './fuzzOptions.ts';

/** @returns The situations, without those that need a bug which the release does not have. */
export const possibleProbes = ({ file, variants, release }: FuzzSetting): readonly string[] =>
  probeNames.filter(
    (name) =>
      file !== null ||
      variants.length > 0 ||
      !propertyRecords.some(
        (one) =>
          one.name === name &&
          one.mood === 'sometimes' &&
          one.onlyWith !== undefined &&
          hasBug(one.onlyWith, release) === false,
      ),
  );
