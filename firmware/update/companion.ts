/**
 * Listens for updates on a member's telemetry connection. The receiver is loaded lazily, because
 * most member processes never get an update.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Companion } from '../telemetry/telemetry.ts';
import type { TopicOwner } from '../telemetry/topics.ts';
import { archOf } from './arch.ts';
import type { UpdateBoard } from './board-word.ts';
import { HEARD_BY_MEMBER, updateTopic } from './topics.ts';
import type { Updates } from './updates.ts';

export interface UpdateListenerOptions extends TopicOwner {
  /** The running version of Roost. */
  readonly version: string;
  /** The folder for durable state. */
  readonly state: string;
  /** The trusted release key, as written in the swarm file. */
  readonly publicKey: string;
  readonly log: { info(message: string): void; warn(message: string): void };
  readonly wallMs: () => number;
  readonly env?: NodeJS.ProcessEnv;
}

export function updateListener(options: UpdateListenerOptions): Companion {
  const { log } = options;
  const path = join(options.state, 'update');
  const topics = new Map(HEARD_BY_MEMBER.map((topic) => [updateTopic(options, topic), topic]));
  let publish: Parameters<Companion['onUp']>[0] = () => false;
  let updates: Promise<Updates> | null = null;

  const load = (): Promise<Updates> => {
    updates ??= open(options, path, (topic, payload, retain) =>
      publish(updateTopic(options, topic), payload, retain),
    );
    return updates;
  };
  const tell = (error: Error) => log.warn(`update: ${error.message}`);

  return {
    topics: [...topics.keys()],
    onUp(now) {
      publish = now;
      publish(updateTopic(options, 'board'), boardText(options));
      // A stored order means that a restart interrupted an update.
      if (updates === null && !existsSync(join(path, 'order'))) return;
      load().then((loaded) => loaded.onUp(), tell);
    },
    onMessage(topic, payload, retained) {
      const name = topics.get(topic);
      if (name === undefined) return;
      // A retained message would be delivered again at every reconnect.
      if (retained) return log.warn(`update: a retained ${name} is not heeded`);
      if (updates === null && name !== 'order') return;
      load().then((loaded) => loaded.onMessage(name, payload), tell);
    },
    close() {
      updates?.then((loaded) => loaded.close()).catch(() => {});
    },
  };
}

function boardText({ version, publicKey, env = process.env }: UpdateListenerOptions): string {
  return JSON.stringify({
    ...{ v: 1, arch: archOf(), version, release: env.ROOST_RELEASE || null, publicKey },
  } satisfies UpdateBoard);
}

async function open(
  options: UpdateListenerOptions,
  path: string,
  say: (topic: 'want' | 'progress', payload: string, retain: boolean) => boolean,
): Promise<Updates> {
  const [{ Updates: Loaded }, { UpdateFolder }, { BoardSide }] = await Promise.all([
    import('./updates.ts'),
    import('./update-folder.ts'),
    import('./board-side.ts'),
  ]);
  const board = new BoardSide(options.env);
  const updates = new Loaded({ ...options, folder: new UpdateFolder(path), board, say });
  await updates.start();
  return updates;
}
