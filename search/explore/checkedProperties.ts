/** What a search checks in every state. What must come true some day needs time, and in a search time does not pass. */
import type { ZabProcess } from '../../model/index.ts';
import type { Property } from '../../sim/index.ts';
import { propertyRecords } from '../../model/properties/all.ts';
import { propertyOf } from '../../model/properties/record.ts';

/** Without the checks of guards: what those remember would tell equal states apart. */
export const checked: readonly Property<ZabProcess>[] = propertyRecords
  .filter(({ mood }) => mood === 'always')
  .map((record) => propertyOf({ ...record, guards: undefined }));

/** Place of the one property that looks at the states of all servers, and not only of that at which something happens. */
export const LOOKS_AT_ALL = checked.findIndex(({ name }) => name === 'one elected leader per round');
