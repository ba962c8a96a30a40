/** What an operator's commands do to a robot. */
import type { BodyReport } from '../body.ts';
import { needOf } from '../decisions/request.ts';
import { isFull } from '../decisions/situation.ts';
import type { OrderedRobot } from '../member/orders.ts';
import type { View } from '../member/step.ts';
import type { Cable } from './cable.ts';
import type { StateView } from './current-state.ts';
import type { DemandRecord } from './demand.ts';
import type { DockDoubt } from './dock-doubt.ts';
import type { Hold } from './hold.ts';
import type { SituationView } from './live-situation.ts';
import type { Parking } from './parking.ts';
import type { RobotMotion } from './robot-motion.ts';
import { isAtPad } from './robot-state.ts';
import type { RobotStateMachine } from './robot-state-machine.ts';
import type { Sensors } from './sensors.ts';

interface Parts {
  readonly current: StateView;
  readonly situation: SituationView;
  readonly sensors: View<Sensors, 'hasNoLevel'>;
  readonly machine: Pick<RobotStateMachine, 'giveUp' | 'leave' | 'endStay'>;
  readonly demand: View<DemandRecord, 'current' | 'isTopUp' | 'update'>;
  readonly hold: View<Hold, 'isOn' | 'begin' | 'end'>;
  readonly parking: Pick<Parking, 'command' | 'endWindow'>;
  readonly cable: View<Cable, 'isAttached' | 'dismiss'>;
  readonly doubt: View<DockDoubt, 'isOpen' | 'undock' | 'deny' | 'forgetAnswer'>;
  readonly motion: Pick<RobotMotion, 'acknowledgeFault'>;
}

function whyNotRelease({ isStranded, place, alarm, reachablePad }: BodyReport): string {
  const isAtPad = place !== 'away' && (isStranded || reachablePad !== undefined);
  if (!isAtPad) return 'the robot is not on a pad';
  return `the robot cannot leave its pad: ${alarm ?? 'its way is blocked'}`;
}

export function commandsOf(parts: Parts): OrderedRobot['commands'] {
  const { current, machine, situation, sensors, demand, hold, parking, cable, doubt, motion } =
    parts;
  return {
    charge() {
      const { fault, alarm } = situation.report;
      if (current.stopping !== null) return 'the robot is stopping';
      if (current.phase === 'fault') return `the robot has a fault: ${fault}`;
      if (sensors.hasNoLevel)
        return `the robot cannot charge without a battery level: ${alarm ?? 'its gauge is silent'}`;
      if (isFull(situation)) return 'the battery is full';
      const isUnderWay = isAtPad(current.state) || current.request !== null;
      if (isUnderWay && demand.isTopUp) demand.update({ reason: 'command' });
      demand.update({ command: isAtPad(current.state) ? 'this-turn' : 'standing' });
      return null;
    },

    cancel() {
      const { request, state } = current;
      const { reason, isUnfinished } = demand.current;
      demand.update({ command: null });
      // A robot on hold waits only because of the command.
      const pad = isAtPad(state) ? state.turn.pad : hold.isOn ? undefined : request?.pad;
      const isOptional = reason === 'command' || reason === 'top-up';
      if (
        pad !== undefined &&
        (isUnfinished || !isOptional || needOf(situation, situation.outlookOf(pad)))
      ) {
        if (isOptional) demand.update({ reason: 'low' });
        return 'the battery needs this charge, so the request cannot be canceled';
      }
      if (request) machine.giveUp(request);
      else machine.leave('released');
      return null;
    },

    release() {
      if (isAtPad(current.state)) machine.leave('released');
      else if (situation.report.isPlugged) return 'the robot reports a cable; unplug it';
      else if (doubt.isOpen && (hold.isOn || current.phase === 'fault'))
        return 'the robot is on hold or has a fault, so it cannot undock; resume it first';
      else if (doubt.isOpen) doubt.undock();
      // A shutdown holds and releases every robot, which says nothing about a cable.
      else if (cable.isAttached && !hold.isOn) cable.dismiss(situation.report, situation.nowMs);
      else if (!machine.endStay()) return whyNotRelease(situation.report);
      return null;
    },

    // A turn that has begun continues on hold.
    hold(lasts) {
      hold.begin(lasts, situation.nowMs);
      if (lasts) doubt.deny();
      const command = isAtPad(current.state) && demand.current.command ? 'this-turn' : null;
      demand.update({ command, isUnfinished: false });
    },

    // A hold stays in effect, because its robot may be on a workbench.
    park() {
      parking.command(true);
    },

    resume() {
      // A repair during the night must not send the robot to work.
      if (current.phase === 'fault') motion.acknowledgeFault();
      else if (!hold.isOn) parking.endWindow();
      hold.end();
      doubt.forgetAnswer();
      parking.command(false);
    },
  };
}
