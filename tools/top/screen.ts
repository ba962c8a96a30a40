/** The terminal screen of `roost top`: handles keys and draws the latest view. */

import type { ReadStream, WriteStream } from 'node:tty';
import { type Screen, screen } from '../../monitor/top/screen.ts';
import { applyKey, INITIAL_STATE, type TopState } from '../../monitor/top/state.ts';
import type { SwarmView } from '../../monitor/view/view.ts';
import { withAdvice } from '../cli/advice.ts';
import { FullScreen, type Key, painter } from '../cli/full-screen.ts';

interface TopScreenOptions {
  readonly stdin: ReadStream;
  readonly stdout: WriteStream;
  /** Returns the current view. */
  view(): SwarmView;
  onEnd(): void;
  /** Returns the line to show below the title. */
  note?(): string | undefined;
}

export class TopScreen {
  private readonly options: TopScreenOptions;
  private readonly terminal: FullScreen;
  private readonly paint: ReturnType<typeof painter<keyof typeof COLOURS>>;
  private look: TopState = INITIAL_STATE;
  private shown: Screen | null = null;
  private zones: readonly string[] = [];

  constructor(options: TopScreenOptions) {
    const { stdin, stdout, onEnd } = options;
    this.options = options;
    this.paint = painter(stdout, COLOURS);
    this.terminal = new FullScreen({
      stdin,
      stdout,
      onKey: (text, key) => this.press(text, key),
      onResize: () => this.draw(),
      onEnd,
      exitText: () => '',
    });
    this.draw();
  }

  draw(): void {
    const view = this.options.view();
    const { width, height } = this.terminal;
    this.zones = Object.keys(view.zones).sort();
    const note = this.options.note?.() ?? null;
    const alarms = view.alarms.map(withAdvice);
    this.shown = screen({ ...view, alarms }, this.look, { width, height, note }, this.paint);
    this.terminal.draw(this.shown.lines, null);
  }

  close(): void {
    this.terminal.close();
  }

  private press(text: string | undefined, { ctrl, name }: Key): void {
    const { robots, page } = this.shown ?? { robots: 0, page: 1 };
    const look = applyKey(this.look, { name, ctrl, text }, { zones: this.zones, robots, page });
    if (look === null) {
      this.options.onEnd();
      return;
    }
    this.look = look;
    this.draw();
  }
}

const COLOURS = {
  plain: null,
  title: 'bold',
  faint: 'dim',
  good: 'green',
  busy: 'cyan',
  waits: 'yellow',
  bad: 'red',
} as const;
