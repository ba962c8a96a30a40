/** Runs the bench panel on a terminal: handles keys, keeps the log and redraws. */

import type { ReadStream, WriteStream } from 'node:tty';
import { FullScreen, type Key, painter } from '../cli/full-screen.ts';
import type { Row, Tone } from './rows.ts';

const REDRAW_MS = 250;
const MAX_LOG_LINES = 500;
/** Log lines that stay on the normal screen after the panel closes. */
const EXIT_LOG_LINES = 40;
const PROMPT = '> ';

interface TerminalOptions {
  readonly stdin: ReadStream;
  readonly stdout: WriteStream;
  readonly title: string;
  rows(): readonly Row[];
  onLine(line: string): void;
  onStop(): void;
  /** Called on Ctrl-C and at the end of input. */
  onEnd(): void;
}

export class Terminal {
  private readonly options: TerminalOptions;
  private readonly editor = new LineEditor();
  private readonly log: string[] = [];
  private readonly paint: Paint;
  private readonly screen: FullScreen;
  private question: string | null = null;
  private readonly timer: NodeJS.Timeout;

  constructor(options: TerminalOptions) {
    const { stdin, stdout, onEnd } = options;
    this.options = options;
    this.paint = painter(stdout, COLOURS);
    this.screen = new FullScreen({
      stdin,
      stdout,
      onKey: (text, key) => this.press(text, key),
      onResize: () => this.draw(),
      onEnd,
      exitText: () => this.exitText(),
    });
    this.timer = setInterval(() => this.draw(), REDRAW_MS);
    this.draw();
  }

  say(text: string): void {
    this.log.push(text);
    if (this.log.length > MAX_LOG_LINES) this.log.shift();
    this.draw();
  }

  /** Shows a question instead of the prompt. Null restores the prompt. */
  ask(question: string | null): void {
    this.question = question;
    this.draw();
  }

  close(): void {
    clearInterval(this.timer);
    this.screen.close();
  }

  private exitText(): string {
    const said = this.log.slice(-EXIT_LOG_LINES).map((line) => `${line}\n`);
    return `${this.options.title}\n${said.join('')}`;
  }

  private press(text: string | undefined, key: Key): void {
    const typed = this.editor.press(text, key);
    if (typed.did === 'line') {
      this.say(`${this.question ?? PROMPT}${typed.line}`);
      this.options.onLine(typed.line);
    } else if (typed.did === 'end') this.options.onEnd();
    else if (typed.did === 'stop') this.options.onStop();
    this.draw();
  }

  private draw(): void {
    const { title, rows } = this.options;
    const { width, height } = this.screen;
    const view: PanelView = {
      title,
      rows: rows(),
      log: this.log,
      prompt: this.question ?? PROMPT,
      input: this.editor.text,
      width,
      height,
    };
    const lines = panelLines(view, this.paint);
    this.screen.draw(lines, { line: lines.length, column: promptLine(view).length + 1 });
  }
}

const COLOURS = {
  plain: null,
  title: 'bold',
  faint: 'dim',
  good: 'green',
  bad: 'red',
  on: 'yellow',
} as const;

type EditResult =
  | { readonly did: 'edit' }
  | { readonly did: 'line'; readonly line: string }
  /** Ctrl-C, or Ctrl-D in an empty line. */
  | { readonly did: 'end' }
  /** Esc. */
  | { readonly did: 'stop' };

const MAX_HISTORY = 100;
const MAX_CHARACTERS = 200;

/** A minimal line editor for the bench panel, with history on the arrow keys. */
export class LineEditor {
  private line = '';
  private readonly history: string[] = [];
  /** Steps back into the history. 0 is the new line. */
  private back = 0;

  get text(): string {
    return this.line;
  }

