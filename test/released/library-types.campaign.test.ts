/** TypeScript that compiled against the package of the latest release compiles against this version. */

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../support/scratch.ts';
import { LATEST_RELEASE } from './releases.ts';

const ROOT = join(import.meta.dirname, '../..');
const folder = scratchFolder();

/** Documents may gain fields and words, and inputs may gain optional fields. */
const ASSIGNMENTS = `
import type * as Now from 'roost';
import type * as Then from './released.d.ts';

type Kinds<T> = T extends string ? string : T extends object ? { readonly [K in keyof T]-?: Kinds<T[K]> } : T;

export const view = (now: Kinds<Now.SwarmView>): Kinds<Then.SwarmView> => now;
export const state = (now: Kinds<Now.MemberState>): Kinds<Then.MemberState> => now;
export const event = (now: Kinds<Now.MemberEvent>): Kinds<Then.MemberEvent> => now;
export const reply = (now: Kinds<Now.CommandReply>): Kinds<Then.CommandReply> => now;
// A counter goes with its cause. The list of public names has each of them.
type Summary = Omit<Then.SimulationSummary, 'exceptions' | 'situations'>;
export const summary = (now: Kinds<Now.SimulationSummary>): Kinds<Summary> => now;
export const verb = (then: Then.CommandVerb): Now.CommandVerb => then;
export const end = (then: Then.JoinEnd): Now.JoinEnd => then;
export const robotOptions = (then: Then.JoinRobotOptions): Now.JoinRobotOptions => then;
export const padOptions = (then: Then.JoinOptions): Now.JoinOptions => then;
export const turn = (now: Now.Turn): Then.Turn => now;
export const power = (now: Now.Power): Then.Power => now;
export const robot = (now: Now.SwarmRobot): Omit<Then.SwarmRobot, 'ended'> => now;
export const pad = (now: Now.SwarmPad): Omit<Then.SwarmPad, 'ended'> => now;
`;

test('the types of the latest release are compatible with the current ones', () => {
  writeFileSync(join(folder, 'released.d.ts'), LATEST_RELEASE.unpacked('index.d.ts.br'));
  writeFileSync(join(folder, 'assignments.mts'), ASSIGNMENTS);
  const config = {
    extends: join(ROOT, 'tsconfig.json'),
    compilerOptions: { typeRoots: [join(ROOT, 'node_modules/@types')] },
    // The transports declare their own settings.
    include: [
      'assignments.mts',
      join(ROOT, 'hardware/**/*.d.ts'),
      join(ROOT, 'firmware/radio/transports.ts'),
    ],
  };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
  const tsc = [join(ROOT, 'node_modules/typescript/bin/tsc'), '-p', folder];
  const { status, stdout } = spawnSync(process.execPath, tsc, { encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
});
