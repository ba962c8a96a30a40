/** Executes one bench command. Expected failures are returned as an `Outcome`, not thrown. */

import { ConfigError } from '../../firmware/config/config-error.ts';
import { StoreError } from '../../firmware/store/store-error.ts';
import { BoardAway } from './boards/board-hold.ts';
import type { PadBench } from './boards/pad-bench.ts';
import type { RobotBench } from './boards/robot-bench.ts';
import { calibrate, zero } from './calibrate.ts';
import type { Ground } from './ground.ts';
import { closeRelay, deadManOfPad, dockPad, openRelay } from './pad-hands.ts';
import { type BenchCommand, helpLines } from './parse.ts';
import { deadManOfRobot, dockRobot, turn } from './robot-hands.ts';
import { DONE, failed, type Outcome } from './talk.ts';

/** The session handles `quit` and `stop` itself. */
export type Deed = Exclude<BenchCommand, { readonly do: 'stop' | 'quit' }>;

export async function carryOut(command: Deed, ground: Ground): Promise<Outcome> {
  try {
    return await obey(command, ground);
  } catch (error) {
    if (error instanceof BoardAway) return failed(error.message, 'unreachable');
    if (error instanceof ConfigError || error instanceof StoreError)
      return failed(error.message, 'config');
    throw error;
  }
}

/** The parser has already rejected commands that the board's role does not have. */
async function obey(command: Deed, ground: Ground): Promise<Outcome> {
  const { bench, talk } = ground;
  switch (command.do) {
    case 'read':
      talk.show(bench.readings());
      return DONE;
    case 'help':
      for (const line of helpLines(bench.role)) talk.say(line);
      return DONE;
    case 'led':
      if (bench.board.led === null) return failed('this board has no light', 'usage');
      bench.led(command.pattern);
      talk.say(`the light shows: ${command.pattern}`);
      return DONE;
    case 'zero':
      return zero(ground);
    case 'dock':
      return bench.role === 'robot' ? dockRobot(ofRobot(ground)) : dockPad(ofPad(ground));
    case 'deadman':
      return bench.role === 'robot' ? deadManOfRobot(ofRobot(ground)) : deadManOfPad(ofPad(ground));
    case 'motor':
      return turn(ofRobot(ground), command);
    case 'calibrate':
      return calibrate(ofRobot(ground), command.volts);
    case 'relay':
      return command.closed ? closeRelay(ofPad(ground), command.forMs) : openRelay(ofPad(ground));
  }
}

function ofRobot(ground: Ground): Ground<RobotBench> {
  return ground as Ground<RobotBench>;
}

function ofPad(ground: Ground): Ground<PadBench> {
  return ground as Ground<PadBench>;
}
