/**
 * `udp-station.ts FILE ID` opens a member's UDP link without the member. It sends each number on
 * stdin as a frame, prints those that it hears, and closes the link at the line `close`.
 */

import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { realTimeline } from '../../../firmware/platform/timeline.ts';
import { openRadio } from '../../../firmware/radio/open-radio.ts';
import { NO_CREDENTIALS } from '../../../firmware/settings/broker-url.ts';

const [file, id] = process.argv.slice(2);
const timeline = realTimeline();
const { radio } = openRadio({
  ...{ config: loadSwarm(file!), id: id!, timeline },
  credentials: NO_CREDENTIALS,
  onNotice: console.error,
  onUnsent() {},
  listener: {
    onFrame: (frame) => console.log(frame[0]),
    onDrop() {},
    onLink: (up, reason) => console.log(up ? 'up' : reason),
  },
});
for await (const line of createInterface(process.stdin)) {
  if (line === 'close') break;
  for (const number of line.split(' ')) {
    radio.send(Uint8Array.of(Number(number)));
    await sleep(2);
  }
}
process.stdin.destroy();
await radio.close();
timeline.close();
