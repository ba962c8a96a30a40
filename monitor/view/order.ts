/** The order of ids (r2 before r10), shared by the page and the terminal. */

const names = new Intl.Collator('en', { numeric: true });

export function compareIds(a: string, b: string): number {
  return names.compare(a, b);
}
