/** The MQTT topics of an update, all under the member's topic (docs/reference/deployment.md). */

import { memberTopic, type TopicOwner } from '../telemetry/topics.ts';

/** The member subscribes to the first three and publishes the others. */
export const UPDATE_TOPICS = ['order', 'chunk', 'abort', 'want', 'progress', 'board'] as const;
type UpdateTopic = (typeof UPDATE_TOPICS)[number];

export const MEMBER_SUBSCRIBES = ['order', 'chunk', 'abort'] as const;
export const MEMBER_PUBLISHES = ['want', 'progress', 'board'] as const;
/** The member's topics that the broker retains. */
export const RETAINED_UPDATE_TOPICS = ['progress', 'board'] as const;

export function updateTopic(owner: TopicOwner, topic: UpdateTopic): string {
  return `${memberTopic(owner)}/update/${topic}`;
}
