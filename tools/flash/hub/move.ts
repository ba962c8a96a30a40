/** Works out how a swarm file must change so that its swarm moves to the hub, without writing it. */

import { accessSync, constants, readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import {
  configError,
  type SwarmConfig,
  withHubDefaults,
  withoutSecrets,
} from '../../../firmware/config/index.ts';
import type { ConfigError } from '../../../firmware/index.ts';
import { unlessInvalid } from '../../../firmware/index.ts';
import {
  changedSettings,
  type HubTarget,
  mainBroker,
  type Settings,
  usesHub,
} from '../../broker/hub-settings.ts';
import { Editor } from '../../swarm-file/editor.ts';
import { allZones, type SwarmFile, textOf, writtenSettings } from '../../swarm-file/swarm-file.ts';
import { flowText } from '../../swarm-file/yaml-text.ts';

export interface Move {
  /** The new text of the swarm file. */
  readonly text: string;
  /** The changed lines, for the owner. */
  readonly lines: readonly string[];
  /** All zones after the change. */
  readonly zones: readonly SwarmConfig[];
}

interface MoveRequest extends HubTarget {
  readonly resolvedUrl: string;
  readonly file: SwarmFile;
  readonly zones: readonly SwarmConfig[];
}

/** Throws a ConfigError that lists the lines, if the owner must write them. */
export function planMove(request: MoveRequest): Move {
  const { zones, udp } = request;
  for (const zone of zones) if (!usesHub(zone)) requireSeparatePlugs(request.file.config, zone);
  if (udp === null || zones.length > 1) return moveWith({ ...request, udp: null });
  // UDP does not suit every ID, and members with different timings must never run together.
  const move = unlessInvalid(() => moveWith(request));
  if (move && isDeepStrictEqual(move.zones[0]!.timing, zones[0]!.timing)) return move;
  return moveWith({ ...request, udp: null });
}

/** A plug would stay connected to the previous broker, where its controller no longer is. */
function requireSeparatePlugs(path: string, config: SwarmConfig): void {
  const [pad] = [...config.boards].find(([, one]) => one.kind === 'plug' && !one.broker) ?? [];
  if (pad === undefined || config.bridge) return;
  throw configError(
    path,
    `the smart plug of ${pad} would stop working, because Roost cannot move it to the hub's broker`,
    `add bridge: "${mainBroker(config)?.shown}" to the swarm file, with USER:PASSWORD@ if that broker requires it`,
  );
}

function moveWith(request: MoveRequest): Move {
  const { file } = request;
  const written = writtenSettings(file);
  const changes = changedSettings(withHubDefaults(written, file.set), request.zones[0]!, request);
  const entries = Object.entries(changes);
  const lines = entries.map(([key, value]) => withoutSecrets(`${key}: ${flowText(value)}`));
  const refuse = (why: string): ConfigError =>
    configError(
      file.config,
      `cannot add the hub's settings, because ${why}`,
      `set them yourself:\n  ${lines.filter((line) => !line.startsWith('update')).join('\n  ')}`,
    );
  const overrides = Object.values(written.zones ?? {}).flatMap((zone) => Object.keys(zone ?? {}));
  if (overrides.some((key) => ['radio', 'telemetry', 'broker', 'signedCommands'].includes(key)))
    throw refuse('its zones have separate broker settings');
  const text = editedText(file, changes);
  if (text === null) throw refuse('the file is read-only, or its YAML cannot be edited safely');
  const zones = allZones({ ...file, text });
  if (!zones.every((zone) => usesHub(zone) && zone.telemetry!.urls[0] === request.resolvedUrl))
    throw refuse('--set overrides them');
  return { text, lines, zones };
}

function editedText(file: SwarmFile, changes: Settings): string | null {
  try {
    accessSync(file.config, constants.W_OK);
  } catch {
    return null;
  }
  const editor = new Editor(file.config, textOf(file).replaceAll('\r\n', '\n'));
  if (!Object.entries(changes).every(([key, value]) => editor.set([key], value))) return null;
  const { text } = editor;
  return readFileSync(file.config).includes('\r\n') ? text.replaceAll('\n', '\r\n') : text;
}
