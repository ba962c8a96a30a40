/** `roost schema`: prints the JSON Schema of a swarm, scenario or board file, for editors. */

import { boardSchemaJson } from '../../../firmware/config/board-schema.ts';
import { schemaJson } from '../../../firmware/config/file-schema.ts';
import { scenarioSchemaJson } from '../../../sim/file/schema.ts';

const SCHEMAS = {
  swarm: schemaJson,
  scenario: scenarioSchemaJson,
  'board-robot': () => boardSchemaJson('robot'),
  'board-pad': () => boardSchemaJson('pad'),
};

export function run(file: keyof typeof SCHEMAS): void {
  process.stdout.write(SCHEMAS[file]());
}
