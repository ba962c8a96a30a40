/**
 * The board's end of `roost bench --ssh`, and the JSON lines that both ends exchange. A broken
 * network closes no stream, so the board also expects heartbeats.
 */

import { createInterface } from 'node:readline';
import { PassThrough, type Readable, type Writable } from 'node:stream';
import * as z from 'zod';
import type { Pose } from '../../hardware/ros2/board.ts';
import { parseJson } from '../../src/common/json.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import type { SavedPose } from './record/save-pose.ts';
import type { Operator } from './request.ts';

export const HEARTBEAT_MS = 1000;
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
