/** Applies commands to the physical world: injects and clears faults, and moves robots. */
import { plural } from '../../../src/common/format.ts';
import type { WorldCommand } from './commands.ts';
import type { Pad } from './physics/pad.ts';
import type { Robot } from './physics/robot.ts';
import type { EmulatorSetup } from './setup.ts';

/** Returns the answer, or throws a user-readable error. The world must be at the current time. */
export function applyWorldCommand(command: WorldCommand, setup: EmulatorSetup): string {
  const answer = act(command, setup);
  setup.world.settle();
  return answer;
}

function act(command: WorldCommand, setup: EmulatorSetup): string {
  const { world } = setup;
  const { id } = command;
  switch (command.do) {
    case 'relay':
      padOf(setup, id).relay.break(command.fault);
      return `the relay of ${id} is ${command.fault ?? 'working normally'}`;
    case 'feedback':
      padOf(setup, id).feedback.break(command.fault, world.nowMs);
      return `the feedback contact of ${id} is ${command.fault ?? 'working normally'}`;
    case 'contact': {
      const body = world.pads.find((pad) => pad.id === id)?.contact ?? robotOf(setup, id).dock;
      body.break(command.fault, world.nowMs);
      return `the contact of ${id} is ${command.fault ?? 'working normally'}`;
    }
    case 'amps':
      padOf(setup, id).forcedAmps = command.amps;
      return command.amps === null
        ? `${id} supplies its normal charging current`
        : `${id} supplies ${command.amps} A while it is powered`;
    case 'ina219':
      if (!setup.wirings.get(id)?.connect(command.isThere))
        throw new Error(`the board of ${id} has no INA219`);
      return `the INA219 of ${id} is ${command.isThere ? 'connected' : 'disconnected'}`;
    case 'battery': {
      const wiring = setup.robotWirings.get(id);
      if (wiring === undefined)
        throw new Error(`${id} has no battery sensor because it has no virtual board`);
      wiring.breakGauge(command.fault);
      return `the battery sensor of ${id} is ${command.fault ?? 'working normally'}`;
    }
    case 'charge':
      robotOf(setup, id).battery.charge = command.percent / 100;
      return `the battery of ${id} is at ${command.percent} %`;
    case 'miss':
      robotOf(setup, id).misses = command.times;
      return `${id} will miss the contacts on its next ${plural(command.times, 'approach', 'approaches')}`;
    case 'aim':
      robotOf(setup, id).aim = command.pad;
      return `${id} will drive to ${command.pad ?? 'the first free pad'}`;
    case 'put':
      return put(setup, id, command.pad);
    case 'take':
      robotOf(setup, id).track.put(null);
      return `${id} is off the pad and back at work`;
    case 'power':
      padOf(setup, id).relay.energise(command.on, world.nowMs);
      return `${id} is switched ${command.on ? 'on' : 'off'}`;
  }
}

function put(setup: EmulatorSetup, id: string, pad: string): string {
  const other = setup.world.standsAt(pad);
  if (other && other.id !== id)
    throw new Error(`${pad} is occupied by ${other.id}; remove it first with: take ${other.id}`);
  robotOf(setup, id).track.put(pad);
  return `${id} is on ${pad}`;
}

function robotOf({ world }: EmulatorSetup, id: string): Robot {
  return world.robots.find((robot) => robot.id === id)!;
}

function padOf({ world }: EmulatorSetup, id: string): Pad {
  return world.pads.find((pad) => pad.id === id)!;
}
