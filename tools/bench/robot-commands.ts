/** Bench commands that run a robot's motors. Each asks for confirmation and is time-limited. */

import { formatSeconds } from '../../src/common/format.ts';
import type { RobotReadings } from './boards/readings.ts';
import type { MoveResult, RobotBench } from './boards/robot-bench.ts';
import {
  type BenchContext,
  CHARGE_WITHIN_MS,
  confirm,
  DONE,
  failed,
  lostLink,
  type Outcome,
  runSteps,
  SEEN_WITHIN_MS,
  type Step,
} from './context.ts';
import type { MotorCommand } from './parse.ts';
import { formatAmps } from './rows.ts';

type RobotContext = BenchContext<RobotBench>;

/** The dead-man test fails after twice the dead-man's timeout plus this margin. */
const DEAD_MAN_MARGIN_MS = 1000;
/** Allowance for the serial line, the firmware's report and a busy computer. */
const LATE_MS = 300;

export async function runMotors(context: RobotContext, command: MotorCommand): Promise<Outcome> {
  const refusal = await confirmWheelsRaised(context);
  if (refusal !== null) return refusal;
  const { wheels, drive, speedPercent, forMs } = command;
  const { pwm } = context.bench.board.drive[wheels === 'both' ? 'left' : wheels];
  if (pwm === null && speedPercent < 100)
    context.dialog.print('these motors have no PWM pin, so they run at full speed');
  const end = await context.bench.move({ wheels, drive, speedPercent, forMs });
  if (end.how !== 'time') return moveFailure(end, context);
  context.dialog.print(`motors off after ${formatSeconds(end.afterMs, 2)}`);
  return DONE;
}

function confirmWheelsRaised(context: RobotContext): Promise<Outcome | null> {
  const facts = { wheelsRaised: [context.file.id] };
  return confirm(context, 'The motors will run. Are the wheels off the ground?', facts);
}

export async function dockRobot(context: RobotContext): Promise<Outcome> {
  const { bench } = context;
  try {
    // The question about the path comes after the wait, which may be long.
    if (!bench.readings().dock.closed) await takeTurn(context);
    return await runSteps(dockingSteps(context), () => bench.readings(), context);
  } finally {
    context.turns?.finish();
  }
}

/** Steps that need a missing sensor are omitted. */
function dockingSteps(context: RobotContext): Step<RobotReadings>[] {
  const { board } = context.bench;
  const { approachMs, leaveMs, speedPercent } = board.drive;
  const approach = context.bench.readings().dock.closed
    ? { title: 'the robot is already on the pad' }
    : {
        title: 'drive forward until the dock contact closes',
        confirm: `The robot will drive forward at ${speedPercent} % for up to ${approachMs / 1000} s, so clear its path. Continue?`,
        act: () => runMove(context, 'approach'),
      };
  const contact = (closed: boolean, what: string) => ({
    what,
    withinMs: SEEN_WITHIN_MS,
    isSeen: ({ dock }: RobotReadings) => dock.closed === closed,
  });
  return [
    { ...approach, expect: contact(true, `contact at ${board.dock.pin} closed`) },
    ...(board.battery.current === null ? [] : [CHARGING_STEP]),
    {
      title: 'reverse until clear of the pad',
      confirm: `The robot will reverse for up to ${leaveMs / 1000} s, so clear its path. Continue?`,
      act: () => runMove(context, 'leave'),
      expect: contact(false, 'dock contact open'),
    },
  ];
}

/** A battery current above this is charging rather than noise. */
const CHARGE_AMPS = 0.02;

const CHARGING_STEP: Step<RobotReadings> = {
  title: 'check the charging current',
  expect: {
    what: `more than ${CHARGE_AMPS} A into the battery`,
    withinMs: CHARGE_WITHIN_MS,
    otherwise: 'check that the pad is powered (run relay close in roost bench for the pad)',
    isSeen: ({ battery }) => (battery.amps ?? 0) > CHARGE_AMPS,
    found: ({ battery }) => formatAmps(battery.amps ?? 0),
  },
};

async function takeTurn(context: RobotContext): Promise<void> {
  await context.turns?.take({
    say: context.dialog.print,
    confirm: async (statement) => {
      for (const line of `${statement}.`.split('\n')) context.dialog.print(line);
      return (await confirm({ ...context, answers: {} }, 'Continue?')) === null;
    },
    isCanceled: context.isStopped,
  });
}

async function runMove(context: RobotContext, move: 'approach' | 'leave'): Promise<Outcome | null> {
  const { bench, dialog } = context;
  const { approachMs, leaveMs, clearMs, speedPercent } = bench.board.drive;
  const isApproach = move === 'approach';
  if (isApproach) await takeTurn(context);
  context.turns?.noteMove(isApproach ? 'approaching' : 'leaving');
  const end = await bench.move({
    wheels: 'both',
    drive: isApproach ? 'forward' : 'backward',
    speedPercent,
    forMs: isApproach ? approachMs : leaveMs,
    until: isApproach ? 'contact' : { openForMs: clearMs },
  });
  if (end.how !== 'arrived' && end.how !== 'time') return moveFailure(end, context);
  if (!isApproach && bench.readings().dock.closed === false) context.turns?.noteMove('away');
  // The step's `expect` checks the contact afterwards.
  dialog.print(`    motors off after ${formatSeconds(end.afterMs, 2)}`);
  return null;
}

export async function testRobotDeadMan(context: RobotContext): Promise<Outcome> {
  const { bench, dialog } = context;
  const { deadMan, drive } = bench.board;
  if (deadMan.kind !== 'firmware') {
    return failed(
      deadMan.kind === 'none'
        ? 'this board has no dead-man switch, so its motors keep running if this computer fails; flash RoostFirmata and set deadMan: firmware'
        : 'cannot test an external dead-man timer automatically; run the motors, disconnect the pulse pin, and check that they stop',
      'usage',
    );
  }
  const refusal = await confirmWheelsRaised(context);
  if (refusal !== null) return refusal;
  const { timeoutMs } = deadMan;
  const end = await bench.move({
    wheels: 'both',
    drive: 'forward',
    speedPercent: drive.speedPercent,
    forMs: 2 * timeoutMs + DEAD_MAN_MARGIN_MS,
    isSilent: true,
  });
  const ms = Math.round(end.afterMs);
  if (end.how === 'time')
    return failed(
      `the motors were still running ${ms} ms after the last heartbeat; do not let this robot drive unattended`,
      'timeout',
    );
  if (end.how !== 'trip') return moveFailure(end, context);
  const isInTime = ms <= timeoutMs + LATE_MS;
  const text = `the board reported stopping the motors ${ms} ms after the last heartbeat (timeout: ${timeoutMs} ms)`;
  if (!isInTime) return failed(`${text}, which is too late`, 'timeout');
  dialog.print(text);
  return DONE;
}

function moveFailure({ how, afterMs }: MoveResult, context: RobotContext): Outcome {
  switch (how) {
    case 'current':
      return failed(
        `motors off after ${formatSeconds(afterMs, 2)} because they drew more than ${context.bench.board.drive.limitAmps} A; check for blocked wheels`,
        'timeout',
      );
    case 'trip':
      return failed(
        'the dead-man switch stopped the motors because this computer sent a heartbeat too late',
        'timeout',
      );
    case 'lost':
      return lostLink(context);
    case 'time':
    case 'arrived':
    case 'stopped':
      return failed(`stopped after ${formatSeconds(afterMs, 2)}`, 'timeout');
  }
}
