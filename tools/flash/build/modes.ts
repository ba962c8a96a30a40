/** Whether a release file is executable. The guard applies the same rule on the board. */
export function isProgram(path: string): boolean {
  return path.startsWith('bin/') || path === 'guard/slots';
}
