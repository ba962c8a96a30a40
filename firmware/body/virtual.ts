/** The body `board: virtual`: a simulated robot or pad. */

import { memberId } from '../../src/protocol/index.ts';
import type { VirtualBodyOptions } from '../../src/roles/index.ts';
import type { BoardRole } from '../settings/default-boards.ts';
import { MAX_BODY_SPEED, robotCharging } from '../settings/defaults.ts';
import { described, optional, type SchemaKit } from '../settings/schema-kit.ts';
import type { VirtualBoardConfig } from '../settings/swarm-config.ts';
import { type BodyContext, portsOf } from './context.ts';
import type { BodyKind } from './kind.ts';

interface VirtualEntry {
  readonly virtual: { readonly speed?: number; readonly battery?: number };
}

function schema({ z }: SchemaKit, role: BoardRole) {
  const speed = optional(
    z.number().positive().max(MAX_BODY_SPEED),
    'How many times faster than real time the simulation runs. Defaults to 1.',
    600,
  );
  const battery = described(
    z.number().min(0).max(100),
    'The initial battery level, in percent.',
    40,
  ).optional();
  return {
    virtual: optional(
      z.strictObject(role === 'robot' ? { speed, battery } : { speed }),
      'Simulated hardware.',
      { speed: 600 },
    ),
  };
}

export const virtualBody: BodyKind<VirtualBoardConfig, VirtualEntry> = {
  name: 'virtual',
  kinds: ['virtual'],
  options: [],
  shorthand: {},
  isBuiltIn: true,
  schema,
  resolve: ({ virtual: { speed = 1, battery = null } }) => {
    return { kind: 'virtual', speed, batteryPercent: battery };
  },
  describe: () => 'simulated',
  label: () => 'simulated',
  async openRobot(board, context, onReport) {
    const { openVirtualBody } = await import('../../hardware/virtual.ts');
    const { clock, makeTimer } = portsOf(context, onReport);
    return openVirtualBody(modelOptions(board, context), clock, makeTimer, onReport);
  },
  openPad: async () => (await import('../../hardware/virtual.ts')).openVirtualPad(),
};

/** Robots without a configured charge start at different levels, as real ones would. */
function modelOptions(
  { speed, batteryPercent }: VirtualBoardConfig,
  { config, self, keptCharge }: BodyContext,
): VirtualBodyOptions {
  const { requestBelow, chargeTo } = robotCharging(config, memberId(config.roster, self));
  const corridors = config.roster.pads.some(({ corridor }) => corridor);
  const spread = requestBelow + 5 + ((self * 37) % Math.max(1, chargeTo - requestBelow - 5));
  return {
    speed,
    batteryPercent: keptCharge?.batteryPercent ?? batteryPercent ?? spread,
    startsDocked: keptCharge !== undefined,
    requestBelow,
    chargeTo,
    corridors,
  };
}
