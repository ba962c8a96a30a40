/** Judges by the true charge what a robot tells its program and its owner. */
import type { AlarmCode } from '../../src/protocol/index.ts';
import { withReserve } from '../../src/roles/charging/index.ts';
import type { BodyCommand } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { type RobotBody, robotBodyOf } from './body.ts';
import type { Host } from './host.ts';
import type { FaultNote, Observer } from './observer.ts';

/** A statement about the level is true within this many points, which few gauges can resolve. */
const TOLERANCE = 5;

export class FalseSignals implements Observer {
  falseReady = 0;
  falseAlarms = 0;
  /** Robots whose gauge has had a defect. An alarm about it may come long after. */
  private readonly damaged = new Set<string>();

  onFault({ fault, members }: FaultNote): void {
    if (fault.endsWith('-gauge')) for (const name of members) this.damaged.add(name);
  }

  onDrive(host: Host, command: BodyCommand): void {
    const body = robotBodyOf(host);
    if (!body || command.do !== 'work' || command.ready === undefined) return;
    if (body.batteryPercent! < Math.min(command.ready, body.fullAt) - TOLERANCE)
      this.falseReady += 1;
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event !== 'alarm' || this.damaged.has(host.name)) return;
    const body = robotBodyOf(host);
    if (body && !isTrue(event.code, host, body)) this.falseAlarms += 1;
  }
}

/** Whether a robot with an undamaged gauge has a cause for an alarm. Other topics count as true. */
function isTrue(code: AlarmCode, host: Host, body: RobotBody): boolean {
  switch (code) {
    case 'no-charge':
    case 'charge-paused':
    case 'charger-weak':
    case 'contacts-failed':
    case 'charge-interrupted':
      return body.wasDeniedCharge;
    case 'battery-critical':
      return body.batteryPercent! <= withReserve(host.charging).criticalBelow + TOLERANCE;
    case 'battery-worn':
      return body.fullAt < 100;
    case 'gauge-biased':
      return (
        body.battery?.kind.gauge === 'voltage' || !!body.battery?.kind.recording?.followsVoltage
      );
    default:
      return !code.startsWith('gauge-');
  }
}
