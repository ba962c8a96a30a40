/** CPU architecture names. */

/** The Debian name of a Node.js architecture; by default, of this machine. */
export function archOf(nodeArch: string = process.arch): string {
  return nodeArch === 'x64' ? 'amd64' : nodeArch;
}
