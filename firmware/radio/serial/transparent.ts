/**
 * The driver for transparent modules, which transmit whatever arrives at their UART and output
 * whatever they receive: HC-12, E22, E32, SiK radios and ESP-NOW bridges.
 *
 * These modules have no framing, so frames are delimited with COBS. They do not report the end of a
 * transmission either, so it is computed, or read from AUX if that pin is wired.
 */

import type { Airtime } from '../../../src/radio/airtime.ts';
import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import { equalBytes } from '../../../src/wire/bytes.ts';
import { CobsReader, encodeCobs, MAX_COBS_FRAME_BYTES } from '../../../src/wire/cobs.ts';
import { type ModuleDriver, type Session, type SessionEvents, uartOf } from './driver.ts';
import { Inbox, type ModuleSetupContext } from './inbox.ts';
import type { ModuleKind, PortConfig, PortFile, Settings } from './module-kind.ts';
import type { InputLine, OutputLine, Port } from './port.ts';

/** The COBS overhead per packet that src/radio/profiles.ts assumes. */
const COBS_BYTES = 3;

export interface TransparentConfig<Module = { readonly kind: string }> extends PortConfig {
  readonly driver: 'transparent';
  readonly module: Module;
  /** The input line that AUX is wired to. AUX is high while the module has nothing to send. */
  readonly auxLine: InputLine | null;
}

/** A module's resolved settings. One that is null is absent from the file. */
export type ModuleSettings<Kind extends string, Own extends Settings> = { readonly kind: Kind } & {
  readonly [Key in keyof Own]: Own[Key]['example'] | null;
};

/** What a module with `setPins` has in addition. Without the line, it cannot be configured. */
export interface Wired {
  readonly setLine: OutputLine | null;
}

/** What distinguishes one transparent module from the others. */
interface TransparentKind<Module extends { readonly kind: string }, Own extends Settings>
  extends Omit<
    ModuleKind<TransparentConfig<NoInfer<Module>>, Own>,
    'driver' | 'protocol' | 'configOf' | 'open'
  > {
  /** The module's key in modules.ts. */
  readonly kind: NoInfer<Module>['kind'];
  /** Applies the settings. Resolves to an error message, or to null on success. */
  setUp(settings: Module, context: ModuleSetupContext): Promise<string | null>;
}

type SetUp = (context: ModuleSetupContext) => Promise<string | null>;

/** Completes the record of a module that uses the transparent driver. */
export function transparentKind<Module extends { readonly kind: string }, Own extends Settings>({
  kind,
  setUp,
  ...record
}: TransparentKind<Module, Own>): ModuleKind<TransparentConfig<Module>, Own> {
  const settingsOf = (file: PortFile): unknown => ({
    kind,
    ...(record.setPins && { setLine: file.lines?.set ?? null }),
    ...Object.fromEntries(
      Object.keys(record.settings).map((key) => [key, Reflect.get(file, key) ?? null]),
    ),
  });
  return {
    ...record,
    driver: 'transparent',
    protocol: 'raw bytes',
    configOf: (file, port) => ({
      driver: 'transparent',
      ...port,
      module: settingsOf(file) as Module,
      auxLine: file.lines?.aux ?? null,
    }),
    open: (config, profile, timeline) =>
      transparentDriver(config, (context) => setUp(config.module, context), profile, timeline),
  };
}

/** A module that Roost does not configure: an ESP-NOW bridge, or a module set up by hand. */
export const PLAIN = transparentKind({
  kind: 'plain',
  label: 'a plain module',
  defaultBaud: 9600,
  settings: {},
  defaultTiming: () => 'hc12',
  setUp: async (_: { readonly kind: 'plain' }) => null,
});

/** `airtime` at another bit rate. A LoRa air time has no bit rate and is returned unchanged. */
export function withRate(airtime: Airtime, bitsPerSecond: number | null): Airtime {
  return airtime.kind === 'bits' && bitsPerSecond !== null
    ? { ...airtime, bitsPerSecond }
    : airtime;
}

function transparentDriver(
  config: TransparentConfig,
  setUp: SetUp,
  given: SharedProfile,
  timeline: Timeline,
): ModuleDriver {
  const mtuBytes = Math.min(given.mtuBytes, MAX_COBS_FRAME_BYTES);
  const uart = uartOf(given, { baud: config.baud, framingBytes: 0, onAir: true });
  return {
    mtuBytes,
    profile: { ...given, uart, mtuBytes: encodedBytes(mtuBytes) },
    completion: config.auxLine === null ? 'computed' : 'signalled',
    pack: encodeCobs,
    begin: (port, events) => transparentSession({ config, setUp, port, timeline, events }),
  };
}

function encodedBytes(frameBytes: number): number {
  return Math.max(frameBytes + COBS_BYTES, encodeCobs(new Uint8Array(frameBytes).fill(1)).length);
}

interface SessionOptions {
  readonly config: TransparentConfig;
  readonly setUp: SetUp;
  readonly port: Port;
  readonly timeline: Timeline;
  readonly events: SessionEvents;
}

