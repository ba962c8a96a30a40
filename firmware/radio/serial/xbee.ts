/**
 * The Digi XBee with 802.15.4 firmware in API mode, where both data and commands travel in API
 * frames (Digi, "XBee/XBee-PRO S2C 802.15.4 RF Module User Guide", "Frame descriptions").
 *
 * Frames are broadcast and never acknowledged. The transmit status completes a transmission.
 */

import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import { CommandSession, RESTARTED } from './command-session.ts';
import { type ModuleDriver, uartOf } from './driver.ts';
import { encodeAscii, Inbox } from './inbox.ts';
import { COMMON, integerSetting, type ModuleKind, UINT16 } from './module-kind.ts';
import { encodeXbee, XbeeReader } from './xbee-frames.ts';
import { setUpXbee, type XbeeAsk, type XbeeConfig } from './xbee-setup.ts';

/** The maximum payload with the module's own header enabled (guide, "Maximum payload"). */
const MTU_BYTES = 100;
/** Start, length, type, id, address, options, checksum. */
const FRAMING_BYTES = 9;
const ANSWER_MS = 300;

const SEND = 0x01;
const COMMAND = 0x08;
const BROADCAST = [0xff, 0xff];
const NO_OPTIONS = 0;

/** The types of receive frames, each with the offset of its payload. */
const RECEIVED = new Map([
  [0x80, 11], // from a 64-bit address: type, address, strength, options
  [0x81, 5], // from a 16-bit address
  [0x90, 12], // newer firmware: type, both addresses, options
]);
const COMMAND_ANSWER = 0x88;
/** The types of transmit status frames, each with the offset of its status. */
const SENT = new Map([
  [0x89, 2],
  [0x8b, 5],
]);
const MODEM_STATUS = 0x8a;
const HARDWARE_RESET = 0x00;
const WATCHDOG_RESET = 0x01;

/** The only failure that messages name. Others appear as numbers (guide, "Transmit Status"). */
const CHANNEL_BUSY = 0x02;

const SETTINGS = {
  channel: COMMON.channel({ from: 11, to: 26 }),
  network: COMMON.network(UINT16),
  address: COMMON.address(UINT16),
  powerLevel: integerSetting('The transmit power level of an XBee, from 0 to 4.', 4, {
    from: 0,
    to: 4,
  }),
};

export const XBEE: ModuleKind<XbeeConfig, typeof SETTINGS> = {
  driver: 'xbee',
  protocol: 'XBee API frames',
  label: 'an XBee',
  // At the factory's 9600 baud, a frame would spend many times longer on the UART than on the air.
  defaultBaud: 115_200,
  settings: SETTINGS,
  defaultTiming: () => 'xbee',
  configOf: ({ channel = null, network = null, address = null, powerLevel = null }, port) => ({
    driver: 'xbee',
    ...port,
    module: { channel, network, address, powerLevel },
  }),
  open: xbeeDriver,
};

function xbeeDriver(config: XbeeConfig, given: SharedProfile, timeline: Timeline): ModuleDriver {
  const uart = uartOf(given, { baud: config.baud, framingBytes: FRAMING_BYTES, onAir: false });
  const mtuBytes = Math.min(given.mtuBytes, MTU_BYTES);
  return {
    mtuBytes,
    profile: { ...given, uart, mtuBytes },
    completion: 'signalled',
    pack: (frame) => frame,
    begin: (port, events) => new XbeeSession(config, port, timeline, events),
  };
}

class XbeeSession extends CommandSession<XbeeConfig, Uint8Array> {
  private readonly reader = new XbeeReader();
  private readonly inbox = new Inbox(this.timeline);
  private frameId = 0;
  private lastStatus = 0;

  async ready(): Promise<string | null> {
    const { port, inbox, ask } = this;
    const hasReceivedBytes = () => this.receivedBytes > 0;
    const error = await setUpXbee(this.config, { port, inbox, ask, hasReceivedBytes });
    inbox.end();
    this.isReady = true;
    return error;
  }

  private ask: XbeeAsk = async (name, value) => {
    const id = this.nextId();
    const command = encodeXbee(Uint8Array.from([COMMAND, id, ...encodeAscii(name), ...value]));
    // A late reply to an earlier command has another id.
    const data = await this.request(command, (reply) => reply[1] === id, ANSWER_MS);
    return data === null || data.length < 5 ? null : { status: data[4]!, value: data.slice(5) };
  };

  /** 1 to 255. Frame id 0 would suppress the reply. */
  private nextId(): number {
    this.frameId = (this.frameId % 255) + 1;
    return this.frameId;
  }

  onData(bytes: Uint8Array): void {
    this.receivedBytes += bytes.length;
    if (!this.isReady) this.inbox.push(bytes);
    this.reader.push(
      bytes,
      (data) => this.hear(data),
      (noise) => this.events.onDrop('malformed', noise),
    );
  }

  private hear(data: Uint8Array): void {
    const type = data[0]!;
    const received = RECEIVED.get(type);
    const sent = SENT.get(type);
    if (received !== undefined) {
      if (data.length > received) this.events.onFrame(data.slice(received), data.length - received);
      else this.events.onDrop('malformed', data.length);
    } else if (sent !== undefined && data.length > sent) this.hearSent(data[1]!, data[sent]!);
    else if (type === COMMAND_ANSWER) this.onReply?.(data);
    else if (type === MODEM_STATUS) this.hearStatus(data[1]);
  }

  private hearSent(id: number, status: number): void {
    if (id !== this.frameId) return;
    this.unansweredFrames = 0;
    if (status !== 0 && status !== this.lastStatus) {
      const why =
        status === CHANNEL_BUSY
          ? 'the channel is busy'
          : `the radio module reported transmit status ${status}`;
      this.events.onNotice(`cannot send a frame: ${why}`);
    }
    this.lastStatus = status;
    this.events.onFinished();
  }

  private hearStatus(status: number | undefined): void {
    const isReset = status === HARDWARE_RESET || status === WATCHDOG_RESET;
    if (this.isReady && isReset) this.events.onFailure(RESTARTED);
  }

  protected sendCommand(packed: Uint8Array): Uint8Array {
    return encodeXbee(Uint8Array.from([SEND, this.nextId(), ...BROADCAST, NO_OPTIONS, ...packed]));
  }

  override end(): void {
    this.inbox.end();
    super.end();
  }
}
