/**
 * Flashes an Arduino: probes the current firmware, connects to the boot loader, compares, writes,
 * verifies, and probes the new firmware.
 *
 * The boot loader is never overwritten, so a failed attempt can always be repeated.
 */

import { describe, type Identity } from '../../../hardware/link/identity.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { type BootLoader, type BootLoaderTimeouts, connectBootLoader } from './boot-loader.ts';
import { type OpenBoardPort, reopening } from './port.ts';
import { type ProbeResult, probeFirmware } from './probe.ts';
import { type Image, PAGE_BYTES } from './stk500-client.ts';

export type Step = 'look' | 'reach' | 'compare' | 'write' | 'verify' | 'ask';

export interface ProgramOptions {
  readonly path: string;
  readonly image: Image;
  /** The name that the new firmware must report, such as `RoostFirmata`. Null skips the check. */
  readonly expected: string | null;
  /** Writes nothing, but still resets the board. */
  readonly dryRun: boolean;
  /** Overwrites any firmware without asking, even an identical one. */
  readonly force: boolean;
  /** Asks whether a firmware that does not speak Firmata may be overwritten. */
  readonly confirm: () => Promise<boolean>;
  readonly openPort: OpenBoardPort;
  /** Timeouts for the Firmata probe and the boot loader. Tests shorten them. */
  readonly timeouts?: BootLoaderTimeouts & { readonly lookMs: number };
  /** Called at the start of each step, and as bytes are transferred. */
  readonly onProgress: (step: Step, doneBytes: number, ofBytes: number) => void;
  /** Called as soon as the existing firmware is known. */
  readonly onFound: (found: ExistingFirmware) => void;
}

export interface ExistingFirmware extends ProbeResult {
  /** True if the flash is blank; null if that is not known yet. */
  readonly empty: boolean | null;
}

export interface ProgramResult {
  /** The previous firmware. */
  readonly found: ExistingFirmware;
  readonly bootLoader: { readonly baud: number; readonly chip: string };
  /** `same` means that the board already had this firmware. */
  readonly did: 'written' | 'same' | 'nothing';
  /** The identity that the firmware reports afterwards. */
  readonly now: Identity | null;
}

/** Probe timeout for the new firmware. A boot loader may wait before starting it. */
const NEW_FIRMWARE_MS = 15_000;

/** Rejects with FlashError, or with a user-readable error if the port fails. */
export async function program(options: ProgramOptions): Promise<ProgramResult> {
  const { path, image, openPort, dryRun, force, onProgress, onFound } = options;
  onProgress('look', 0, 0);
  const probed = await probeFirmware(path, openPort, options.timeouts?.lookMs);
  if (probed.identity !== null) onFound({ ...probed, empty: false });

  let bootLoader = await reach(options, probed);
  let found: ExistingFirmware = { ...probed, empty: false };
  let same = false;
  try {
    if (image.length > bootLoader.room) {
      throw new FlashError(
        'refused',
        `the firmware is too large: ${image.length} bytes, but the board at ${path} has room for ${bootLoader.room}; nothing was written`,
      );
    }
    const there = await matchingBytes(bootLoader, options, 'compare');
    same = there === image.length;
    if (probed.identity === null) {
      const firstPage = await bootLoader.client.readPage(0);
      found = { ...probed, empty: firstPage.every((byte) => byte === 0xff) };
      onFound(found);
    }
    // Matching first pages are left from an interrupted attempt.
    const known = probed.identity !== null || found.empty || there >= PAGE_BYTES || force;
    if (!known && !dryRun) {
      // The boot loader would time out during the prompt, so reconnect afterwards.
      await bootLoader.client.leave();
      if (!(await options.confirm()))
        throw new FlashError(
          'refused',
          `the board at ${path} contains unknown firmware, which may be a sketch that you want to keep; nothing was written. ` +
            'Use --force to overwrite it',
        );
      bootLoader = await reach(options, probed);
    }
    if (!dryRun && (!same || force)) {
      await write(bootLoader, options);
      await verify(bootLoader, options);
    }
  } finally {
    await bootLoader.client.leave();
  }
  const { baud, chip } = bootLoader;
  const about = { found, bootLoader: { baud, chip } };
  if (dryRun) return { ...about, did: 'nothing', now: probed.identity };
  const did = same && !force ? 'same' : 'written';
  if (did === 'same' && probed.identity !== null) return { ...about, did, now: probed.identity };
  onProgress('ask', 0, 0);
  return { ...about, did, now: await ask(options) };
}

