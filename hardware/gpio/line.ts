/**
 * One GPIO pin, with physical levels: 1 is 3.3 V, whatever the package reports.
 *
 * An output is requested on its first write, not when its mode is set, so that it starts at the
 * intended level. An active-low relay would otherwise close briefly. That first level is the
 * resting level, which is restored at the end; drivers start with everything off.
 *
 * An input is requested on its first read, so that its pull can be chosen until then. The package
 * handles a quick second request badly: the old watcher thread may survive or take the new one's
 * edges.
 */

import type { GpioBinding } from './binding.ts';

export type Pull = 'none' | 'up' | 'down';
export type Value = 0 | 1;

type LineState =
  | { readonly is: 'free' }
  /** Configured as an input, but not read yet. */
  | { readonly is: 'future input'; readonly pull: Pull }
  /** Configured as an output, but not written yet. */
  | { readonly is: 'future output' }
  | { readonly is: 'input'; readonly pull: Pull }
  | { readonly is: 'output'; readonly value: Value; readonly resting: Value };

const FREE: LineState = { is: 'free' };

/** Methods return whether they succeeded. On failure, the package's `error_text` says why. */
export class GpioLine {
  readonly pin: number;
  private readonly binding: GpioBinding;
  private readonly onEdge: () => void;
  private current: LineState = FREE;

  /** `onEdge` signals that an input may have changed. It can be late or missing. */
  constructor(pin: number, binding: GpioBinding, onEdge: () => void) {
    this.pin = pin;
    this.binding = binding;
    this.onEdge = onEdge;
  }

  get state(): LineState {
    return this.current;
  }

  /** Takes effect immediately for a pin that is in use, otherwise at `listen`. */
  input(pull: Pull): boolean {
    const { state } = this;
    if (state.is === 'output' || (state.is === 'input' && state.pull !== pull))
      return this.watch(pull);
    if (state.is !== 'input') this.current = { is: 'future input', pull };
    return true;
  }

  /** Starts reporting edges, and makes the level readable. */
  listen(): boolean {
    const { state } = this;
    if (state.is === 'free') return this.watch('none');
    return state.is === 'future input' ? this.watch(state.pull) : true;
  }

  /** Takes effect with the first write. */
  output(): void {
    if (this.current.is === 'output') return;
    this.free();
    this.current = { is: 'future output' };
  }

  write(value: Value): boolean {
    const { state } = this;
    if (state.is === 'output') {
      if (!this.binding.set_gpio(this.pin, value)) return false;
      this.current = { ...state, value };
      return true;
    }
    this.free();
    if (!this.binding.init_gpio(this.pin, this.binding.GPIO_MODE_OUTPUT, value)) return false;
    this.current = { is: 'output', value, resting: value };
    return true;
  }

  /** The level at the pin, or null when it could not be read. */
  read(): Value | null {
    const { state } = this;
    if (state.is === 'output') return state.value;
    if (state.is !== 'input') return 0;
    const seen = this.binding.get_gpio_num(this.pin);
    if (seen === undefined) return null;
    const active = seen === 0 ? 0 : 1;
    return state.pull === 'up' ? ((1 - active) as Value) : active;
  }

  /** Returns an output to its resting level. */
  rest(): void {
    if (this.current.is === 'output') this.write(this.current.resting);
  }

  /** Releases the pin. Raspberry Pi OS kernels keep an output at its last level. */
  free(): void {
    if (this.current.is === 'input' || this.current.is === 'output')
      this.binding.deinit_gpio(this.pin);
    this.current = FREE;
  }

  private watch(pull: Pull): boolean {
    this.free();
    const { binding, pin } = this;
    const mode = this.inputMode(pull);
    const seen = binding.watch_gpio(pin, mode, 0, binding.GPIO_EDGE_BOTH, this.onEdge);
    if (seen === undefined) return false;
    this.current = { is: 'input', pull };
    return true;
  }

  private inputMode(pull: Pull): number {
    const { binding } = this;
    if (pull === 'up') return binding.GPIO_MODE_INPUT_PULLUP;
    if (pull === 'down') return binding.GPIO_MODE_INPUT_PULLDOWN;
    return binding.GPIO_MODE_INPUT_NOPULL;
  }
}
