/** Reads a swarm file and its floor.yaml for a simulation. It needs no key, and touches no state. */

import { existsSync } from 'node:fs';
import { dirname, extname, join, resolve } from 'node:path';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { pathArgument } from '../../firmware/index.ts';
import { readDescription } from '../../sim/floor/index.ts';
import { scenarioWith } from '../../sim/scenario/index.ts';
import type { Setup } from '../../sim/testing/index.ts';
import { allRobots } from '../../src/protocol/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { exampleFile } from '../init/own-program.ts';
import { swarmZones } from '../sim/swarm-file.ts';

export interface SetupOptions {
  /** The swarm file. The default is `swarm.yaml`. */
  readonly config: string;
  /** Overrides settings, as `--set` does. */
  readonly set?: readonly string[] | undefined;
  /** A script, or a command and its arguments, for every robot. The default is each robot's own. */
  readonly program?: string | readonly string[] | undefined;
  /** The description of the room. The default is `floor.yaml` beside the swarm file, if there is one. */
  readonly floor?: string | undefined;
}

/** Throws a ConfigError or an ExitError. Of several zones, it takes the first. */
export function loadSetup({ config: path, set = [], program, floor }: SetupOptions): Setup {
  const { config, scenario } = swarmZones(path, { set }, scenarioWith())[0]!;
  const ids = allRobots(scenario.roster!).map(({ id }) => id);
  const pads = config.roster.pads
    .filter(({ corridor }) => !corridor)
    .map(({ id }) => {
      const [, place, lane] = config.places.find(([pad]) => pad === id) ?? [];
      return { id, place, lane, isWired: (config.boards.get(id)?.kind ?? 'virtual') !== 'virtual' };
    });
  const beside = join(dirname(path), 'floor.yaml');
  const described = floor ?? (existsSync(beside) ? beside : null);
  return {
    scenario,
    robots: ids.map((id) => robotOf(config, id, program)),
    pads,
    description: described === null ? {} : readDescription(described, ids, pads),
    pythonFolder: exampleFile('floor'),
  };
}

function robotOf(
  config: SwarmConfig,
  id: string,
  given: SetupOptions['program'],
): Setup['robots'][number] {
  const own = config.boards.get(id)!;
  const programs = allRobots(config.roster).map((robot) => config.boards.get(robot.id)!);
  const board = [own, ...programs].find(({ kind }) => kind === 'program');
  const leaveMs =
    [own, board].map((one) => one && 'leaveMs' in one && one.leaveMs).find(Boolean) || null;
  const hiddenVariables = 'env' in config.key ? [config.key.env] : [];
  if (given !== undefined) {
    const command = {
      kind: 'program',
      program: commandOf(given),
      folder: process.cwd(),
      hiddenVariables,
    } as const;
    return { id, leaveMs, command };
  }
  if (board?.kind === 'program')
    return { id, leaveMs, command: { ...board, folder: resolve(board.folder), hiddenVariables } };
  throw new ExitError(
    `no robot in ${pathArgument(config.file)} has a program that Roost starts; name one with --program, or test the swarm without it: roost sim -c ${pathArgument(config.file)}`,
    EXIT.config,
  );
}

function commandOf(program: string | readonly string[]): readonly string[] {
  if (typeof program !== 'string') return program;
  if (!existsSync(program))
    throw new ExitError(
      `${pathArgument(program)} does not exist; specify the script that starts your program`,
      EXIT.usage,
    );
  if (/^\.[cm]?[jt]s$/.test(extname(program))) return ['node', program];
  return extname(program) === '.py' ? ['python3', program] : [resolve(program)];
}
