/**
 * Stand-ins for smart plugs: a relay, a timer, a power meter and the plug's self-protection.
 *
 * Shelly follows the Gen2 API documentation (Switch, Notifications, Common Errors). Tasmota follows
 * its sources: CommandHandler, CmndPower, CmndPulsetime, EnergyEverySecond and EnergyMarginCheck.
 */

import type { Clock, Timer } from '../../../src/runtime/ports.ts';

export interface PlugTime {
  readonly clock: Clock;
  makeTimer(fire: () => void): Timer;
}

type Say = (topic: string, text: string) => void;
type Hazard = 'overtemp' | 'overpower';

const CHECK_EVERY_MS = 1000;

export abstract class PlugDouble {
  /** What a docked robot draws. The charger alone draws a little more than nothing. */
  robotWatts = 0;
  readonly changes: { readonly closed: boolean; readonly atMs: number }[] = [];
  /** False for a plug whose timer is broken. */
  hasTimer = true;
  /** The plug answers commands, but its relay stays open. */
  isLocked = false;
  protected hazard: Hazard | null = null;
  protected timer: { readonly ms: number; readonly fromMs: number } | null = null;
  protected readonly time: PlugTime;
  /** Publishes on the connection over which the last command came. */
  protected say: Say = () => {};
  private offlineUntilMs = 0;
  private busyUntilMs = 0;
  private readonly autoOffTimer: Timer;
  private readonly checkTimer: Timer;

  constructor(time: PlugTime) {
    this.time = time;
    this.autoOffTimer = time.makeTimer(() => this.expire());
    this.checkTimer = time.makeTimer(() => {
      this.protect();
      this.checkTimer.set(time.clock.nowMs() + CHECK_EVERY_MS);
    });
  }

  abstract readonly topics: readonly string[];
  /** A person presses the button. */
  abstract press(): void;
  protected abstract execute(topic: string, text: string): void;
  protected abstract publishRelay(): void;
  /** Runs once a second. */
  protected abstract protect(): void;

  get isOn(): boolean {
    return this.changes.at(-1)?.closed ?? false;
  }

  get watts(): number {
    return this.isOn ? 0.4 + this.robotWatts : 0;
  }

  /** How often the relay has closed. */
  get closings(): number {
    return this.changes.filter(({ closed }) => closed).length;
  }

  take(topic: string, text: string, say: Say): void {
    if (this.time.clock.nowMs() < this.offlineUntilMs) return;
    this.say = say;
    this.execute(topic, text);
  }

  /** The plug is too hot, or its load too large, until this is called with null. */
  setHazard(hazard: Hazard | null): void {
    this.hazard = hazard;
    this.checkTimer.set(this.time.clock.nowMs() + CHECK_EVERY_MS);
  }

  /** A power cut or a reboot: the relay opens unannounced, and commands are lost for `ms`. */
  cutPower(ms: number): void {
    this.switch(false);
    this.offlineUntilMs = this.time.clock.nowMs() + ms;
  }

  /** The main loop blocks, as Tasmota's does while it connects to a hung broker. The timer waits. */
  block(ms: number): void {
    this.busyUntilMs = this.time.clock.nowMs() + ms;
    this.offlineUntilMs = this.busyUntilMs;
  }

  end(): void {
    this.autoOffTimer.set(null);
    this.checkTimer.set(null);
  }

  protected switch(on: boolean, atMs = this.time.clock.nowMs()): void {
    if (!on) this.setTimer(0);
    if (on !== this.isOn && !(on && this.isLocked)) this.changes.push({ closed: on, atMs });
  }

  protected setTimer(ms: number): void {
    const fromMs = this.time.clock.nowMs();
    this.timer = ms > 0 && this.hasTimer ? { ms, fromMs } : null;
    this.autoOffTimer.set(this.timer === null ? null : fromMs + ms);
  }

  private expire(): void {
    // The recorded time is the plug's, however late the test process runs.
    const dueMs = Math.max(this.timer!.fromMs + this.timer!.ms, this.busyUntilMs);
    if (this.time.clock.nowMs() < this.busyUntilMs) {
      this.autoOffTimer.set(dueMs);
      return;
    }
    this.switch(false, dueMs);
    this.publishRelay();
  }
}

export class Shelly extends PlugDouble {
  readonly topics = ['plug-barn/rpc'];
  config: Record<string, unknown> = { initial_state: 'restore_last', auto_off: false };
  /** The documentation leaves open whether `overpower` clears while the relay is open. */
  keepsOverpower = true;
  /** So many of the next calls are refused for lack of resources. */
  busyCalls = 0;
  private error: Hazard | null = null;

  press(): void {
    this.set(!this.isOn, undefined);
  }

  protected execute(_topic: string, text: string): void {
    const { id, src, method, params } = JSON.parse(text);
    const answer = this.call(method, params);
    this.say(`${src}/rpc`, JSON.stringify({ id, src: 'shellyplusplugs-1', dst: src, ...answer }));
  }

  protected publishRelay(): void {
    this.notify({ output: this.isOn });
  }

  protected protect(): void {
    const { hazard, error } = this;
    const isTripping = hazard === 'overtemp' || (hazard === 'overpower' && this.isOn);
    const isKept = error === 'overpower' && this.keepsOverpower;
    if (isTripping && error !== hazard) {
      this.error = hazard;
      this.switch(false);
      this.notify({ output: false, errors: [hazard] });
    } else if (!isTripping && !isKept) this.clearError();
  }

