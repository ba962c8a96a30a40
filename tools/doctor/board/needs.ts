/** Lists the hardware that a member needs on its own machine. */

import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { IDENTICAL_ID } from '../../../firmware/config/index.ts';
import { radioDevice } from '../../../firmware/radio/index.ts';
import { systemNeedsOf } from '../../shell/system-needs.ts';

export interface HardwareNeeds {
  readonly gpio: boolean;
  /** The names of hwmon chips. */
  readonly sensors: readonly string[];
  /** The serial ports of the radio and the Arduino. */
  readonly ports: readonly string[];
}

export function hardwareNeeds(config: SwarmConfig | null, id: string | null): HardwareNeeds {
  if (config === null || id === null) return { gpio: false, sensors: [], ports: [] };
  const { anonymous, boards, links, roster } = config;
  const body = boards.get(anonymous && id === IDENTICAL_ID ? roster.robots[0]!.id : id);
  const sensor = body && systemNeedsOf(body, []).sensor;
  return {
    gpio: boards.get(id)?.kind === 'gpio',
    sensors: sensor ? [sensor] : [],
    ports: [
      ...links.flatMap((link) => radioDevice(link)?.path.replaceAll('%id', id) ?? []),
      ...(body?.kind === 'firmata' ? [body.port] : []),
    ],
  };
}
