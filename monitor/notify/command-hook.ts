/**
 * Runs a command for each notification. The notification goes to stdin and into environment
 * variables, and never into the command line, so no alarm text can be executed.
 */

import { spawn } from 'node:child_process';
import { oneLine } from './notification.ts';
import type { Failure, Target } from './outbox.ts';

interface CommandOptions {
  readonly label: string;
  readonly folder: string;
  readonly env: NodeJS.ProcessEnv;
  readonly timeoutMs?: number;
}

const TIMEOUT_MS = 30_000;
const MAX_STDERR_CHARACTERS = 4096;
/** Output can arrive after the exit. A background process may keep the pipe open for good. */
const DRAIN_MS = 200;
/** The shell's exit codes for a command that it cannot execute or find. */
const CANNOT_RUN = [126, 127];
/** After a syntax error, bash prints the command, which may contain a secret. */
const QUOTED_COMMAND = /: -c: line \d+: `/;

/** `command` is run by /bin/sh. Exit code 0 means that the notification was delivered. */
export function commandTarget(command: string, options: CommandOptions): Target {
  const { label, folder, env, timeoutMs = TIMEOUT_MS } = options;
  return {
    label,
    send(notification, signal) {
      const outcome = Promise.withResolvers<Failure | null>();
      const child = spawn('/bin/sh', ['-c', command], {
        cwd: folder,
        stdio: ['pipe', 'ignore', 'pipe'],
        // Its own process group, so that a timeout also ends the command's children.
        detached: true,
        env: {
          ...env,
          ROOST_NOTIFY_EVENT: notification.event,
          ROOST_NOTIFY_SEVERITY: notification.severity ?? '',
          ROOST_NOTIFY_CODE: notification.alarms[0]?.code ?? '',
          ROOST_NOTIFY_TITLE: notification.title,
          ROOST_NOTIFY_MESSAGE: notification.message,
          ROOST_NOTIFY_URL: notification.url ?? '',
        },
      });
      const finish = (failure: Failure | null): void => {
        clearTimeout(timer);
        signal?.removeEventListener('abort', kill);
        outcome.resolve(failure);
      };
      const kill = (): void => {
        killGroup(child.pid);
        finish({ kind: 'unavailable', reason: `it did not exit within ${timeoutMs / 1000} s` });
      };
      let timer = setTimeout(kill, timeoutMs);
      signal?.addEventListener('abort', kill);
      child.on('error', ({ code }: NodeJS.ErrnoException) =>
        finish({ kind: 'unavailable', reason: `it cannot be started (${code})` }),
      );
      let stderr = '';
      // The pipes are missing if the process could not be started.
      child.stderr?.setEncoding('utf8').on('data', (text: string) => {
        if (stderr.length < MAX_STDERR_CHARACTERS) stderr += text;
      });
      child.on('exit', (code, killedBy) => {
        clearTimeout(timer);
        if (code === 0) finish(null);
        else timer = setTimeout(() => finish(failureOf(code, killedBy, stderr)), DRAIN_MS);
      });
      // A command need not read its input.
      child.stdin?.on('error', () => {}).end(`${JSON.stringify(notification)}\n`);
      return outcome.promise;
    },
  };
}

function failureOf(code: number | null, killedBy: string | null, stderr: string): Failure {
  const lines = stderr.trim().split('\n');
  const lastLine = lines.findLast((line) => !QUOTED_COMMAND.test(line)) ?? '';
  // Programs such as curl and wget may print the URL that they were given.
  const output = oneLine(lastLine.replace(/(\w+:\/\/)\S+/g, '$1...'));
  const ending = code === null ? `killed by ${killedBy}` : `exit code ${code}`;
  return {
    kind: code !== null && CANNOT_RUN.includes(code) ? 'misconfigured' : 'unavailable',
    reason: output === '' ? ending : `${ending}: ${output}`,
  };
}

function killGroup(pid: number | undefined): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch {
    // The group has just exited.
  }
}
