/** Which files of a release are programs: the same rule as that of the guard, which sets the modes on a board. */
export function isProgram(path: string): boolean {
  return path.startsWith('bin/') || path === 'guard/slots';
}
