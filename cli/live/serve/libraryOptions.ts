/** The options of `serve()`. The story checks the values that it gets. */
import { isBoolean, isInteger, isListOf, isObject, type OptionRule } from '../../../scenarios/run/options.ts';

const isText = (value: unknown): boolean => typeof value === 'string' && value.trim() !== '';
const [, isPort] = isInteger(0, 65_535);
const [, areServers] = isListOf(isInteger(0, 255));
const [, areTexts] = isListOf(["'text'", isText]);
const [, isKeyed] = isObject;

export const serveRules: Readonly<Record<string, OptionRule>> = {
  servers: ['1, 2, 3 …', (value) => typeof value === 'number'],
  release: ["'3.8.4' | …", isText],
  seed: ["'text'", (value) => isText(value) || typeof value === 'number'],
  port: [
    '0 … 65535 | [2181, …]',
    (all) => [all].flat().every((one) => isPort(isText(one) ? Number(one) : one)),
  ],
  set: ["{ tickTime: 500 } | ['tickTime=500']", (value) => isKeyed(value) || areTexts(value)],
  stopped: ["[1, …] | 'all'", (value) => value === 'all' || areServers(value)],
  host: ["'127.0.0.1' | …", isText],
  record: ["'path'", isText],
  strict: isBoolean,
};