  /** `text` is the character that the key prints, if any. */
  press(text: string | undefined, { name, ctrl, meta }: Key): EditResult {
    if (ctrl) return this.control(name);
    switch (name) {
      case 'return':
      case 'enter':
        return { did: 'line', line: this.take() };
      case 'escape':
        this.line = '';
        return { did: 'stop' };
      case 'backspace':
        this.line = this.line.slice(0, -1);
        return EDIT;
      case 'up':
        return this.browseHistory(1);
      case 'down':
        return this.browseHistory(-1);
    }
    if (!meta && text !== undefined && /^[\x20-\x7e]+$/.test(text))
      this.line = `${this.line}${text}`.slice(0, MAX_CHARACTERS);
    return EDIT;
  }

  private control(name: string | undefined): EditResult {
    if (name === 'c' || (name === 'd' && this.line === '')) return { did: 'end' };
    if (name === 'u') this.line = '';
    if (name === 'w') this.line = this.line.replace(/\S+\s*$/, '');
    return EDIT;
  }

  private take(): string {
    const { line } = this;
    this.line = '';
    this.back = 0;
    if (line.trim() !== '' && this.history.at(-1) !== line) this.history.push(line);
    if (this.history.length > MAX_HISTORY) this.history.shift();
    return line;
  }

  private browseHistory(by: 1 | -1): EditResult {
    this.back = Math.min(this.history.length, Math.max(0, this.back + by));
    this.line = this.back === 0 ? '' : this.history[this.history.length - this.back]!;
    return EDIT;
  }
}

const EDIT: EditResult = { did: 'edit' };

export interface PanelView {
  readonly title: string;
  readonly rows: readonly Row[];
  /** Typed lines, answers and notices, newest last. */
  readonly log: readonly string[];
  readonly prompt: string;
  readonly input: string;
  readonly width: number;
  readonly height: number;
}

type Paint = (tone: Tone | 'title' | 'faint', text: string) => string;

const LABEL_CELLS = 13;
/** Keeps room for an answer on a small terminal. */
const MIN_LOG_LINES = 3;
/** Narrower terminals have no room for a two-column indent. */
const INDENTED_FROM = 10;

/**
 * Lays out the bench panel as text: readings, then the command log, then the prompt. On a small
 * terminal the oldest log lines are dropped first, then the last readings.
 * Returns one line per terminal row, none wider than the terminal.
 */
export function panelLines(view: PanelView, paint: Paint): string[] {
  const { rows } = view;
  const width = Math.max(1, view.width);
  const height = Math.max(1, view.height);
  const title = paint('title', cut(view.title, width));
  const room = Math.max(0, height - 3 - MIN_LOG_LINES);
  const readings = rows.slice(0, room).map(({ label, text, tone }) => {
    const name = cut(label.padEnd(LABEL_CELLS), width);
    return `${paint('faint', name)}${paint(tone, cut(text, width - name.length))}`;
  });
  const rule = paint('faint', '-'.repeat(width));
  const logRoom = Math.max(0, height - 3 - readings.length);
  const log = view.log
    .flatMap((line) => wrapped(line, width))
    .slice(logRoom === 0 ? Infinity : -logRoom);
  const blank = Array.from({ length: logRoom - log.length }, () => '');
  return [title, ...readings, rule, ...log, ...blank, promptLine(view)].slice(-height);
}

/** Shows the end of an overlong line, because that is where the cursor is. */
export function promptLine({ prompt, input, width }: PanelView): string {
  const text = `${prompt}${input}`;
  return text.length < width ? text : text.slice(text.length - width + 1);
}

function cut(text: string, width: number): string {
  if (text.length <= width) return text;
  return width < 4 ? text.slice(0, Math.max(0, width)) : `${text.slice(0, width - 3)}...`;
}

/** Wraps at spaces, and indents continuation lines if there is room. */
export function wrapped(text: string, width: number): string[] {
  const indent = width > INDENTED_FROM ? '  ' : '';
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ')) {
    const longer = line === '' ? word : `${line} ${word}`;
    if (longer.length <= width) {
      line = longer;
      continue;
    }
    if (line.trim() !== '') lines.push(line);
    line = lines.length === 0 ? word : `${indent}${word}`;
    while (line.length > width) {
      lines.push(line.slice(0, width));
      line = `${indent}${line.slice(width)}`;
    }
  }
  return [...lines, line];
}
