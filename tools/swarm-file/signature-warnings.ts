/** Warnings about the setting `signedCommands`, for `check` and `flash`. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { buttonCommands, mustBeSigned, VDA_COMMANDS } from '../../firmware/telemetry/index.ts';
import type { OrderName } from '../../src/roles/index.ts';

export function signatureWarnings(config: SwarmConfig): string[] {
  const { telemetry } = config;
  // Commands arrive only through the telemetry broker.
  if (telemetry === null) return [];
  const buttons = [...buttonCommands('robots'), ...buttonCommands('pads')];
  return [
    ...unsignedParking(config),
    ...(telemetry.homeAssistant ? lockedOut(config, "Home Assistant's buttons", buttons) : []),
    ...(telemetry.vda5050 ? lockedOut(config, 'VDA 5050 actions', VDA_COMMANDS) : []),
  ];
}

/** An owner who protects these commands does not want any client to take robots out of work. */
function unsignedParking({ signedCommands = [] }: SwarmConfig): string[] {
  const related = signedCommands.find((name) => name === 'hold' || name === 'resume');
  if (related === undefined || signedCommands.includes('park')) return [];
  return [
    `${related} must be signed, but any client that may publish commands can still park the robots; ` +
      `set signedCommands: [${[...signedCommands, 'park'].join(', ')}]`,
  ];
}

function lockedOut(config: SwarmConfig, senders: string, verbs: readonly OrderName[]): string[] {
  const refused = [...new Set(verbs)].filter((verb) => mustBeSigned(config, { verb }));
  if (refused.length === 0) return [];
  const named = refused.filter((verb) => config.signedCommands?.includes(verb));
  return [
    `${senders} cannot sign commands, so members refuse ${refused.join(', ')} from them; ` +
      `to allow that, remove ${named.join(', ')} from signedCommands`,
  ];
}
