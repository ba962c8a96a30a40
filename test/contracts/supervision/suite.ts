/**
 * The supervision contract: the real robot role on top of a real adapter, with a robot that gets stuck, misreports
 * and docks on its own. Durations are those of real robots, in virtual time.
 */

import { describe, test } from 'vitest';
import { sampled } from '../../support/campaign.ts';
import { DEADLINES } from './rules/deadlines.ts';
import { DESIRED_STATE } from './rules/desired-state.ts';
import { JOBS } from './rules/jobs.ts';
import { PAUSES } from './rules/pauses.ts';
import { PEOPLE } from './rules/people.ts';
import { PRESENCE } from './rules/presence.ts';
import { READINGS } from './rules/readings.ts';
import { REPORTS } from './rules/reports.ts';
import type { Scenario } from './scenario.ts';
import { type BodyKind, CANNOT_EXPRESS } from './situations.ts';
import { Swarm } from './swarm.ts';
import type { OpenWorld } from './world.ts';

const RULES: Readonly<Record<string, readonly Scenario[]>> = {
  'a command is a desired state': DESIRED_STATE,
  'every move has a deadline': DEADLINES,
  'physical presence counts': PRESENCE,
  'no decision rests on one reading': READINGS,
  'valid fields of a report count': REPORTS,
  'a pause is not a finished charge': PAUSES,
  'robots charge between jobs': JOBS,
  'a person can take over': PEOPLE,
};

const LOG_LINES = 30;

/** The unit tier runs every scenario with the virtual body, and one for each rule with the others. */
export function supervisionContract(
  kind: BodyKind,
  openWorld: OpenWorld,
  select = (all: readonly Scenario[]) => all,
): void {
  const canExpress = ({ needs = [] }: Scenario): boolean =>
    needs.every((situation) => !(situation in CANNOT_EXPRESS[kind]));
  for (const [rule, all] of Object.entries(RULES)) {
    const scenarios = select(all.filter(canExpress));
    if (scenarios.length === 0) continue;
    describe(`supervision of the ${kind} body: ${rule}`, () => {
      const cases = scenarios.map((scenario) => [scenario.title, scenario] as const);
      sampled(test, kind === 'virtual' ? cases.length : 1).for(cases)('%s', ([, scenario]) =>
        play(scenario, openWorld),
      );
    });
  }
}

/** Runs one scenario. A failure includes the last commands, phases and alarms. */
export async function play(scenario: Omit<Scenario, 'title'>, openWorld: OpenWorld): Promise<void> {
  const swarm = new Swarm(scenario);
  try {
    await swarm.start(openWorld);
    await scenario.run(swarm);
  } catch (error) {
    if (error instanceof Error) error.message += `\n${swarm.log.slice(-LOG_LINES).join('\n')}`;
    throw error;
  } finally {
    await swarm.close();
  }
}
