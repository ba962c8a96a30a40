/** broadcast: one frame reaches all. unicast: each receiver needs one of its own. */
export const MEDIA = ['broadcast', 'unicast'] as const;

export type Medium = (typeof MEDIA)[number];
