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
}

/** Returns null for a malformed payload. */
export function readUpdateBoard(payload: Uint8Array): UpdateBoard | null {
  if (payload.length > 1024) return null;
  try {
    const { v, arch, version, release, publicKey } = JSON.parse(Buffer.from(payload).toString());
    const isValid =
      v === 1 &&
      [arch, version, publicKey].every((text) => typeof text === 'string') &&
      (release === null || typeof release === 'string');
    return isValid ? { v, arch, version, release, publicKey } : null;
  } catch {
    return null;
  }
}
