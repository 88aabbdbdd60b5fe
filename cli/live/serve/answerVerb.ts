/** Verbs with their answers, errors included. */
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import type { Language } from '../../../scenarios/text/language.ts';
import { tellError, tellWarning } from '../../../scenarios/text/mistakes/tellError.ts';
import type { Host } from '../../../clients/host/host.ts';
import { correctionAtPrompt } from '../../../scenarios/story/intervention/corrections.ts';
import { withAdvice } from '../../terminal/errors.ts';
import { doVerb } from '../../../apps/serve/doVerb.ts';

export interface VerbAnswer {
  readonly isOk: boolean;
  readonly text: string;
}

/** @returns The answer to a line, after it has taken effect. */
export function answerVerb(line: string, host: Host, language: Language = 'en'): VerbAnswer {
  try {
    return { isOk: true, text: doVerb(line, host) };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { isOk: false, text: verbErrorText(error, language, line, host) };
  }
}

export const verbErrorText = (
  error: ScenarioError,
  language: Language,
  line: string,
  host: Host | null,
): string =>
  withAdvice(
    `error: ${tellError(error, language)}`,
    host && correctionAtPrompt(line, host.servers),
    language,
  );

export const unfired = (trigger: string): ScenarioError =>
  new ScenarioError([], { id: 'clientFault.unfired', params: { trigger } });

export const unfiredLine = (trigger: string, language: Language): string =>
  tellWarning(unfired(trigger), language);
