/** Short formats for durations, counts and phases, shared by the page and the terminal. */

// The page may not import `src` itself.
export { errorMessage, plural } from '../../src/runtime/format.ts';
export { exitText, waitText } from '../../src/runtime/reason-text.ts';

/** `45 s`, `3 min 20 s`, `12 min`, `2 h 05 min`, `3 d 4 h`. */
export function formatDuration(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000));
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 10 && seconds % 60 > 0) return `${minutes} min ${two(seconds % 60)} s`;
  if (minutes < 60) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return `${hours} h ${two(minutes % 60)} min`;
  return `${Math.floor(hours / 24)} d ${hours % 24} h`;
}

function two(value: number): string {
  return String(value).padStart(2, '0');
}

const PHASES: Readonly<Record<string, string>> = {
  working: 'Working',
  requesting: 'Requesting',
  waiting: 'Waiting',
  approaching: 'Docking',
  charging: 'Charging',
  leaving: 'Undocking',
  parked: 'Parked',
  fault: 'Fault',
  free: 'Free',
  leased: 'Occupied',
  held: 'Out of service',
  draining: 'Draining',
};

/** The display label for a robot's phase or a pad's state. */
export function phaseLabel(phase: string | null): string {
  if (phase === null) return 'Unknown';
  return Object.hasOwn(PHASES, phase) ? PHASES[phase]! : phase;
}

const MAX_NAMED = 4;

/** `r1`, `r1 and r2`, `r1, r2, r3, r4 and 5 more`. */
export function formatList(names: readonly string[]): string {
  const more = names.length > MAX_NAMED ? [`${names.length - MAX_NAMED} more`] : [];
  const parts = [...names.slice(0, MAX_NAMED), ...more];
  return parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
}
