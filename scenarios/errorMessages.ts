/**
 * Gives each `ScenarioError` its English sentence as `message`. Only the entry of the package imports this file, for its
 * effect: a bundler that leaves out unused files leaves out the sentences, too. The page loads them when they are needed.
 */
import { describeErrors } from './format/scenarioError.ts';
import { englishMistakes } from './language/mistakes/all.ts';
import { tellErrorFrom } from './language/mistakes/tellErrorFrom.ts';

describeErrors((error) => tellErrorFrom(englishMistakes, error));
