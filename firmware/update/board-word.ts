/** What a member that takes updates says of itself, retained: so that whoever sends one knows what fits. */

export interface UpdateBoard {
  readonly v: 1;
  /** As Debian calls it. */
  readonly arch: string;
  /** Of Roost, as it runs. */
  readonly version: string;
  /** As `/opt/roost/releases` calls it; null for a member that runs otherwise. */
  readonly release: string | null;
  /** Whose updates it takes, as the swarm file has it. */
  readonly publicKey: string;
}

/** Null for what is none. */
export function readUpdateBoard(payload: Uint8Array): UpdateBoard | null {
  if (payload.length > 1024) return null;
  try {
    const { v, arch, version, release, publicKey } = JSON.parse(Buffer.from(payload).toString());
    const isSound =
      v === 1 &&
      [arch, version, publicKey].every((text) => typeof text === 'string') &&
      (release === null || typeof release === 'string');
    return isSound ? { v, arch, version, release, publicKey } : null;
  } catch {
    return null;
  }
}
