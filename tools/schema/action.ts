/** `roost schema`: prints the JSON Schema of a swarm, scenario or board file, for editors. */

import { boardSchemaJson, schemaJson } from '../../firmware/config/index.ts';
import { scenarioSchemaJson } from '../../sim/file/index.ts';

const SCHEMAS = {
  swarm: schemaJson,
  scenario: scenarioSchemaJson,
  'board-robot': () => boardSchemaJson('robot'),
  'board-pad': () => boardSchemaJson('pad'),
};

export function run({ file }: { readonly file: keyof typeof SCHEMAS }): void {
  process.stdout.write(SCHEMAS[file]());
}
