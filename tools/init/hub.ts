/** What `roost init --hub` checks, adds to the swarm file, and prints. */

import { randomBytes } from 'node:crypto';
import { HUB_URL } from '../../firmware/config/choices.ts';
import { onFile } from '../../firmware/index.ts';
import { usageError } from '../cli/errors.ts';
import { withInvokedCommand } from '../cli/say.ts';
import { secureUrl } from './add-broker.ts';
import { boardIds, hasBoardFiles, hasWiredPads, type NewSwarm } from './new-swarm.ts';
import { ownProgramOf, roverNote } from './own-program.ts';
import { turtlebotHubSteps } from './turtlebot4.ts';

const TOPIC_BYTES = 12;

type HubOptions = Pick<NewSwarm, 'hub' | 'robots' | 'pads' | 'guard'>;

/** The URL of the hub's broker. `given` is the option --broker. Throws ExitError. */
export function hubUrl(options: HubOptions, given: string | undefined): string {
  const { hub = '' } = options;
  const ids = boardIds(options);
  if (!ids.includes(hub))
    throw usageError(
      `--hub must name a robot or a pad with a controller, but got '${hub}'; use, for example, --hub ${ids.at(-1)}`,
    );
  if (given === undefined) return HUB_URL;
  if (given.startsWith('mqtts://')) return secureUrl(given);
  throw usageError("the hub's broker uses TLS; remove --broker, or use --broker mqtts://HOST:8883");
}

/** The further pads that the hub can run, because they are unwired and the hub is a pad too. */
export function hubPads(options: HubOptions & Pick<NewSwarm, 'board'>): string[] {
  const pads = boardIds(options).slice(options.robots);
  if (hasWiredPads(options) || !pads.includes(options.hub ?? '')) return [];
  return pads.filter((id) => id !== options.hub);
}

export function defaultLogin(board: NewSwarm['board']): string {
  return `${board === 'turtlebot4' ? 'ubuntu' : 'pi'}@%id.local`;
}

/** Anyone who knows the topic can read the alarms. */
export function newTopic(): string {
  return `roost-${randomBytes(TOPIC_BYTES).toString('hex')}`;
}

export function notifyUrlText(topic: string): string {
  return `https://ntfy.sh/${topic}?tpl=yes&t={{.title}}&m={{.message}}&p={{.priority}}\n`;
}

export function hubSteps(
  swarmFile: string,
  { board, isCommonJs, ssh, ownSsh }: Pick<NewSwarm, 'board' | 'isCommonJs' | 'ssh' | 'ownSsh'>,
  topic: string | null,
): string {
  const own = ownProgramOf({ board, isCommonJs });
  const login = ownSsh?.get('r1') ?? ssh ?? defaultLogin(board);
  const subscribe = topic === null ? '' : `subscribe to ${topic} in the ntfy app, and `;
  return withInvokedCommand(
    [
      'Back up this directory, because it holds the keys and passwords.',
      ...(own?.isSimulated
        ? [`The robots are simulated until you add your code to ${own.hardware}.`]
        : []),
      ...(own && !own.isSimulated ? [roverNote(own)] : []),
      ...(hasBoardFiles(board) ? ["Describe each member's wiring in the boards directory."] : []),
      ...(board === 'turtlebot4' ? turtlebotHubSteps(swarmFile, login) : []),
      `To get alarms on your phone, ${subscribe}remove the # before notify in ${swarmFile}.`,
      'Next, install Roost, the broker and the monitor on the boards:',
      `  roost flash --all${ownSsh === undefined ? ` --ssh ${login}` : ''}${onFile(swarmFile)}`,
      '',
    ].join('\n'),
  );
}
