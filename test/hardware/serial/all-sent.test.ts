/** The stream of the package serialport over a line that takes its time. */

import { SerialPort } from 'serialport';
import { expect, test } from 'vitest';
import { allSent } from '../../../hardware/serial/all-sent.ts';

test('data queued behind a slow write is sent before the port closes', async () => {
  const { binding, sent } = slowBinding();
  const port = new SerialPort({ ...{ binding }, path: '/dev/ttyACM0', baudRate: 57_600 });
  await new Promise((resolve) => port.once('open', resolve));
  port.write(Buffer.from('left off '));
  port.write(Buffer.from('right off '));
  port.write(Buffer.from('grant 0'));
  await allSent(port);
  await new Promise((resolve) => port.close(resolve));
  expect(sent.join('')).toBe('left off right off grant 0');
});

/** As the package's own on Linux: `drain` waits for the write in hand, and closing throws away the others. */
function slowBinding() {
  const sent: string[] = [];
  let isOpen = false;
  let inHand: Promise<void> = Promise.resolve();
  const port = {
    get isOpen() {
      return isOpen;
    },
    write(bytes: Buffer): Promise<void> {
      inHand = new Promise((resolve) => setTimeout(resolve, 20)).then(() => {
        if (isOpen) sent.push(bytes.toString());
      });
      return inHand;
    },
    drain: () => inHand,
    close: async () => {
      isOpen = false;
    },
    read: () => new Promise<never>(() => {}),
  };
  const binding = {
    list: async () => [],
    open: async () => {
      isOpen = true;
      return port;
    },
  };
  return { binding: binding as never, sent };
}
