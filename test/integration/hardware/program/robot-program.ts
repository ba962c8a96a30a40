// A robot's own program, as a process: a virtual body that speaks lines of JSON.
// Arguments: the battery level, the speed of the body, the socket of the world, and optionally the socket of Roost.

import { VirtualBody } from '../../../../src/roles/virtual-body.ts';
import { joinRoost, joinWorld } from './program-ends.ts';

const [percent, speed, worldPath, path] = process.argv.slice(2);
const options = { speed: Number(speed), batteryPercent: Number(percent), corridors: true };
const body = new VirtualBody({ ...options, requestBelow: 35, chargeTo: 90 }, 0);
const { orders, output } = await joinRoost(path);
let nowMs = 0;

let reported = '';
function emitReport(always: boolean): void {
  const { place, batteryPercent: battery } = body.report(nowMs);
  const line = JSON.stringify({ place, battery });
  if (always || line !== reported) output.write(`${line}\n`);
  reported = line;
}

joinWorld(worldPath!, (state) => {
  nowMs = state.nowMs;
  emitReport(false);
});
orders.on('line', (line) => {
  const order = JSON.parse(line);
  if (order.do !== 'report') body.command({ ...order, pad: 0 }, nowMs);
  emitReport(order.do === 'report');
});
orders.on('close', () => process.exit());
