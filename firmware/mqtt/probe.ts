/** A short-lived connection that tests what a broker accepts. */

import { randomBytes } from 'node:crypto';

/**
 * A new topic for test messages. `login` is the id whose broker user is used, or null for a shared
 * user. Every access list that Roost has written allows this topic.
 */
export function newProbeTopic(swarm: string, login: string | null): string {
  const nonce = randomBytes(4).toString('hex');
  return ['roost', swarm, 'doctor', ...(login === null ? [] : [login]), nonce].join('/');
}
