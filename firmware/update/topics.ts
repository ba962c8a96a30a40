/** The topics of an update, all below those of its member (docs/run/update-over-mqtt.md). */

import { memberTopic, type TopicOwner } from '../telemetry/topics.ts';

/** The first three are for the member to hear, the others are the member's own. */
export const UPDATE_TOPICS = ['order', 'chunk', 'abort', 'want', 'progress', 'board'] as const;
export type UpdateTopic = (typeof UPDATE_TOPICS)[number];

export const HEARD_BY_MEMBER = ['order', 'chunk', 'abort'] as const;
export const SAID_BY_MEMBER = ['want', 'progress', 'board'] as const;
/** Of those, what the broker keeps. */
export const RETAINED_UPDATE_TOPICS = ['progress', 'board'] as const;

export function updateTopic(owner: TopicOwner, topic: UpdateTopic): string {
  return `${memberTopic(owner)}/update/${topic}`;
}
