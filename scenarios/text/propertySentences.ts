/** What properties mean: English. Apart from their names, which the first load of the page needs. */
import { propertyCatalogue } from '../../model/index.ts';

export const propertySentencesInEnglish = {
  /** Empty for a name that the catalogue does not have. */
  'property.sentence': (p: { name: string }) =>
    Object.hasOwn(propertyCatalogue, p.name) ? (propertyCatalogue[p.name]?.sentence ?? '') : '',
};
