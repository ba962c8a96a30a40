/** The attempts of an entry. Each ENTER is one, and its answers repeat these fields. */

/**
 * Why a docked robot is on the pad. One that tops up gives way to a waiting robot soon, and one
 * that stands by, fully charged, gives way immediately.
 */
const PAD_USES = ['charge', 'top-up', 'standby'] as const;
export type PadUse = (typeof PAD_USES)[number];

export interface Attempt {
  /** Counts from 1 within the entry. A REFUSE that answers no ENTER has 0. */
  readonly attempt: number;
  /** The robot is on the pad, and asks for the docked lease. */
  readonly isDocked?: true;
  /** Absent for a charge. */
  readonly use?: Exclude<PadUse, 'charge'>;
}

/** The fields that an answer repeats. */
export function attemptOf({ attempt, isDocked, use }: Attempt): Attempt {
  return { attempt, ...(isDocked && { isDocked }), ...(use && { use }) };
}

const DOCKED = 2 ** 30;
const USE = 2 ** 28;

/**
 * The one number that every release knows an attempt by: on the wire, on disk, and for the order of
 * the answers. Only those three places may use it.
 */
export function packAttempt({ attempt, isDocked, use }: Attempt): number {
  return attempt + (isDocked ? DOCKED : 0) + PAD_USES.indexOf(use ?? 'charge') * USE;
}

/** Bits without a meaning stay in `attempt`, so that an answer repeats them. */
export function unpackAttempt(packed: number): Attempt {
  const use = PAD_USES[Math.floor((packed % DOCKED) / USE)] ?? 'charge';
  const facts = {
    ...(packed >= DOCKED && { isDocked: true as const }),
    ...(use !== 'charge' && { use }),
  };
  return { attempt: packed - packAttempt({ attempt: 0, ...facts }), ...facts };
}
