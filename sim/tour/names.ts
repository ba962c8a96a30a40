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
  elections: 'leader election after the leader crashes',
  loss: 'the cost of retransmitting lost frames',
  leases: 'leases and fencing tokens when the lease holder freezes',
  drift: 'how clock drift affects lease expiry',
  detectors: 'failure detectors, false suspicions and duplicate leaders',
  quorums: 'the size and availability of quorum systems',
  partitions: 'which side makes progress during a network partition',
  policies: 'queue policies over one week of a busy fleet (takes a few minutes)',
  deadlock: 'deadlock prevention when robots need two resources',
} as const;

export type Topic = keyof typeof TOPICS;

/** broadcast: one frame reaches all stations. unicast: each receiver needs a separate frame. */
export const MEDIA = ['broadcast', 'unicast'] as const;

export type Medium = (typeof MEDIA)[number];
