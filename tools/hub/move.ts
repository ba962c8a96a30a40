/** Works out how a swarm file must change so that its swarm moves to the hub, without writing it. */

import { accessSync, constants, readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import {
  configError,
  loadZones,
  parseSource,
  readSettings,
  readSource,
  type SwarmConfig,
  withoutSecrets,
} from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import {
  changedSettings,
  type HubTarget,
  mainBroker,
  type Settings,
  usesHub,
} from '../broker/hub-settings.ts';
import { flowText, withSetting } from '../members/append-entry.ts';

export interface Move {
  /** The new text of the swarm file. */
  readonly text: string;
  /** The same changes as values of --set, for use until the text is written. */
  readonly set: readonly string[];
  /** The changed lines, for the owner. */
  readonly lines: readonly string[];
  /** All zones after the change. */
  readonly zones: readonly SwarmConfig[];
}

interface MoveRequest extends HubTarget {
  /** The swarm file as the owner named it. */
  readonly path: string;
  /** The owner's values of --set, without a zone. */
  readonly set: readonly string[];
  readonly zones: readonly SwarmConfig[];
}

/** Throws a ConfigError that lists the lines, if the owner must write them. */
export function planMove(request: MoveRequest): Move {
  const { zones, udp } = request;
  for (const zone of zones) if (!usesHub(zone)) requireSeparatePlugs(request.path, zone);
  if (udp === null || zones.length > 1) return moveWith({ ...request, udp: null });
  // UDP does not suit every ID, and members with different timings must never run together.
  try {
    const move = moveWith(request);
    if (isDeepStrictEqual(move.zones[0]!.timing, zones[0]!.timing)) return move;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
  }
  return moveWith({ ...request, udp: null });
}

/** A plug would stay connected to the previous broker, where its controller no longer is. */
function requireSeparatePlugs(path: string, config: SwarmConfig): void {
  const [pad] = [...config.boards].find(([, one]) => one.kind === 'plug' && !one.broker) ?? [];
  if (pad === undefined) return;
  throw configError(
    path,
    `the smart plug of ${pad} would stop working, because Roost cannot move it to the hub's broker`,
    `add broker: "${mainBroker(config)?.shown}" to the board of ${pad}, with USER:PASSWORD@ if that broker requires it`,
  );
}

function moveWith(request: MoveRequest): Move {
  const { path, url } = request;
  const { value: written } = readSource(path);
  const changes = changedSettings(written, request.zones[0]!, request);
  const entries = Object.entries(changes);
  const lines = entries.map(([key, value]) => withoutSecrets(`${key}: ${flowText(value)}`));
  const refuse = (why: string): ConfigError =>
    configError(
      path,
      `cannot add the hub's settings, because ${why}`,
      `set them yourself:\n  ${lines.filter((line) => !line.startsWith('update')).join('\n  ')}`,
    );
  const overrides = Object.values(written.zones ?? {}).flatMap((zone) => Object.keys(zone ?? {}));
  if (overrides.some((key) => ['radio', 'telemetry', 'broker', 'signedCommands'].includes(key)))
    throw refuse('its zones have separate broker settings');
  const text = editedText(path, written, changes);
  if (text === null) throw refuse('the file is read-only, or its YAML cannot be edited safely');
  const set = entries.map(([key, value]) => `${key}=${JSON.stringify(value)}`);
  const zones = loadZones(path, { set: [...set, ...request.set] });
  if (!zones.every((zone) => usesHub(zone) && zone.telemetry!.urls[0] === url))
    throw refuse('--set overrides them');
  return { text, set, lines, zones };
}

function editedText(path: string, written: Settings, changes: Settings): string | null {
  try {
    accessSync(path, constants.W_OK);
    let text = readSettings(path).replaceAll('\r\n', '\n');
    for (const [key, value] of Object.entries(changes)) text = withSetting(text, key, value);
    if (!isDeepStrictEqual(parseSource(text, path).value, { ...written, ...changes })) return null;
    return readFileSync(path).includes('\r\n') ? text.replaceAll('\n', '\r\n') : text;
  } catch {
    // An alias, for example, may have lost its anchor.
    return null;
  }
}
