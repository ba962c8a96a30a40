/** A minimal line editor for the bench panel, with history on the arrow keys. */

import type { Key } from '../cli/full-screen.ts';

type EditResult =
  | { readonly did: 'edit' }
  | { readonly did: 'line'; readonly line: string }
  /** Ctrl-C, or Ctrl-D in an empty line. */
  | { readonly did: 'end' }
  /** Esc. */
  | { readonly did: 'stop' };

const MAX_HISTORY = 100;
const MAX_CHARACTERS = 200;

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
