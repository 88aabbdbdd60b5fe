/** What properties are called: English. */
import { propertyTitle } from '../../model/index.ts';

export const propertiesInEnglish = {
  'property.name': (p: { name: string }) => propertyTitle(p.name),
};