  private call(
    method: string,
    params: { id: number; on: boolean; toggle_after?: number; config?: object },
  ): object {
    const refuse = (code: number, message: string) => ({ error: { code, message } });
    if (this.busyCalls-- > 0) return refuse(-108, 'Resource exhausted');
    if (params.id !== 0) return refuse(-105, `Bad id=${params.id}`);
    switch (method) {
      case 'Switch.SetConfig':
        this.config = { ...this.config, ...params.config };
        return { result: { restart_required: false } };
      case 'Switch.Set': {
        if (params.on && this.error === 'overtemp')
          return refuse(-109, 'Overtemp condition present');
        const was_on = this.isOn;
        this.set(params.on, params.toggle_after);
        return { result: { was_on } };
      }
      case 'Switch.GetStatus':
        return { result: this.status };
      default:
        return refuse(404, `No handler for ${method}`);
    }
  }

  private set(on: boolean, seconds: number | undefined): void {
    const wasOn = this.isOn;
    if (on) this.clearError();
    this.switch(on);
    const { auto_off: isTimed, auto_off_delay: usual } = this.config;
    if (this.isOn) this.setTimer(1000 * (seconds ?? (isTimed ? Number(usual) : 0)));
    if (wasOn !== this.isOn) this.publishRelay();
  }

  private clearError(): void {
    if (this.error === null) return;
    this.error = null;
    // A notification gives null for a key that disappears.
    this.notify({ errors: null });
  }

  private notify(changes: object): void {
    const params = { ts: 1, 'switch:0': { id: 0, ...changes } };
    this.say('plug-barn/events/rpc', JSON.stringify({ method: 'NotifyStatus', params }));
  }

  private get status(): object {
    const { timer, error, isOn: output, watts: apower } = this;
    const timed = timer && {
      timer_started_at: timer.fromMs / 1000,
      timer_duration: timer.ms / 1000,
    };
    return { id: 0, output, apower, voltage: 230.1, ...timed, ...(error && { errors: [error] }) };
  }
}

/** The default of MaxPowerHold, in seconds. */
const MAX_POWER_HOLD = 10;

export class Tasmota extends PlugDouble {
  readonly topics = ['cmnd/plug-barn/+'];
  readonly settings = { PowerOnState: 3, SetOption0: 1, PulseTime1: 0 };
  /** StateText1 and StateText2. */
  stateTexts = { off: 'OFF', on: 'ON' };
  /** Writes to the flash memory, which wears out. */
  written = 0;
  private overloadSeconds = 0;

  press(): void {
    this.set(!this.isOn);
  }

  /** A person types a command into the web console. The answer is published like any other. */
  type(command: string, text = ''): void {
    this.execute(command, text);
  }

  protected execute(topic: string, text: string): void {
    const command = topic.split('/').at(-1)!;
    switch (command) {
      case 'PowerOnState':
        this.write('PowerOnState', text);
        this.publish({ PowerOnState: this.settings.PowerOnState });
        break;
      case 'SetOption0':
        this.write('SetOption0', text);
        this.publish({ SetOption0: this.settings.SetOption0 === 0 ? 'OFF' : 'ON' });
        break;
      case 'PulseTime1': {
        this.write('PulseTime1', text);
        if (text !== '') this.startPulse();
        const { PulseTime1: pulse } = this.settings;
        this.publish({ PulseTime1: { Set: pulse, Remaining: this.timer ? pulse : 0 } });
        break;
      }
      case 'PulseTime2':
        // Timers exist for relays that do not.
        this.publish({ PulseTime2: { Set: Number(text), Remaining: 0 } });
        break;
      case 'Power1':
        // In many versions even a query stops the timer.
        this.setTimer(0);
        if (text === '') this.publishRelay();
        else this.set(text === 'ON');
        break;
      case 'Status':
        if (text === '10')
          this.publish({ StatusSNS: { ENERGY: { Power: Math.round(this.watts) } } }, 'STATUS10');
        else this.publish({ StatusSTS: { POWER: this.stateText } }, 'STATUS11');
        break;
      default:
        this.publish({ Command: /^Power\d+$/.test(command) ? 'Error' : 'Unknown' });
        break;
    }
  }

  protected publishRelay(): void {
    this.publish({ POWER: this.stateText });
    this.say('stat/plug-barn/POWER', this.stateText);
  }

  /** Overheating opens the relay without a reason given, and nothing keeps it open. */
  protected protect(): void {
    if (!this.isOn) return;
    this.overloadSeconds = this.hazard === 'overpower' ? this.overloadSeconds + 1 : 0;
    const isOverloaded = this.overloadSeconds > MAX_POWER_HOLD;
    if (isOverloaded) {
      this.overloadSeconds = 0;
      this.publish({ MaxPowerReached: 2400 }, 'WARNING');
    }
    if (isOverloaded || this.hazard === 'overtemp') this.set(false);
  }

  private get stateText(): string {
    return this.isOn ? this.stateTexts.on : this.stateTexts.off;
  }

  private publish(fields: object, where = 'RESULT'): void {
    this.say(`stat/plug-barn/${where}`, JSON.stringify(fields));
  }

  private set(on: boolean): void {
    this.switch(on);
    if (this.isOn) this.startPulse();
    this.publishRelay();
  }

  private startPulse(): void {
    const { PulseTime1: pulse } = this.settings;
    this.setTimer(pulse > 111 ? 1000 * (pulse - 100) : 100 * pulse);
  }

  /** An empty text is a query. */
  private write(setting: keyof Tasmota['settings'], text: string): void {
    if (text === '' || this.settings[setting] === Number(text)) return;
    this.written += 1;
    this.settings[setting] = Number(text);
  }
}
