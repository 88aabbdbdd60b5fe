/** Writes `scenarios/scenario.schema.json` from the table of shapes, the shapes of messages and the types of claims; tests say when that is due. */
import { writeFileSync } from 'node:fs';
import { jsonSchema } from './jsonSchema.ts';
import { claimTypesSource } from './claimTypes.ts';
import { messageShapesSource } from './messageShapes.ts';

writeFileSync(
  new URL('../../../scenarios/scenario.schema.json', import.meta.url),
  `${JSON.stringify(jsonSchema(), null, 2)}\n`,
);
writeFileSync(
  new URL('../../../cli/search/generated/messageShapes.ts', import.meta.url),
  messageShapesSource,
);
writeFileSync(new URL('../../../scenarios/run/claims/types/table.ts', import.meta.url), claimTypesSource);
