import type { ResolvedScenario } from '../../../api/index.ts';

export function expectTrue(scenario: ResolvedScenario, untilUs: number, statements: readonly string[]): void;
