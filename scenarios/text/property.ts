/** Messages about a property of the model, by the name that stories write. */
import type { TellingMessage } from './tellingTypes.ts';

/** @returns Its title in the language of the reader. Stories write its name. */
export const propertyName = (name: string) =>
  ({ id: 'property.name', params: { name } }) as const satisfies TellingMessage;

/** @returns Its sentence, which is empty for an unknown name. */
export const propertySentence = (name: string) =>
  ({ id: 'property.sentence', params: { name } }) as const satisfies TellingMessage;
