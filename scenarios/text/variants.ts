/** What variants are called: English. */
import { variants } from '../../model/index.ts';

export const variantsInEnglish = {
  'variant.title': (p: { name: string }) => variants.find(({ name }) => name === p.name)?.title ?? p.name,
};
