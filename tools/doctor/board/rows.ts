/** Runs all checks of the local board. Checks that the machine has no data for are omitted. */

import { execFileSync } from 'node:child_process';
import { IDENTICAL_ID, type SwarmConfig } from '../../../firmware/config/index.ts';
import { attempt } from '../../../firmware/index.ts';
import { radioDevice } from '../../../firmware/radio/index.ts';
import { systemNeedsOf } from '../../shell/system-needs.ts';
import type { Row } from '../row.ts';
import { diskRow, rootRow } from './disk.ts';
import { evidenceRow, readEvidence } from './evidence.ts';
import type { QueryProgram } from './files.ts';
import { installedMember, releaseRow, runningRow } from './installed.ts';
import { consoleRow, memoryRow, modelRow, timeRow, watchdogRow } from './kernel.ts';
import { gpioRow, i2cRow, sensorRow } from './pins.ts';
import { powerRow, temperatureRow } from './power.ts';
import { wifiRows } from './wifi.ts';

interface BoardCheckContext {
  /** `/`, or another folder in tests. */
  readonly root: string;
  readonly ask: QueryProgram;
  readonly nowMs: number;
  /** The absolute path of the state folder, or of its nearest existing ancestor. */
  readonly state: string;
  readonly needs: HardwareNeeds;
}

export function boardRows({ root, ask, nowMs, state, needs }: BoardCheckContext): Row[] {
  const evidence = readEvidence(state);
  const model = modelRow(root);
  // An administrator's laptop needs no watchdog.
  const isBoard = model !== null || installedMember(root) !== null;
  const rows = [
    model,
    releaseRow(root),
    runningRow(root),
    evidenceRow(evidence, state),
    powerRow(root, ask, evidence),
    temperatureRow(root),
    memoryRow(root),
    isBoard ? watchdogRow(root, ask) : null,
    ...wifiRows(root, ask),
    timeRow(nowMs, ask),
    diskRow(root, state),
    rootRow(root, state),
    gpioRow(root, needs.gpio),
    i2cRow(root),
    ...needs.sensors.map((chip) => sensorRow(root, chip)),
    ...needs.ports.map((port) => consoleRow(root, port)),
  ];
  return rows.filter((row) => row !== null);
}

const PROGRAM_TIMEOUT_MS = 2000;

export const queryProgram: QueryProgram = (program, args) => {
  const options = { encoding: 'utf8', timeout: PROGRAM_TIMEOUT_MS } as const;
  return attempt(() =>
    execFileSync(program, args, { ...options, stdio: ['ignore', 'pipe', 'ignore'] }),
  );
};

interface HardwareNeeds {
  readonly gpio: boolean;
  /** The names of hwmon chips. */
  readonly sensors: readonly string[];
  /** The serial ports of the radio and the Arduino. */
  readonly ports: readonly string[];
}

/** Lists the hardware that a member needs on its own machine. */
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
