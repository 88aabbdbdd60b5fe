/** Recognises templates, and the tool that fills them in. */
import { ConfigurationError, type Place } from './sourced.ts';
import { configurationText, type Tool } from './texts.ts';

/** Of Helm, Jinja, ERB, Terraform and shells. */
export const PLACEHOLDER =
  /\{\{.*?(?:\}\}|$)|\{%.*?(?:%\}|$)|<%.*?(?:%>|$)|[$%]\{.*?(?:\}|$)|\$\(.*?(?:\)|$)|\$[A-Za-z_]\w*/;

const TOOLS: readonly (readonly [Tool, RegExp])[] = [
  ['erb', /^<%/],
  ['helm', /^\{\{.*(?:\.(?:Values|Release|Chart|Files)\b|\b(?:include|template|toYaml|tpl) )/],
  ['go', /^\{\{-?\s*(?:[.$]|(?:if|range|with|end|getv|getenv|key|env)\b(?![.(]))/],
  ['jinja', /^\{[{%]/],
  ['terraform', /^%\{|^\$\{\s*(?:var|local)\./],
];

/** @param shell - The tool that fills in `${NAME}` in this file. */
export const toolOf = (found: string, { file }: Place, shell: Tool = 'envsubst'): Tool =>
  TOOLS.find(([, pattern]) => pattern.test(found))?.[0] ?? (file.endsWith('.tftpl') ? 'terraform' : shell);

export const shownPlaceholder = (found: string): string =>
  found.length > 40 ? `${found.slice(0, 39)}…` : found;

export const templateError = (place: Place, found: string, tool = toolOf(found, place)): ConfigurationError =>
  new ConfigurationError(place, configurationText('template', { found: shownPlaceholder(found), tool }));

/** What cannot be YAML, or is Helm's. Quoted braces may be meant for another program, such as Swarm or Prometheus. */
const IN_YAML =
  /^\s*(?:- |[\w./-]+: +)?(\{\{.*)|(\{%.*|<%.*|\{\{-? *(?:\.Values|\.Release|\.Chart|include |template ).*)/;

/** @throws ConfigurationError if a manifest is a template. */
export function refuseTemplatedYaml(file: string, text: string): void {
  const isHelm = /\{\{.{0,200}\.(?:Values|Release|Chart)\b/.test(text);
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    const [, whole, found = whole] = IN_YAML.exec(line.replace(/(?:^|\s)#.*/, '').trim()) ?? [];
    if (found === undefined || /^\{\{ *\$(?:labels|value)/.test(found)) continue;
    const place = { file, line: index + 1 };
    throw templateError(place, PLACEHOLDER.exec(found)?.[0] ?? found, isHelm ? 'helm' : toolOf(found, place));
  }
}
