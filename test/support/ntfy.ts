/** A real ntfy on loopback. It is conda-forge's build, or the program in the variable NTFY. */

import { execFileSync, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { freePort } from './free-port.ts';
import { accepts } from './mosquitto.ts';
import type { NtfyMessage, NtfySettings } from './ntfy-double.ts';
import { until } from './until.ts';

/** Debian 13 has 2.11, which cannot replace a scheduled message. */
const VERSION = '2.21.0';

export interface Ntfy {
  readonly url: string;
  /** What a phone has shown, and with `sched` also what it will show. */
  messages(topic: string, query?: '&sched=1'): Promise<NtfyMessage[]>;
}

/** Stops when the test ends. */
export async function startNtfy(settings: NtfySettings = {}): Promise<Ntfy> {
  const { dailyLimit = 250, hasCache = true, maxDelayS = 3 * 86_400 } = settings;
  const port = await freePort();
  const options = [
    ...['--config=/dev/null', `--listen-http=127.0.0.1:${port}`],
    ...[`--visitor-message-daily-limit=${dailyLimit}`, `--message-delay-limit=${maxDelayS}s`],
    // The test's own polling must not use up the requests.
    ...['--visitor-request-limit-burst=100000', ...(hasCache ? [] : ['--cache-duration=0'])],
  ];
  // The program dies with the test's process, however that ends.
  const command = ['--pdeathsig', 'KILL', ntfyProgram(), 'serve', ...options];
  const child = spawn('setpriv', command, { stdio: 'ignore' });
  onTestFinished(() => void child.kill('SIGKILL'));
  await until('ntfy listens', () => accepts(port));
  const url = `http://127.0.0.1:${port}`;
  return {
    url,
    async messages(topic, query) {
      return messagesIn(await (await fetch(`${url}/${topic}/json?poll=1${query ?? ''}`)).text());
    },
  };
}

/** Parses the answer to a poll. */
export function messagesIn(lines: string): NtfyMessage[] {
  const all: NtfyMessage[] = JSON.parse(`[${lines.trim().replaceAll('\n', ',')}]`);
  return all.filter(({ event }) => event === 'message');
}

export function ntfyProgram(): string {
  if (process.env.NTFY) return process.env.NTFY;
  const cache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
  const prefix = join(cache, 'roost-checks', `ntfy-${VERSION}`);
  const path = join(prefix, 'bin/ntfy');
  if (existsSync(path)) return path;
  try {
    execFileSync('micromamba', ['create', '-qyp', prefix, '-c', 'conda-forge', `ntfy==${VERSION}`]);
  } catch (cause) {
    const fix = 'install micromamba, or set NTFY to the path of ntfy 2.17 or later';
    throw new Error(`cannot install ntfy ${VERSION}; ${fix}`, { cause });
  }
  return path;
}