function transparentSession({ config, setUp, port, timeline, events }: SessionOptions): Session {
  const { baud, auxLine } = config;
  const reader = new CobsReader();
  const echoes = new Echoes();
  const inbox = new Inbox(timeline);
  const watch = baudWatch(timeline, events.onNotice);
  let stopPolling = (): void => {};
  let isReady = false;
  const onFrame = (frame: Uint8Array): void => {
    watch.frame();
    if (echoes.isEcho(frame)) events.onDrop('echo', frame.length);
    else events.onFrame(frame, frame.length + COBS_BYTES);
  };
  return {
    async ready() {
      const error =
        (await setUp({ port, inbox, baud })) ?? (await (auxLine && checkAux(port, auxLine)));
      inbox.end();
      isReady = true;
      return error;
    },
    onData(bytes) {
      if (!isReady) return inbox.push(bytes);
      watch.countBytes(bytes.length);
      reader.push(bytes, onFrame, events.onDrop);
    },
    put(packed) {
      echoes.sent(packed);
      port.write(packed);
      stopPolling();
      if (auxLine) stopPolling = awaitIdle(port, auxLine, timeline, events.onFinished);
    },
    end() {
      inbox.end();
      stopPolling();
    },
  };
}

/** An error message if the line cannot be read, otherwise null. */
async function checkAux(port: Port, line: InputLine): Promise<string | null> {
  if ((await port.readLine(line)) !== null) return null;
  return `cannot read AUX: the serial port has no ${line.toUpperCase()} line; remove lines.aux, or use an adapter that has this line`;
}

const POLL_INTERVAL_MS = 5;
/** The pin falls some milliseconds after the first byte. */
const FIRST_POLL_MS = 10;
/** Six seconds of polling. The transmit queue has moved on by then. */
const MAX_POLLS = 1200;

/**
 * Polls a module's AUX pin, which is low while the module has data to send (E22-900T22S user
 * manual, 5.6.2). Node.js has no event for a change of a control line.
 *
 * A high pin means that the module's buffer is empty, not that the frame has left the antenna. The
 * transmit queue therefore also computes the air time, and waits for the later of the two.
 *
 * Call it when the module gets a frame. Returns a function that stops polling.
 */
function awaitIdle(port: Port, line: InputLine, timeline: Timeline, onIdle: () => void) {
  let isStopped = false;
  const poll = (inMs: number, polls: number): void =>
    timeline.at(timeline.nowMs + inMs, async () => {
      if (isStopped) return;
      const isLow = await port.readLine(line);
      if (isStopped || polls >= MAX_POLLS) return;
      if (isLow === false) onIdle();
      else poll(POLL_INTERVAL_MS, polls + 1);
    });
  poll(FIRST_POLL_MS, 0);
  return (): void => {
    isStopped = true;
  };
}

/** A few frames' worth. Less may be noise on an idle channel. */
const ENOUGH_BYTES = 200;
/** Longer than a burst from another system. */
const LONG_MS = 10_000;
/** After a silence this long, the count starts again. */
const FORGET_MS = 60_000;

const NO_FRAMES = 'the radio is receiving data but no valid frames; check the baud rate';

/**
 * Warns when bytes keep arriving but contain no frame. Usually the port's baud rate differs from
 * the module's, or another system uses the channel.
 */
function baudWatch(timeline: Timeline, notify: (text: string) => void) {
  let bytes = 0;
  let sinceMs = 0;
  let lastMs = 0;
  /** There is at most one warning between two frames. */
  let hasWarned = false;
  return {
    countBytes(count: number): void {
      const { nowMs } = timeline;
      if (nowMs - lastMs > FORGET_MS) bytes = 0;
      if (bytes === 0) sinceMs = nowMs;
      lastMs = nowMs;
      bytes += count;
      if (hasWarned || bytes < ENOUGH_BYTES || nowMs - sinceMs < LONG_MS) return;
      hasWarned = true;
      notify(NO_FRAMES);
    },
    frame(): void {
      bytes = 0;
      hasWarned = false;
    },
  };
}

/** An echo comes within a frame or two. */
const REMEMBERED_FRAMES = 8;

/**
 * Recognizes this member's own frames when the medium returns them, as some bridges and two-ended
 * wires do.
 *
 * Frames of different members always differ (source, sequence number and tag), so a frame that
 * equals a recently sent one is an echo.
 */
export class Echoes {
  private readonly frames: Uint8Array[] = [];

  /** Remembers a COBS-encoded frame. */
  sent(packed: Uint8Array): void {
    this.frames.push(packed);
    if (this.frames.length > REMEMBERED_FRAMES) this.frames.shift();
  }

  /** Whether this member sent the frame. Each sent frame matches only once. */
  isEcho(frame: Uint8Array): boolean {
    if (this.frames.length === 0 || frame.length === 0) return false;
    const packed = encodeCobs(frame);
    const index = this.frames.findIndex((own) => equalBytes(own, packed));
    if (index === -1) return false;
    this.frames.splice(index, 1);
    return true;
  }
}
