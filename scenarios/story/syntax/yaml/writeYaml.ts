/** Writes YAML that `readYaml` reads back. */
import { Document, type ToStringOptions, visit } from 'yaml';
import { needsQuotes } from './pasted.ts';

/** @param oneLineFrom - Maps that are nested this deep, with all in them, take one line. */
export function writeYaml(
  value: unknown,
  options: ToStringOptions = {},
  oneLineFrom = Number.POSITIVE_INFINITY,
): string {
  // What two parts share is written twice: `*a1` says nothing to a reader.
  const document = new Document(value, { aliasDuplicateObjects: false });
  visit(document, {
    Map(_key, node, path) {
      if (path.length > oneLineFrom) node.flow = true;
    },
    Scalar(_key, node) {
      if (typeof node.value === 'string' && needsQuotes(node.value)) node.type = 'QUOTE_DOUBLE';
    },
  });
  return document.toString({ lineWidth: 0, ...options });
}
