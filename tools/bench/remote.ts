/** `roost bench --ssh`: runs the bench on the member's board, for the operator at this computer. */

import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { boardOf, type SwarmConfig, shownPath } from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import { errorMessage } from '../../src/common/format.ts';
import { plainLines } from '../../src/common/plain-text.ts';
import { EXIT, type ExitCode, ExitError } from '../cli/errors.ts';
import { FACT_OPTIONS } from '../cli/questions.ts';
import { say } from '../cli/say.ts';
import type { BoardShell } from '../shell/board-shell.ts';
import { openShell } from '../shell/open-shell.ts';
import { Lifetime } from './lifetime.ts';
import { HEARTBEAT_MS, parseRelayLine, type RelayMessage, relayLine, SILENCE_MS } from './relay.ts';
import { BENCH_FACTS, type BenchOptions, type Operator } from './request.ts';

const NEEDS_FLASH = 90;
/** A release that lacks this option would drive without a turn, and without asking. */
const RUN_BENCH = `roost="$ROOST_ROOT/opt/roost/current/release/bin/roost"
"$roost" bench --help 2>/dev/null </dev/null | grep -q -e --without-turn || exit ${NEEDS_FLASH}
cd / && ROOST_COMMAND=roost exec "$roost" bench -c "$ROOST_ROOT/etc/roost/swarm.yaml" "$@" 2>&1`;

/** Resolves with the exit code of the bench on the board. */
export async function benchRemotely(
  options: BenchOptions,
  config: SwarmConfig,
  operator: Operator,
): Promise<ExitCode> {
  const { id, ssh } = options;
  const address = { ...options, ssh: ssh === true ? undefined : ssh };
  const shell = await openShell(address, boardOf(config, id));
  const remote = new RemoteBench(operator);
  const lifetime = new Lifetime(options);
  lifetime.onEnd(() => shell.close());
  const running = remote.run(shell, boardArguments(options, operator));
  lifetime.onEnd(() => {
    if (remote.stop()) say(`stopping the bench on ${shell.shown}`);
    return running.catch(() => {});
  });
  const code = await lifetime.run(async () => exitCodeOf(await running, shell.shown, config, id));
  const { measuredLeaveMs } = remote;
  if (measuredLeaveMs !== null) await lifetime.run(() => operator.offerLeaveMs(measuredLeaveMs));
  return code;
}

function boardArguments(options: BenchOptions, { isPresent }: Operator): string[] {
  const { id, args, set, record } = options;
  return [
    `--relay=${isPresent ? 'terminal' : 'script'}`,
    ...(record === undefined ? [] : [record === true ? '--record' : `--record=${record}`]),
    ...(['check', 'json', 'yes'] as const).flatMap((name) => (options[name] ? `--${name}` : [])),
    ...BENCH_FACTS.flatMap((fact) => (options[fact] ? `${FACT_OPTIONS[fact]}=${id}` : [])),
    ...set.map((setting) => `--set=${setting}`),
    '--',
    id,
    ...args,
  ];
}

/** A null code means that the connection broke. */
async function exitCodeOf(
  code: number | null,
  address: string,
  { file }: SwarmConfig,
  id: string,
): Promise<ExitCode> {
  if (code === NEEDS_FLASH)
    throw new ExitError(
      `${address} has no Roost, or a version that is too old for bench --ssh; first run: ${commandFor('flash', id, '', { config: shownPath(file) })}`,
      EXIT.config,
    );
  if (code !== null) return code as ExitCode;
  // Ctrl-C also ends ssh, whose exit may be noticed before the signal.
  await sleep(100);
  throw new ExitError(
    `lost the connection to ${address}; the bench there stops within ${SILENCE_MS / 1000} s, and restarts the service of ${id}`,
    EXIT.unreachable,
  );
}

class RemoteBench {
  measuredLeaveMs: number | null = null;
  private readonly operator: Operator;
  private readonly toBoard = new PassThrough();

  constructor(operator: Operator) {
    this.operator = operator;
  }

  /** Resolves with the exit code, or with null if the connection broke. */
  async run(shell: BoardShell, args: readonly string[]): Promise<number | null> {
    const heartbeat = setInterval(() => this.send({ bench: 'heartbeat' }), HEARTBEAT_MS);
    const onLine = (line: string): void => void this.receive(line);
    const { code, isCut, stderr } = await shell
      .run(RUN_BENCH, { args, asRoot: true, input: this.toBoard, onLine })
      .finally(() => clearInterval(heartbeat));
    process.stderr.write(plainLines(stderr));
    return isCut ? null : code;
  }

  /** The end of its input interrupts the bench. Returns whether it was still running. */
  stop(): boolean {
    const { writable } = this.toBoard;
    if (writable) this.toBoard.end();
    return writable;
  }

  private async receive(line: string): Promise<void> {
    const { operator } = this;
    const message = parseRelayLine(line);
    switch (message?.bench) {
      case 'output':
        return operator.write(message.text);
      case 'question':
        return this.send({ bench: (await operator.confirm(message.text)) ? 'yes' : 'no' });
      case 'wants-input':
        return this.forwardInput();
      case 'pose':
        return await operator.savePose(message.pad, message.pose).then(
          (saved) => this.send({ bench: 'saved', ...saved }),
          (error) => this.send({ bench: 'not-saved', text: errorMessage(error) }),
        );
      case 'leave':
        this.measuredLeaveMs = message.measuredMs;
        return;
      default:
        process.stderr.write(`${plainLines(line)}\n`);
    }
  }

  private forwardInput(): void {
    createInterface({ input: this.operator.input(), terminal: false })
      .on('line', (text) => this.send({ bench: 'input', text }))
      .on('close', () => this.send({ bench: 'input-end' }));
  }

  private send(message: RelayMessage): void {
    if (this.toBoard.writable) this.toBoard.write(relayLine(message));
  }
}
