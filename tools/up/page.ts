/** The monitor page that `roost up` and `roost demo` serve with `--http`. */

import { randomBytes } from 'node:crypto';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { IN_MEMORY } from '../../monitor/history/open.ts';
import { openMonitor } from '../../monitor/host/open-monitor.ts';
import { Tokens } from '../../monitor/web/tokens.ts';
import { openPageFiles } from '../monitor/page-files.ts';

interface LocalPage {
  /** The URL to open, including the token. */
  readonly address: string;
  close(): Promise<void>;
}

const KEEP_MS = 86_400_000;
/** The history is kept in memory, so that a `roost monitor` can use the history file. */
const MAX_BYTES = 64 * 1024 * 1024;
const TOKEN_BYTES = 24;

/**
 * Starts a monitor in this process. The token that allows commands appears only in the returned
 * URL, and commands are logged under the name `operator`. Throws if the port is taken.
 */
export async function openPage(
  zones: readonly SwarmConfig[],
  port: number,
  operator: string,
): Promise<LocalPage> {
  const token = randomBytes(TOKEN_BYTES).toString('base64url');
  const opened = await openMonitor({
    zones,
    host: '127.0.0.1',
    port,
    names: [],
    history: IN_MEMORY,
    keepMs: KEEP_MS,
    maxBytes: MAX_BYTES,
    tokens: new Tokens([{ name: operator, token }]),
    tokenHelp: `Open the whole link that roost ${operator} shows in its terminal. It changes with every start.`,
    metrics: true,
    files: await openPageFiles(),
    // The swarm's screen owns the terminal, and the page shows problems anyway.
    log: { info() {}, warn() {} },
  });
  return { address: `${opened.url}#token=${token}`, close: () => opened.close() };
}
