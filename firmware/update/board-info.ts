/**
 * The retained `board` message: a member that accepts updates describes itself, so that the sender
 * can choose a matching release.
 */

export interface UpdateBoard {
  readonly v: 1;
  /** Debian architecture name. */
  readonly arch: string;
  /** The running version of Roost. */
  readonly version: string;
  /** Folder name in `/opt/roost/releases`; null if the member does not run from a release. */
  readonly release: string | null;
  /** The trusted release key, as written in the swarm file. */
  readonly publicKey: string;
  /**
   * The id of the deployed program (board-program.ts), or null if there is none. Absent, like the
   * fields below, if the release cannot receive programs.
   */
  readonly program?: string | null;
  /** A checksum of the command that starts the program. */
  readonly command?: string | null;
  /** The digest of the configuration that was flashed (ROOST_CONFIGURATION). */
  readonly configuration?: string | null;
  /** Absent if the member cannot receive settings. */
  readonly settings?: BoardSettings | undefined;
}

export interface BoardSettings {
  /** Of the levels, schedule and names in effect. */
  readonly digest: string;
  /** An update must repeat this stamp, and exceed this serial. */
  readonly stamp: string;
  readonly serial: number;
  /** The digest of the rest of the configuration, if it is known. */
  readonly fixed: string | null;
}

/** Returns null for a malformed payload. */
export function readUpdateBoard(payload: Uint8Array): UpdateBoard | null {
  if (payload.length > 1024) return null;
  try {
    const value = JSON.parse(Buffer.from(payload).toString());
    const { v, arch, version, release, publicKey, program, command, configuration } = value;
    const isValid =
      v === 1 &&
      [arch, version, publicKey].every((text) => typeof text === 'string') &&
      (release === null || typeof release === 'string') &&
      [program, command, configuration].every((text) => typeof (text ?? '') === 'string');
    if (!isValid) return null;
    const settings = readBoardSettings(value.settings ?? {});
    return { v, arch, version, release, publicKey, program, command, configuration, settings };
  } catch {
    return null;
  }
}

function readBoardSettings({
  digest,
  stamp,
  serial,
  fixed = null,
}: BoardSettings): BoardSettings | undefined {
  const areTexts = [digest, stamp, fixed ?? ''].every((text) => typeof text === 'string');
  return areTexts && Number.isSafeInteger(serial) ? { digest, stamp, serial, fixed } : undefined;
}
