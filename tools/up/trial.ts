/**
 * The members of a swarm with a hub run on boards, so `roost up` runs a separate swarm instead. Its
 * name, key, broker and state differ, so no board hears it, and members.lock does not apply to it.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type BoardConfig,
  configError,
  type SwarmConfig,
  shownPath,
  writeNewKey,
} from '../../firmware/config/index.ts';
import { onFile, quoted } from '../../firmware/index.ts';
import { type OwnBroker, startBroker } from './broker.ts';
import { announceTrial, forgetRealSwarm } from './running-trial.ts';

interface Trial {
  /** Overrides, as `--set` takes them. */
  readonly set: readonly string[];
  readonly broker: OwnBroker;
}

/** Throws ConfigError if the trial would control hardware. Its files last until the process exits. */
export async function prepareTrial(file: string, zones: readonly SwarmConfig[]): Promise<Trial> {
  const [real] =
    zones.flatMap(({ boards }) => [...boards]).find(([, board]) => !suitsTrial(board)) ?? [];
  if (real !== undefined)
    throw configError(
      shownPath(zones[0]!.file),
      `a swarm with a hub runs on its boards, and a trial on this computer cannot use the hardware of ${real}`,
      `start the swarm with roost flash --all${onFile(file)}, or simulate it with roost sim -c ${quoted(file)}`,
    );
  const folder = mkdtempSync(join(tmpdir(), 'roost-trial-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const key = join(folder, 'swarm.key');
  writeNewKey(key);
  forgetRealSwarm();
  const broker = await startBroker('127.0.0.1', 0);
  const settings = {
    swarm: zones[0]!.swarm === 'trial' ? 'trial-2' : 'trial',
    key: { file: key },
    state: join(folder, 'state'),
    radio: { mqtt: broker.url },
    telemetry: { mqtt: broker.url, homeAssistant: false },
    broker: {},
  };
  const set = Object.entries(settings).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  if (await announceTrial(file, set)) return { set, broker };
  await broker.close();
  throw configError(shownPath(zones[0]!.file), 'a trial is already running', 'stop it first');
}

/** A smart plug or a ROS robot would obey the trial over the network, while the real swarm uses it. */
function suitsTrial(board: BoardConfig): boolean {
  return ['virtual', 'program'].includes(board.kind);
}
