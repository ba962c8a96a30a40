/**
 * `roost bench --ssh` runs the bench on the member's board, for the operator at this computer. The
 * two ends exchange JSON lines. A broken network closes no stream, so the board also expects
 * heartbeats.
 */

import { createInterface } from 'node:readline';
import { PassThrough, type Readable, type Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod';
import { boardOf, type SwarmConfig, shownPath } from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import type { Pose } from '../../hardware/ros2/board.ts';
import { errorMessage } from '../../src/common/format.ts';
import { parseJson } from '../../src/common/json.ts';
import { plainLines } from '../../src/common/plain-text.ts';
import { EXIT, type ExitCode, ExitError } from '../cli/errors.ts';
import { FACT_OPTIONS } from '../cli/questions.ts';
import { say } from '../cli/say.ts';
import type { BoardShell } from '../shell/board-shell.ts';
import { openShell } from '../shell/open-shell.ts';
import { Lifetime } from './lifetime.ts';
import type { SavedPose } from './record/save-pose.ts';
import { BENCH_FACTS, type BenchOptions, type Operator } from './request.ts';

const HEARTBEAT_MS = 1000;
/** Longer than a stall of Wi-Fi. */
export const SILENCE_MS = 15_000;

const TEXTS = z.array(z.string()).readonly();
const POSE = z.object({ x: z.number(), y: z.number(), yaw: z.number() });

const MESSAGE = z.discriminatedUnion('bench', [
  // From the board.
  z.object({ bench: z.enum(['output', 'question']), text: z.string() }),
  z.object({ bench: z.literal('wants-input') }),
  z.object({ bench: z.literal('pose'), pad: z.string().nullable(), pose: POSE }),
  z.object({ bench: z.literal('leave'), measuredMs: z.int().nonnegative() }),
  // To the board.
  z.object({ bench: z.enum(['heartbeat', 'input-end', 'yes', 'no']) }),
  z.object({ bench: z.enum(['input', 'not-saved']), text: z.string() }),
  z.object({ bench: z.literal('saved'), robots: TEXTS, warnings: TEXTS }),
]);

export type RelayMessage = z.infer<typeof MESSAGE>;

export function relayLine(message: RelayMessage): string {
  // readline also ends a line at these two characters.
  const json = JSON.stringify(message)
    .replaceAll('\u2028', '\\u2028')
    .replaceAll('\u2029', '\\u2029');
  return `${json}\n`;
}

/** Null for any other line, such as one that the board wrote to stderr. */
export function parseRelayLine(line: string): RelayMessage | null {
  return MESSAGE.safeParse(parseJson(line)).data ?? null;
}

/** The board's end. */
export class RelayedOperator implements Operator {
  isPresent: boolean;
  /** Resolves when the operator has pressed Ctrl-C, or the connection is lost. */
  readonly gone: Promise<void>;
  private readonly stdout: Writable;
  private readonly commands = new PassThrough();
  private onAnswer: (answer: RelayMessage) => void = () => {};

  constructor(isPresent: boolean, { stdin, stdout }: { stdin: Readable; stdout: Writable }) {
    this.isPresent = isPresent;
    this.stdout = stdout;
    const lines = createInterface({ input: stdin, terminal: false });
    const silence = setTimeout(() => lines.close(), SILENCE_MS);
    lines.on('error', () => lines.close());
    lines.on('line', (line) => {
      silence.refresh();
      this.receive(parseRelayLine(line));
    });
    this.gone = new Promise((resolve) =>
      lines.once('close', () => {
        clearTimeout(silence);
        this.isPresent = false;
        resolve();
      }),
    );
  }

  input(): Readable {
    this.send({ bench: 'wants-input' });
    return this.commands;
  }

  write(text: string): void {
    this.send({ bench: 'output', text });
  }

  async confirm(text: string): Promise<boolean> {
    return (await this.ask({ bench: 'question', text }))?.bench === 'yes';
  }

  async savePose(pad: string | null, pose: Pose): Promise<SavedPose> {
    const answer = await this.ask({ bench: 'pose', pad, pose });
    if (answer?.bench === 'saved') return answer;
    const problem = answer?.bench === 'not-saved' ? answer.text : 'the pose is not saved';
    throw new ExitError(problem, EXIT.config);
  }

  async offerLeaveMs(measuredMs: number): Promise<void> {
    this.send({ bench: 'leave', measuredMs });
  }

  private ask(request: RelayMessage): Promise<RelayMessage | null> {
    const { promise, resolve } = Promise.withResolvers<RelayMessage>();
    this.onAnswer = resolve;
    this.send(request);
    return Promise.race([promise, this.gone.then(() => null)]);
  }

  private receive(message: RelayMessage | null): void {
    const { commands } = this;
    if (message === null || message.bench === 'heartbeat') return;
    if (message.bench === 'input-end') commands.end();
    else if (message.bench !== 'input') this.onAnswer(message);
    else if (commands.writable) commands.write(`${message.text}\n`);
  }

  private send(message: RelayMessage): void {
    this.stdout.write(relayLine(message));
  }
}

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

/** The operator's end. */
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
