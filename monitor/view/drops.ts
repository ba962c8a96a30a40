/** Reasons for which the monitor drops a message. A healthy member causes none of them. */
export const DROP_REASONS = [
  'foreign-topic',
  'bad-id',
  'oversized',
  'not-utf8',
  'too-deep',
  'too-many-values',
  'not-json',
  'malformed',
  'wrong-sender',
  'too-many-members',
] as const;
export type DropReason = (typeof DROP_REASONS)[number];
