/** `roost check --settings`: the swarm file with its implied settings and defaults written out. */

import { DEFAULT_STATE } from '../../firmware/config/choices.ts';
import {
  applySettings,
  completeHubPads,
  isMapping,
  loadZones,
  readZones,
  type SwarmConfig,
  withoutSecrets,
  writtenGuard,
} from '../../firmware/config/index.ts';
import type { SignedName } from '../../firmware/telemetry/index.ts';
import { flowText } from '../swarm-file/yaml-text.ts';

type Settings = Record<string, unknown>;

/** One YAML document for each zone. Throws ConfigError. */
export function settingsText(path: string, set: readonly string[]): string {
  const zones = loadZones(path, { set });
  const written = readZones(path, { set });
  const documents = written.zones.map(({ value }, index) => {
    applySettings(value, written.set);
    completeHubPads(value);
    return yamlOf(withDefaults(value, zones[index]!));
  });
  return documents.join('---\n');
}

function withDefaults(zone: Settings, config: SwarmConfig): Settings {
  const { requestBelow, chargeTo, criticalBelow, offDock = 'cable' } = config.charging;
  const { telemetry, charging, timing } = zone;
  const homeAssistant = config.telemetry?.homeAssistant;
  return {
    ...zone,
    pads: (zone.pads as Settings[]).map((pad) => ({ ...pad, ...writtenGuard(pad) })),
    charging: {
      requestBelow,
      chargeTo,
      criticalBelow,
      offDock,
      ...(charging as Settings | undefined),
    },
    timing: isMapping(timing) ? { profile: config.timingProfile, ...timing } : config.timingProfile,
    ...(homeAssistant && { telemetry: { ...(telemetry as Settings), homeAssistant } }),
    signedCommands: signedNames(config),
    queue: config.queue,
    state: zone.state ?? DEFAULT_STATE,
  };
}

/** A repair must be signed, whatever the file states. */
export function signedNames({ signedCommands = [] }: SwarmConfig): SignedName[] {
  return [...new Set<SignedName>(['repair', ...signedCommands])];
}

/** Each setting, member and link gets one line, as in the file of `roost init`. */
function yamlOf(settings: Settings): string {
  const lines = Object.entries(settings).map(([key, shown]) => {
    const value = concealed(shown, key);
    const isList = Array.isArray(value) && value.some(isMapping);
    if (!isList) return `${key}: ${flowText(value)}\n`;
    return `${key}:\n${value.map((entry) => `  - ${flowText(entry)}\n`).join('')}`;
  });
  return lines.join('');
}

/** Owners paste this text into reports, so it omits passwords and the targets of notifications. */
function concealed(value: unknown, key: string): unknown {
  if (Array.isArray(value)) return value.map((entry) => concealed(entry, key));
  if (isMapping(value)) {
    const pairs = Object.entries(value).map(([name, part]) => [name, concealed(part, name)]);
    return Object.fromEntries(pairs);
  }
  if (typeof value !== 'string') return value;
  return key === 'command' ? '...' : withoutSecrets(value);
}
