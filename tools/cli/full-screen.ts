/**
 * A full-screen terminal on the alternate screen, which restores the previous contents on every
 * exit. Only changed lines are written, for the sake of slow connections.
 */

import { emitKeypressEvents } from 'node:readline';
import type { ReadStream, WriteStream } from 'node:tty';
import { styleText } from 'node:util';

/** A key press, as node:readline reports it. */
export interface Key {
  readonly name?: string | undefined;
  readonly ctrl?: boolean | undefined;
  readonly meta?: boolean | undefined;
}

interface FullScreenOptions {
  readonly stdin: ReadStream;
  readonly stdout: WriteStream;
  onKey(text: string | undefined, key: Key): void;
  /** The terminal was resized, and everything must be redrawn. */
  onResize(): void;
  /** The input has ended. */
  onEnd(): void;
  /** Returns the text to leave on the normal screen. */
  exitText(): string;
}

interface Cursor {
  /** Line and column start at 1. */
  readonly line: number;
  readonly column: number;
}

const ENTER = '\x1b[?1049h\x1b[H\x1b[2J';
const LEAVE = '\x1b[?1049l';
const HIDE_CURSOR = '\x1b[?25l';
const SHOW_CURSOR = '\x1b[?25h';

export class FullScreen {
  private readonly options: FullScreenOptions;
  private drawn: readonly string[] = [];
  private cursor = '';
  private isOpen = true;
  private readonly onKey = (text: string | undefined, key: Key): void =>
    this.options.onKey(text, key);
  private readonly onResize = (): void => this.redrawAll();
  private readonly onExit = (): void => this.close();

  constructor(options: FullScreenOptions) {
    const { stdin, stdout } = options;
    this.options = options;
    process.on('exit', this.onExit);
    stdout.write(ENTER);
    emitKeypressEvents(stdin);
    stdin.setRawMode(true);
    stdin.on('keypress', this.onKey);
    stdin.on('end', options.onEnd);
    stdin.resume();
    stdout.on('resize', this.onResize);
  }

  get width(): number {
    return this.options.stdout.columns || 80;
  }

  get height(): number {
    return this.options.stdout.rows || 24;
  }

  /** No line may be wider than the terminal. A null cursor is hidden. */
  draw(lines: readonly string[], cursor: Cursor | null): void {
    if (!this.isOpen) return;
    const changed = lines.flatMap((line, index) =>
      line === this.drawn[index] ? [] : [`\x1b[${index + 1};1H${line}\x1b[K`],
    );
    const left = lines.length < this.drawn.length ? `\x1b[${lines.length + 1};1H\x1b[J` : '';
    const at = cursor ? `\x1b[${cursor.line};${cursor.column}H${SHOW_CURSOR}` : HIDE_CURSOR;
    if (changed.length === 0 && left === '' && at === this.cursor) return;
    this.drawn = [...lines];
    this.cursor = at;
    this.options.stdout.write(`${changed.join('')}${left}${at}`);
  }

  close(): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    const { stdin, stdout, onEnd, exitText } = this.options;
    process.removeListener('exit', this.onExit);
    stdin.removeListener('keypress', this.onKey);
    stdin.removeListener('end', onEnd);
    stdout.removeListener('resize', this.onResize);
    try {
      stdin.setRawMode(false);
    } catch {
      // The terminal has already closed.
    }
    stdin.pause();
    stdout.write(`${SHOW_CURSOR}${LEAVE}${exitText()}`);
  }

  private redrawAll(): void {
    if (!this.isOpen) return;
    this.drawn = [];
    this.options.stdout.write('\x1b[2J');
    this.options.onResize();
  }
}

/** Whether stdin and stdout are an interactive terminal that supports drawing. */
export function isTerminal(): boolean {
  const { stdin, stdout, env } = process;
  return stdin.isTTY === true && stdout.isTTY === true && env.TERM !== 'dumb';
}

/** Colours text if the terminal supports it and NO_COLOR is not set. */
export function painter<Tone extends string>(
  stream: WriteStream,
  colours: Readonly<Record<Tone, Parameters<typeof styleText>[0] | null>>,
): (tone: Tone, text: string) => string {
  return (tone, text) => {
    const colour = colours[tone];
    return colour === null || text === '' ? text : styleText(colour, text, { stream });
  };
}
