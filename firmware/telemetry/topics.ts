/** The topics of a member (docs/reference/mqtt.md). */

export interface TopicOwner {
  readonly swarm: string;
  readonly kind: 'robots' | 'pads';
  readonly id: string;
}

/** The common prefix of the member's topics. */
export function memberTopic({ swarm, kind, id }: TopicOwner): string {
  return `roost/${swarm}/${kind}/${id}`;
}

export function availabilityTopic(owner: TopicOwner): string {
  return `${memberTopic(owner)}/availability`;
}

export function stateTopic(owner: TopicOwner): string {
  return `${memberTopic(owner)}/state`;
}

export function commandTopic(owner: TopicOwner, verb: string): string {
  return `${memberTopic(owner)}/cmd/${verb}`;
}

/** Retained (numbering-report.ts). */
export function numberingTopic(owner: TopicOwner): string {
  return `${memberTopic(owner)}/numbering`;
}

/** Home Assistant publishes `online` here when it starts. */
export const HOME_ASSISTANT_STATUS = 'homeassistant/status';
/** Matches the announcement of every Home Assistant device. */
export const DISCOVERY_FILTER = 'homeassistant/device/+/config';
