/**
 * Prints a program's output, for `roost logs --output` and `roost flash --logs`. The member sends
 * it through the broker. If it cannot, the board's journal is read over SSH.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { boardOf, type SwarmConfig } from '../../firmware/config/index.ts';
import { OutputClient } from '../../firmware/telemetry/index.ts';
import type { OutputLine } from '../../src/runtime/software.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';
import type { BoardShell } from '../shell/board-shell.ts';
import { FlashError } from '../shell/flash-error.ts';
import { readJournal } from '../shell/journal.ts';
import { openLocalShell, openShell } from '../shell/open-shell.ts';
import { type AddressOptions, knownAddress } from '../shell/ssh/known-address.ts';
import { localTime, onInterruption } from './lines.ts';

interface OutputOptions extends AddressOptions {
  /** On this computer's wall clock. */
  readonly fromMs: number;
  readonly timeoutMs: number;
  /** This machine is the board. */
  readonly here?: boolean | undefined;
  readonly follow?: boolean | undefined;
  readonly json?: boolean | undefined;
}

const FOLLOW_MS = 200;

export class OutputPrinter implements AsyncDisposable {
  private readonly zones: readonly SwarmConfig[];
  private readonly id: string;
  private readonly options: OutputOptions;
  private readonly client: OutputClient;
  private cursor = '';
  private hasPrinted = false;

  constructor(zones: readonly SwarmConfig[], id: string, options: OutputOptions) {
    this.zones = zones;
    this.id = id;
    this.options = options;
    this.client = new OutputClient(zones, options.timeoutMs);
  }

  /** Prints the new program's output during an update, in which the member may be away. */
  async during(update: Promise<void>): Promise<void> {
    let isOver = false;
    const fromStart = (lines: readonly OutputLine[]): readonly OutputLine[] => {
      const start = this.hasPrinted ? 0 : lines.findIndex(({ kind }) => kind === 'start');
      return start < 0 ? [] : lines.slice(start);
    };
    const printing = (async () => {
      for (await sleep(FOLLOW_MS); !isOver; await sleep(FOLLOW_MS)) await this.poll(fromStart);
    })();
    await update.finally(() => {
      isOver = true;
    });
    await printing;
  }

  /** With `follow`, runs until the process is stopped. Rejects with an ExitError. */
  async run(): Promise<void> {
    const { follow, json, fromMs } = this.options;
    const stop = new AbortController();
    onInterruption(() => {
      stop.abort();
      void this.client.close();
    });
    const { signal } = stop;
    let problem = await this.poll();
    if (signal.aborted) return;
    if (problem !== null) return this.fromJournal(problem, signal);
    if (!this.hasPrinted && !follow && !json)
      say(`the program of ${this.id} has printed nothing since ${localTime(fromMs)}`);
    while (follow) {
      await sleep(FOLLOW_MS);
      const wasFailing: boolean = problem !== null;
      problem = await this.poll();
      if (signal.aborted) return;
      if (problem !== null && !wasFailing) say(`retrying: ${problem}`);
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.client.close();
  }

  /** Resolves to the reason for a failure, or to null. */
  private async poll(select = (lines: readonly OutputLine[]) => lines): Promise<string | null> {
    const output = await this.client.read(this.id, this.cursor);
    if (typeof output === 'string') return output;
    this.cursor = output.cursor;
    for (const line of select(output.lines.filter(({ atMs }) => atMs >= this.options.fromMs)))
      this.print(line);
    return null;
  }

  private async fromJournal(problem: string, signal: AbortSignal): Promise<void> {
    const { zones, id, options } = this;
    const isKnown = zones.some((zone) => zone.boards.has(id) && knownAddress(zone, id) !== null);
    if (!isKnown && options.ssh === undefined && !options.here)
      throw new ExitError(
        `${problem}. To read the log of its board, add --ssh user@host`,
        EXIT.unreachable,
      );
    say(`${problem}. Reading the log of its board instead`);
    const host = zones.reduce((one, zone) => boardOf(zone, one), id);
    let shell: BoardShell | undefined;
    try {
      shell = await (options.here ? openLocalShell(signal) : openShell(options, host, signal));
      await readJournal(shell, options, (line) => this.print(line));
    } catch (error) {
      if (signal.aborted) return;
      throw error instanceof FlashError ? new ExitError(error.message, EXIT.unreachable) : error;
    } finally {
      await shell?.close();
    }
  }

  private print({ atMs, kind, text }: OutputLine): void {
    const document = { schemaVersion: 1, member: this.id, atMs, kind, text };
    const line = `${localTime(atMs)} ${kind === 'print' || kind === 'error' ? '|' : '*'} ${text}`;
    process.stdout.write(`${this.options.json ? JSON.stringify(document) : line}\n`);
    this.hasPrinted = true;
  }
}
