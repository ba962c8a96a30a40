/** Short formats for durations, counts and phases, shared by the page and the terminal. */

// The page may not import `src` itself.
export { errorMessage, plural } from '../../src/runtime/format.ts';
export { waitText } from '../../src/runtime/reason-text.ts';

/** `45 s`, `3:20`, `2 h 05`, `3 d 4 h`. */
export function formatDuration(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000));
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes}:${two(seconds % 60)}`;
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return `${hours} h ${two(minutes % 60)}`;
  return `${Math.floor(hours / 24)} d ${hours % 24} h`;
}

function two(value: number): string {
  return String(value).padStart(2, '0');
}

const PHASES: Readonly<Record<string, string>> = {
  working: 'at work',
  requesting: 'asks',
  waiting: 'waits',
  approaching: 'drives in',
  charging: 'charges',
  leaving: 'drives off',
  parked: 'parked',
  fault: 'fault',
  free: 'free',
  leased: 'taken',
  held: 'out of service',
  draining: 'closing',
};

/** The display label for a robot's phase or a pad's state. */
export function phaseLabel(phase: string | null): string {
  if (phase === null) return 'not known';
  return Object.hasOwn(PHASES, phase) ? PHASES[phase]! : phase;
}
