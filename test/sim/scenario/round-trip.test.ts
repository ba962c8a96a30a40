/** Writing and reading a scenario file preserves any scenario. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseScenario } from '../../../sim/file/read.ts';
import { scenarioText } from '../../../sim/scenario/write.ts';
import { sampled } from '../../support/campaign.ts';
import { scenarios } from './arbitrary.ts';

sampled(test).each([25, 700])(
  'every scenario is read back as it was written (%i runs)',
  async (numRuns) => {
    const seen = new Set<string>();
    await fc.assert(
      fc.property(scenarios, (scenario) => {
        for (const { do: verb } of scenario.script) seen.add(verb);
        expect(parseScenario(scenarioText(scenario), 'written.yaml')).toEqual(scenario);
      }),
      { numRuns },
    );
    // The scripts contained every kind of event.
    if (numRuns === 700) expect(seen.size).toBe(66);
  },
);
