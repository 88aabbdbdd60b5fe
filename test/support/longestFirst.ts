/** By default vitest begins with the largest files. A small one that takes minutes would then run alone at the end. */
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const LONGEST =
  /\/full\/(?:install|exec|execVerdicts|queue|everyOption|explored|browser\/(?:access|longLinks))\.test/;

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (LONGEST.test(moduleId) ? 0 : 1);
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}
