/** The arguments that `roost compare` accepts. Kept separate so that parsing loads no simulator. */

export const PROFILE_NAMES = [
  'lan',
  'hc12',
  'lora-sf7',
  'streetlights',
  'ar-room',
  'mars',
  'manet',
  'switch',
] as const;

export type ProfileName = (typeof PROFILE_NAMES)[number];

export const MAX_COMPARED = 128;

/**
 * The topics of docs/algorithms/tour.md. `elections` takes a profile, a medium and a size, and
 * `policies` takes a size. The others have no parameters.
 */
export const TOPICS = {
  elections: 'who leads when the leader is gone',
  loss: 'what it costs to repeat lost frames',
  leases: 'a robot stands still until its lease is over, and does not notice',
  drift: 'clocks that run at different rates, and when a lease is over',
  detectors: 'slow members are taken for dead, and two robots lead for ever',
  quorums: 'how many robots must agree, and how often too few are up',
  partitions: 'who may go on when a swarm is cut in two',
  policies: 'who charges next: a week of a busy fleet under each policy (some minutes)',
  deadlock: 'robots that need two things at once wait for each other',
} as const;

export type Topic = keyof typeof TOPICS;