async function reach(options: ProgramOptions, probed: ProbeResult): Promise<BootLoader> {
  const { path, openPort, timeouts, onProgress } = options;
  onProgress('reach', 0, 0);
  const silent = silence(path, probed);
  return connectBootLoader(path, reopening(openPort), silent, timeouts);
}

function silence(path: string, { identity }: ProbeResult): string {
  if (identity !== null) {
    return (
      `the board at ${path} is running ${describe(identity)}, but its boot loader is not responding; nothing was written. ` +
      'Try again, and press the reset button when "connecting to the boot loader" appears. For boards other than ' +
      'the Uno and Nano (such as the Mega or Leonardo), use the Arduino IDE'
    );
  }
  return (
    `no Arduino Uno or Nano boot loader responded at ${path}; nothing was written. Check that this port is the Arduino ` +
    'and not the radio module. For other boards (such as the Mega or Leonardo), use the Arduino IDE'
  );
}

async function write(
  { client }: BootLoader,
  { path, image, onProgress }: ProgramOptions,
): Promise<void> {
  for (let at = 0; at < image.length; at += PAGE_BYTES) {
    onProgress('write', at, image.length);
    try {
      await client.writePage(at, image.subarray(at, at + PAGE_BYTES));
    } catch {
      throw new FlashError(
        'unreachable',
        `the board at ${path} stopped responding after ${at} of ${image.length} bytes were written${because(client.lost)}. The ` +
          'firmware is incomplete, but the boot loader is intact; run the same command again',
      );
    }
  }
  onProgress('write', image.length, image.length);
}

async function verify(bootLoader: BootLoader, options: ProgramOptions): Promise<void> {
  const { path, image, onProgress } = options;
  const matching = await matchingBytes(bootLoader, options, 'verify');
  if (matching === image.length) return onProgress('verify', image.length, image.length);
  throw new FlashError(
    'unreachable',
    `verification of the board at ${path} failed at byte ${matching}. The boot loader is intact; ` +
      'run the same command again, and replace the USB cable or the board if the error persists',
  );
}

/** The number of image bytes in flash before the first one that differs. */
async function matchingBytes(
  { client }: BootLoader,
  { path, image, onProgress }: ProgramOptions,
  step: 'compare' | 'verify',
): Promise<number> {
  const hint = step === 'compare' ? 'nothing was written' : 'run the same command again';
  for (let at = 0; at < image.length; at += PAGE_BYTES) {
    onProgress(step, at, image.length);
    const page = await client.readPage(at).catch(() => {
      throw new FlashError(
        'unreachable',
        `the board at ${path} stopped responding after ${at} of ${image.length} bytes were read${because(client.lost)}; ${hint}`,
      );
    });
    for (let i = 0; i < PAGE_BYTES; i += 1) if (page[i] !== image[at + i]) return at + i;
  }
  return image.length;
}

function because(lost: string | null): string {
  return lost === null ? '' : ` (${lost})`;
}

async function ask(options: ProgramOptions): Promise<Identity | null> {
  const { path, expected, openPort, timeouts } = options;
  const { identity } = await probeFirmware(
    path,
    reopening(openPort),
    timeouts?.lookMs ?? NEW_FIRMWARE_MS,
  );
  if (expected === null || identity?.name.replace(/\.(ino|cpp)$/, '') === expected) return identity;
  const says =
    identity === null ? 'does not respond' : `identifies itself as ${describe(identity)}`;
  throw new FlashError(
    'unreachable',
    `the firmware was written to ${path} and verified, but the board ${says} (expected ${expected}); ` +
      'unplug and reconnect the board, then run the same command with --dry-run',
  );
}
