/** While `roost up` runs a trial, its file describes two swarms, so a command must name one of them. */

import { json } from 'node:stream/consumers';
import type { Command } from 'commander';
import { OPERATOR_VERBS } from '../src/roles/member/orders.ts';
import { EXIT, ExitError, usageError } from '../tools/cli/errors.ts';

/** These send no command to a swarm. Every other command with the swarm options is guarded. */
const UNGUARDED = [
  'board',
  'check',
  'doctor',
  'ether',
  'pad',
  'plan',
  'robot',
  'sim',
  'test',
  'up',
];
/** The others would also use the real swarm's files, boards or notifications. */
const FOR_TRIAL: readonly string[] = [...OPERATOR_VERBS, 'acknowledge', 'shutdown', 'top'];
const TIMEOUT_MS = 10_000;

export function addTrialOptions(command: Command): void {
  const name = command.name();
  if (UNGUARDED.includes(name) || !command.options.some(({ long }) => long === '--set')) return;
  if (FOR_TRIAL.includes(name)) command.option('--trial', 'use the private trial of roost up');
  command.option('--no-trial', 'use the real swarm while such a trial is running');
  command.hook('preAction', chooseSwarm);
}

async function chooseSwarm(command: Command): Promise<void> {
  const { config, set = [], trial } = command.opts();
  const isStated = command.getOptionValueSource('trial') === 'cli';
  if (isStated && !trial) return;
  const { connectToTrial, forgetRealSwarm } = await import('../tools/up/running-trial.ts');
  const socket = await connectToTrial(config);
  if (socket === null && !isStated) return;
  if (socket === null)
    throw new ExitError(
      `no trial of ${config} is running, so nothing was sent; start one with roost up`,
      EXIT.unreachable,
    );
  if (!isStated) {
    socket.destroy();
    const forTrial = FOR_TRIAL.includes(command.name()) ? '--trial for the trial, or ' : '';
    throw usageError(
      `roost up is running a private trial of ${config}, so nothing was sent; add ${forTrial}--no-trial for the real robots`,
    );
  }
  const why = `the trial of ${config} does not answer; resume or stop roost up`;
  socket.setTimeout(TIMEOUT_MS, () => socket.destroy(new ExitError(why, EXIT.timeout)));
  command.setOptionValue('set', [...set, ...((await json(socket)) as string[])]);
  forgetRealSwarm();
}
