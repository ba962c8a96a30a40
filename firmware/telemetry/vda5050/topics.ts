/**
 * The topics of a robot's feed: interface/version/manufacturer/serial number/topic, as VDA 5050
 * suggests (2.1 section 6.3, 3.0 section 4.2).
 */

import { VDA_VERSIONS, type VdaVersion } from '../../config/swarm-config.ts';
import { dialectOf } from './dialect.ts';

export const MANUFACTURER = 'roost';

/**
 * The standard allows letters, digits and `_ . : -`. Swarm and member names contain no dot, so the
 * serial number is unique across the swarms on a broker.
 */
export function serialNumber(swarm: string, id: string): string {
  return `${swarm}.${id}`;
}

interface VdaTopics {
  /** Published and retained. Also the topic of the last will. */
  readonly connection: string;
  /** Published. */
  readonly state: string;
  /** Subscribed. */
  readonly instantActions: string;
  /** Subscribed only to refuse orders. */
  readonly order: string;
}

export function vdaTopics(version: VdaVersion, swarm: string, id: string): VdaTopics {
  const { topicRoot } = dialectOf(version);
  const base = `${topicRoot}/${MANUFACTURER}/${serialNumber(swarm, id)}`;
  return {
    connection: `${base}/connection`,
    state: `${base}/state`,
    instantActions: `${base}/instantActions`,
    order: `${base}/order`,
  };
}

/** The robot that a topic belongs to, in any version. Null if it is not one of Roost's topics. */
export function vdaOwnerOf(topic: string): { swarm: string; id: string } | null {
  for (const version of VDA_VERSIONS) {
    const root = `${dialectOf(version).topicRoot}/${MANUFACTURER}/`;
    if (!topic.startsWith(root)) continue;
    const [serial = '', ...rest] = topic.slice(root.length).split('/');
    const [swarm = '', id = '', ...more] = serial.split('.');
    if (swarm === '' || id === '' || more.length > 0 || rest.length !== 1) return null;
    return { swarm, id };
  }
  return null;
}

/** All topics on which a robot may have left a retained message, in any version. */
export function vdaRetainedTopics(swarm: string, id: string): string[] {
  return VDA_VERSIONS.map((version) => vdaTopics(version, swarm, id).connection);
}
