/** The properties that stories can name. */
import { propertyCatalogue } from '../../../model/index.ts';

const all = Object.keys(propertyCatalogue);

/** What must be true, now or in the end. A story may expect it to break, or to hold. */
export const propertyNames: readonly string[] = all.filter(
  (name) => propertyCatalogue[name]?.mood !== 'sometimes',
);

/** What may happen in a run. It cannot be broken. */
export const situationWords: readonly string[] = all.filter(
  (name) => propertyCatalogue[name]?.mood === 'sometimes',
);
