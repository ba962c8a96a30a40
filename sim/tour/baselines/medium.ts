/** broadcast: one frame reaches all stations. unicast: each receiver needs a separate frame. */
export const MEDIA = ['broadcast', 'unicast'] as const;

export type Medium = (typeof MEDIA)[number];
