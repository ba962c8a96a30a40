/** What an operator's commands do to a robot. */
import type { BodyReport } from '../body.ts';
import { needOf } from '../decisions/request.ts';
import { isFull } from '../decisions/situation.ts';
import type { OrderedRobot } from '../member/orders.ts';
import type { RobotParts } from './parts.ts';
import type { RobotStateMachine } from './robot-state-machine.ts';

function whyNotRelease({ isStranded, place, alarm, reachablePad }: BodyReport): string {
  const isAtPad = place !== 'away' && (isStranded || reachablePad !== undefined);
  if (!isAtPad) return 'the robot is not on a pad';
  return `the robot cannot leave its pad: ${alarm ?? 'its way is blocked'}`;
}

export function commandsOf(
  machine: RobotStateMachine,
  parts: RobotParts,
): OrderedRobot['commands'] {
  const { situation, sensors, demand, hold, parking, cable, doubt, motion } = parts;
  return {
    charge() {
      const { fault, alarm } = situation.report;
      if (machine.stopping !== null) return 'the robot is stopping';
      if (machine.phase === 'fault') return `the robot has a fault: ${fault}`;
      if (sensors.hasNoLevel)
        return `the robot cannot charge without a battery level: ${alarm ?? 'its gauge is silent'}`;
      if (isFull(situation)) return 'the battery is full';
      const isUnderWay = machine.isAtPad || machine.request !== null;
      if (isUnderWay && demand.isTopUp) demand.update({ reason: 'command' });
      demand.update({ command: machine.isAtPad ? 'this-turn' : 'standing' });
      return null;
    },

    cancel() {
      const { request, turn, isAtPad } = machine;
      const { reason, isUnfinished } = demand.current;
      demand.update({ command: null });
      // A robot on hold waits only because of the command.
      const pad = isAtPad ? turn!.pad : hold.isOn ? undefined : request?.pad;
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
      if (machine.isAtPad) machine.leave('released');
      else if (situation.report.isPlugged) return 'the robot reports a cable; unplug it';
      else if (doubt.isOpen && (hold.isOn || machine.phase === 'fault'))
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
      const command = machine.isAtPad && demand.current.command ? 'this-turn' : null;
      demand.update({ command, isUnfinished: false });
    },

    // A hold stays in effect, because its robot may be on a workbench.
    park() {
      parking.command(true);
    },

    resume() {
      // A repair during the night must not send the robot to work.
      if (machine.phase === 'fault') motion.acknowledgeFault();
      else if (!hold.isOn) parking.endWindow();
      hold.end();
      doubt.forgetAnswer();
      parking.command(false);
    },
  };
}
