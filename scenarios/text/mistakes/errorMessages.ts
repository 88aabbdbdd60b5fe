/**
 * Gives each `ScenarioError` its English sentence as `message`. Only the entry of the package imports this file, for its
 * effect: a bundler that leaves out unused files leaves out the sentences, too. The page loads them when they are needed.
 */
import { describeErrors } from './scenarioError.ts';
import { englishMistakes } from './all.ts';
import { tellErrorFrom } from './tellErrorFrom.ts';

describeErrors((error) => tellErrorFrom(englishMistakes, error));
