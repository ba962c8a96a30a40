/** The kind of a machine. */

/** Of this one, as Debian calls it. */
export function archOf(nodeArch: string = process.arch): string {
  return nodeArch === 'x64' ? 'amd64' : nodeArch;
}
