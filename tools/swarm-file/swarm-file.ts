/** The swarm file as flashing sees it, and its boards. Reading throws a ConfigError if it is invalid. */

import {
  applySettings,
  boardOf,
  type LoadOptions,
  loadSwarm,
  loadZones,
  parseSource,
  readSettings,
  type SwarmConfig,
  withoutZone,
} from '../../firmware/config/index.ts';
import { hasController, listedPads, listedRobots } from '../../src/protocol/index.ts';

/** With a planned `text` or `plannedLock`, it describes the swarm as it will be. */
export interface SwarmFile extends Pick<LoadOptions, 'text' | 'plannedLock'> {
  /** The path as the owner typed it. */
  readonly config: string;
  /** The values of --set. */
  readonly set: readonly string[];
}

/** Keeps the text, so that an edit during a run cannot give the boards different files. */
export function readSwarmFile({ config, set }: SwarmFile): SwarmFile {
  return { config, set, text: textOf({ config, set }) };
}

export function textOf({ config, text }: SwarmFile): string {
  return text ?? readSettings(config);
}

/** Unvalidated, and without --set. */
export function writtenSettings(file: SwarmFile): Record<string, unknown> {
  return parseSource(textOf(file), file.config).value;
}

/** The unvalidated setting `hub`, after --set. It decides which zones must be loaded. */
export function namedHub(file: SwarmFile): unknown {
  const settings = writtenSettings(file);
  // Other settings may refer to a zone, and can be applied only within it.
  applySettings(
    settings,
    file.set.filter((one) => /^\s*hub\s*=/.test(one)),
  );
  return settings.hub;
}

export function selectedZone(
  { config, set, text, plannedLock }: SwarmFile,
  choice: Pick<LoadOptions, 'member' | 'zone' | 'env'> = {},
): SwarmConfig {
  return loadSwarm(config, { set, text, plannedLock, ...choice });
}

/** All zones, or the one that --set names. */
export function selectedZones({
  config,
  set,
  text,
  plannedLock,
}: SwarmFile): readonly SwarmConfig[] {
  return loadZones(config, { set, text, plannedLock });
}

export function allZones(file: SwarmFile): readonly SwarmConfig[] {
  return selectedZones({ ...file, set: withoutZone(file.set) });
}

/**
 * Robots in swarm file order, then pads with a board. Visitors are skipped, since they may be
 * in another zone.
 */
export function flashingOrder(
  config: Pick<SwarmConfig, 'roster' | 'hostedPads'>,
  without: readonly string[],
): string[] {
  const { roster } = config;
  const withBoard = [
    ...listedRobots(roster).filter(({ visitor }) => !visitor),
    ...listedPads(roster).filter(hasController),
  ];
  return withBoard
    .map(({ id }) => id)
    .filter((id) => boardOf(config, id) === id && !without.includes(id));
}

/** Like `flashingOrder`. With a hub, identical robots are left to be flashed one by one. */
export function namedBoards(config: SwarmConfig, without: readonly string[]): string[] {
  const { roster, anonymous, hub } = config;
  const slots = anonymous && hub !== undefined ? roster.robots.map(({ id }) => id) : [];
  return flashingOrder(config, [...without, ...slots]);
}
