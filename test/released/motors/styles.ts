/** Ways in which owners write their motors. The baselines depend on each, so only add to them. */

import type { Motors } from '../../../firmware/library/motors.ts';
import type { Result } from './result.ts';
import type { Rig } from './rig.ts';

type Changes = (rig: Rig) => Partial<Motors>;

export interface Style {
  /** What happens after 20 s of work. */
  readonly event:
    | 'none'
    | 'park'
    | 'top-up'
    | 'low battery'
    | 'exception'
    | 'SIGTERM'
    | 'two Ctrl-C';
  readonly seconds?: number;
  readonly motors?: Changes;
  /** What the style must get, whatever the releases gave it. */
  readonly needs?: Partial<Result>;
}

function fail(): never {
  throw new Error('bus error');
}

const ignoresSignal: Changes = (rig) => ({
  async work() {
    for (;;) await rig.drive(130);
  },
});

const cleansUp: Changes = (rig) => ({
  async work({ signal }) {
    rig.isCleanedUp = false;
    try {
      await rig.drive(60_000, signal);
    } finally {
      await rig.sleep(500);
      rig.isCleanedUp = true;
    }
  },
});

const saves: Changes = (rig) => ({
  async work() {
    rig.isWhole = false;
    await rig.drive(800);
    rig.isWhole = true;
  },
});

const brush: Changes = (rig) => ({ work: () => (rig.isOn = true) });
const serial: Changes = (rig) => ({
  work({ signal }) {
    rig.send(true);
    return rig.sleep(60_000, signal);
  },
  stop: () => rig.send(false),
});

/** A timer that steers, and that `stop` does not end. */
function steer(rig: Rig, command: () => unknown): void {
  command();
  void rig.sleep(70).then(() => steer(rig, command));
}

const docksAfter =
  (reversals: number): Changes =>
  (rig) => ({
    driveTo: (pad, motion) =>
      rig.reversals < reversals ? fail() : rig.motors.driveTo(pad, motion),
  });

const contacts = (read: (rig: Rig) => boolean | Promise<boolean>): Style => ({
  event: 'top-up',
  motors: (rig) => ({ isDocked: () => read(rig) }),
});

const STOPS = { isUnnoticed: false };

export const STYLES: Readonly<Record<string, Style>> = {
  'passes its signal': { event: 'park' },
  'polls its signal': {
    event: 'park',
    motors: (rig) => ({
      async work({ signal }) {
        while (!signal.aborted) await rig.drive(130);
      },
    }),
  },
  'ignores its signal': {
    event: 'park',
    motors: ignoresSignal,
    needs: { hasFault: true, exitCode: 1 },
  },
  'ignores its signal, exception': { event: 'exception', motors: ignoresSignal },
  'times a pump': {
    event: 'park',
    motors: (rig) => ({
      async work() {
        rig.isCleanedUp = false;
        await rig.drive(2500);
        rig.isCleanedUp = true;
      },
    }),
  },
  'cleans up in finally': { event: 'park', motors: cleansUp },
  'cleans up in finally, exception': { event: 'exception', motors: cleansUp },
  'cleans up in a SIGTERM handler': {
    event: 'SIGTERM',
    motors(rig) {
      rig.isCleanedUp = false;
      rig.process.on('SIGTERM', () => (rig.isCleanedUp = true));
      return {};
    },
  },
  'saves a file': { event: 'park', motors: saves },
  'saves a file, SIGTERM': { event: 'SIGTERM', motors: saves },
  'leaves a brush on': { event: 'park', motors: brush },
  'leaves a brush on, top-up': { event: 'top-up', motors: brush, needs: { driveMs: 0 } },
  'serial stop, exception': { event: 'exception', motors: serial, needs: STOPS },
  'serial stop, SIGTERM': { event: 'SIGTERM', motors: serial, needs: STOPS },
  'serial stop, two Ctrl-C': { event: 'two Ctrl-C', motors: serial, needs: STOPS },
  'slow stop, SIGTERM': {
    event: 'SIGTERM',
    motors: (rig) => ({ stop: () => rig.nowMs > 0 && rig.drive(400).then(rig.motors.stop) }),
  },
  'hanging stop, exception': {
    event: 'exception',
    motors: (rig) => ({ stop: () => rig.nowMs > 0 && new Promise(() => rig.send(false)) }),
  },
  'steering timer, exception': {
    event: 'exception',
    motors(rig) {
      steer(rig, () => (rig.isOn = true));
      return {};
    },
    needs: STOPS,
  },
  'serial steering timer, exception': {
    event: 'exception',
    motors(rig) {
      steer(rig, () => rig.send(true));
      return serial(rig);
    },
    needs: STOPS,
  },
  'one error in work': {
    event: 'none',
    motors: (rig) => ({ work: (work) => (rig.nowMs < 1000 ? fail() : rig.motors.work!(work)) }),
    needs: { hasAlarm: false },
  },
  'lasting error in work': {
    event: 'none',
    motors: () => ({ work: fail }),
    needs: { hasAlarm: true },
  },
  'needs one back-off': { event: 'low battery', motors: docksAfter(1) },
  'needs two back-offs': { event: 'low battery', motors: docksAfter(2) },
  'needs three back-offs': { event: 'low battery', motors: docksAfter(3) },
  'needs four back-offs': { event: 'low battery', seconds: 600, motors: docksAfter(4) },
  'never docks': {
    event: 'low battery',
    seconds: 1800,
    motors: () => ({ driveTo: fail }),
  },
  'isDocked reads contacts': contacts((rig) => rig.isDocked),
  'isDocked is constant': contacts(() => false),
  'isDocked throws after startup': contacts((rig) => rig.nowMs > 0 && fail()),
  'isDocked lags by 45 s': contacts((rig) => rig.isDocked || rig.nowMs < rig.leftAtMs + 45_000),
  'isDocked turns false at 80 %': contacts((rig) => rig.isDocked && rig.percent < 80),
  'isDocked shares a port with battery': {
    event: 'park',
    motors: (rig) => ({
      battery: () => rig.ask(60),
      isDocked: () => rig.nowMs > 0 && rig.ask(false),
    }),
  },
  'isDocked shares a port with work': {
    event: 'park',
    motors: (rig) => ({
      work: () => rig.ask(null),
      isDocked: () => rig.nowMs > 0 && rig.ask(false),
    }),
  },
};
