/** `roost ether` as a process: the virtual radio channel that members with serial ports share. */

import { type ScriptedRobot, startScripted } from './scripted-robot.ts';

/** Commands such as `unplug r2`, `jam 10s`, `loss 20`. */
export type Ether = ScriptedRobot<object>;

/** Resolves when all ports are there. */
export function startEther(file: string): Promise<Ether> {
  return startScripted('ether', ['ether', '-c', file]);
}
