/** Moves a value exponentially towards a target, for a number of time constants. */
export function approach(value: number, target: number, timeConstants: number): number {
  return value + (1 - Math.exp(-timeConstants)) * (target - value);
}
