/** The name of a property in the terminal. */
import { say } from '../../api/message.ts';
import { propertyName } from '../../scenarios/text/property.ts';
import type { Context } from '../terminal/context.ts';

/** In another language than English, followed by the English title, which stories accept. */
export function fullName(name: string, context: Context): string {
  const own = say(propertyName(name), context.language);
  const title = say(propertyName(name), 'en');
  return own === title ? title : own + context.text({ id: 'text.aside', params: { text: title } });
}
