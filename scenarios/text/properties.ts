/** What properties are called: English. */

export const propertiesInEnglish = {
  'property.name': (p: { name: string }) => p.name,
};
