/** The three drivers as Radios, over ports and modules in memory. */

import { realTimeline } from '../../../../firmware/platform/timeline.ts';
import type { SerialConfig } from '../../../../firmware/radio/serial/modules.ts';
import { openSerialRadio } from '../../../../firmware/radio/serial/open.ts';
import type { SharedProfile } from '../../../../src/radio/profile.ts';
import type { Timeline } from '../../../../src/radio/timeline.ts';
import type { Radio, RadioListener } from '../../../../src/runtime/ports.ts';
import { type Air, radioContract } from '../../../contracts/radio.ts';
import type { FakeModule } from '../../../support/radio-modules.ts';
import { FakeEther, FakePlain, FakeReyax, FakeXbee } from '../../../support/radio-modules.ts';
import { FakePlug } from './fake-port.ts';
import { configOf } from './rig.ts';

/** A radio that takes next to no time, so that only the drivers are looked at. */
const QUICK: SharedProfile = {
  medium: 'shared',
  airtime: { kind: 'bits', bitsPerSecond: 1e9, overheadBytes: 0 },
  uart: { bitsPerSecond: 1e9, framingBytes: 0, framingOnAir: true, bufferBytes: 1000 },
  settleMs: 0,
  mtuBytes: 254,
  queueFrames: 8,
  dutyCycle: null,
  listenBeforeTalk: null,
  captureDb: 10,
  syncMs: 0,
  receivedDbm: -60,
  sensitivityDbm: -111,
};

const AT = { baud: 1_000_000 };

/**
 * Real time without the machine's stalls. At this speed, the transmit queue would drop a frame as
 * stale after a stall of 10 ms.
 */
function steadyClock() {
  const MAX_STEP_MS = 1.5;
  let [lastMs, steadyMs] = [performance.now(), 0];
  const nowMs = () => {
    const realMs = performance.now();
    steadyMs += Math.min(realMs - lastMs, MAX_STEP_MS);
    lastMs = realMs;
    return steadyMs;
  };
  const ticks = setInterval(nowMs, 1);
  return { nowMs, close: () => clearInterval(ticks) };
}

function airOf(config: SerialConfig, makeModule: () => FakeModule): Air {
  const plugs: FakePlug[] = [];
  const clock = steadyClock();
  const timeline = realTimeline(clock);
  return {
    open(listener) {
      const module = makeModule();
      module.baud = config.baud;
      const plug = new FakePlug(module);
      plugs.push(plug);
      return paced(listener, timeline, (own) =>
        openSerialRadio({
          config,
          profile: QUICK,
          listener: own,
          timeline,
          openPort: plug.open,
          firstRetryMs: 5,
          longestRetryMs: 20,
        }),
      );
    },
    fail: async () => {
      for (const plug of plugs) plug.unplug();
    },
    restore: async () => {
      for (const plug of plugs) plug.plug();
    },
    async dispose() {
      timeline.close();
      clock.close();
    },
  };
}

/**
 * The suite hands over fifty frames at once; a slow radio keeps eight of them. So while the link is up,
 * what comes in a burst is handed over one at a time, as the protocol does.
 */
function paced(
  listener: RadioListener,
  timeline: Timeline,
  open: (listener: RadioListener) => Radio,
): Radio {
  const burst: Uint8Array[] = [];
  let isUp = false;
  let isPausing = false;
  const radio = open({
    ...listener,
    onLink(up, reason) {
      isUp = up;
      if (!up) burst.length = 0;
      listener.onLink(up, reason);
    },
  });
  const next = () => {
    const frame = burst.shift();
    isPausing = false;
    if (frame === undefined) return;
    radio.send(frame);
    pause();
  };
  const pause = () => {
    if (!isPausing) timeline.at(timeline.nowMs + 3, next);
    isPausing = true;
  };
  return {
    mtuBytes: radio.mtuBytes,
    send(frame) {
      if (isUp && isPausing) burst.push(frame);
      else radio.send(frame);
      pause();
    },
    close() {
      burst.length = 0;
      return radio.close();
    },
  };
}

radioContract('a transparent module', async () => {
  const ether = new FakeEther();
  return airOf(configOf('plain', AT), () => new FakePlain(ether));
});

radioContract('a transparent module that echoes', async () => {
  const ether = new FakeEther();
  const config = configOf('plain', { ...AT, lines: { aux: 'cts' } });
  return airOf(config, () => Object.assign(new FakePlain(ether), { hasEcho: true }));
});

radioContract('a REYAX module', async () => {
  const ether = new FakeEther();
  return airOf(configOf('reyax', AT), () => new FakeReyax(ether));
});

radioContract('an XBee', async () => {
  const ether = new FakeEther();
  return airOf(configOf('xbee', AT), () => new FakeXbee(ether));
});
