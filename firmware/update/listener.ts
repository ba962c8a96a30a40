/**
 * Listens for updates on a member's telemetry connection. The receiver is loaded lazily, because
 * most member processes never get an update.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { BoardConfig } from '../settings/swarm-config.ts';
import type { Publish, TelemetryExtension } from '../telemetry/extension.ts';
import type { TopicOwner } from '../telemetry/topics.ts';
import type { BoardSettings, UpdateBoard } from './board-info.ts';
import { commandChecksum, installedProgramId } from './board-program.ts';
import type { SettingsUpdate } from './live-settings.ts';
import type { UpdateReceiver, UpdateReceiverOptions } from './receiver.ts';
import { archOf } from './release.ts';
import { MEMBER_SUBSCRIBES, updateTopic } from './topics.ts';

interface UpdateListenerOptions
  extends TopicOwner,
    Pick<UpdateReceiverOptions, 'version' | 'publicKey' | 'log' | 'wallMs'> {
  /** The folder for durable state. */
  readonly state: string;
  /** The member's board in the swarm file. */
  readonly board: BoardConfig | undefined;
  readonly settings?: {
    readonly configuration: string | null;
    describe(): BoardSettings | undefined;
    accept(update: SettingsUpdate): Promise<string | null>;
    onChange(listener: () => void): void;
  };
  readonly env?: NodeJS.ProcessEnv;
}

export function updateListener(options: UpdateListenerOptions): TelemetryExtension {
  const { log } = options;
  const path = join(options.state, 'update');
  const topics = new Map(MEMBER_SUBSCRIBES.map((topic) => [updateTopic(options, topic), topic]));
  let publish: Publish = () => false;
  let updates: Promise<UpdateReceiver> | null = null;

  const load = (): Promise<UpdateReceiver> => {
    updates ??= open(options, path, (topic, payload, retain) =>
      publish(updateTopic(options, topic), payload, retain),
    );
    return updates;
  };
  const logError = (error: Error) => log.warn(`update: ${error.message}`);
  const describe = (): boolean => publish(updateTopic(options, 'board'), boardText(options));
  options.settings?.onChange(describe);

  return {
    topics: [...topics.keys()],
    onUp(now) {
      publish = now;
      describe();
      // A stored order means that a restart interrupted an update.
      if (updates === null && !existsSync(join(path, 'order'))) return;
      load().then((loaded) => loaded.onUp(), logError);
    },
    onMessage(topic, payload, retained) {
      const name = topics.get(topic);
      if (name === undefined) return;
      // A retained message would be delivered again at every reconnect.
      if (retained) return log.warn(`update: ignoring a retained ${name} message`);
      if (updates === null && name !== 'order') return;
      load().then((loaded) => loaded.onMessage(name, payload), logError);
    },
    close() {
      updates?.then((loaded) => loaded.close()).catch(() => {});
    },
  };
}

function boardText(options: UpdateListenerOptions): string {
  const { version, publicKey, board, settings, log, env = process.env } = options;
  let program: string | null = null;
  try {
    program = installedProgramId(join(env.ROOST_ROOT || '/', 'opt/roost/current/etc'));
  } catch (error) {
    log.warn(`update: cannot read the deployed program: ${(error as Error).message}`);
  }
  return JSON.stringify({
    v: 1,
    arch: archOf(),
    version,
    release: env.ROOST_RELEASE || null,
    publicKey,
    program,
    command: board === undefined ? null : commandChecksum(board),
    configuration: settings?.configuration ?? (env.ROOST_CONFIGURATION || null),
    settings: settings?.describe(),
  } satisfies UpdateBoard);
}

async function open(
  options: UpdateListenerOptions,
  path: string,
  publish: (topic: 'want' | 'progress', payload: string, retain: boolean) => boolean,
): Promise<UpdateReceiver> {
  const [{ UpdateReceiver: Loaded }, { UpdateFolder }, { BoardInstallation }] = await Promise.all([
    import('./receiver.ts'),
    import('./update-folder.ts'),
    import('./installation.ts'),
  ]);
  const board = new BoardInstallation(options.env);
  const updates = new Loaded({ ...options, folder: new UpdateFolder(path), board, publish });
  await updates.start();
  return updates;
}
