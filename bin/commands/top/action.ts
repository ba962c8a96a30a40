/** `roost top`: shows the swarm on a terminal, directly from the broker and without a hub. */

import { loadZones } from '../../../firmware/config/index.ts';
import { telemetryUrls } from '../../../firmware/telemetry/index.ts';
import { type SwarmWatch, watchSwarm } from '../../../monitor/host/watch-swarm.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { isTerminal } from '../../terminal/full-screen.ts';
import { TopScreen } from './screen.ts';

interface TopCommand {
  readonly config: string;
  readonly set: readonly string[];
  readonly json?: boolean | undefined;
}

const REDRAW_MS = 250;

export async function run(command: TopCommand): Promise<void> {
  const zones = loadZones(command.config, { set: command.set });
  // Missing telemetry is reported before a missing terminal.
  telemetryUrls(zones);
  if (!command.json && !isTerminal())
    throw new ExitError(
      'roost top draws on a terminal, and this is none; for programs: roost top --json',
      EXIT.usage,
    );
  const watch = watchSwarm(zones, 'top');
  if (command.json) await once(watch);
  else await live(watch);
}

async function once({ link, ready, view }: SwarmWatch): Promise<void> {
  try {
    await ready();
    process.stdout.write(`${JSON.stringify(view())}\n`);
  } finally {
    await link.close();
  }
}

async function live({ link, view }: SwarmWatch): Promise<void> {
  const ended = Promise.withResolvers<void>();
  const screen = new TopScreen({
    stdin: process.stdin,
    stdout: process.stdout,
    view,
    onEnd: ended.resolve,
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => ended.resolve());
  const redraw = setInterval(() => screen.draw(), REDRAW_MS);
  await ended.promise;
  clearInterval(redraw);
  screen.close();
  await link.close();
}
