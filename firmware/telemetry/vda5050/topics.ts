/**
 * The topics of a robot's feed: interface/version/manufacturer/serial number/topic, as VDA 5050
 * suggests (2.1 section 6.3, 3.0 section 4.2).
 */

import { DEFAULT_SERIAL_TEMPLATE, serialNumber } from '../../settings/serial-number.ts';
import { VDA_VERSIONS, type VdaVersion } from '../../settings/swarm-config.ts';
import { dialectOf } from './dialect.ts';

export const MANUFACTURER = 'roost';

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

/** `template` is the setting `telemetry.vda5050SerialNumber`, here and below. */
export function vdaTopics(
  version: VdaVersion,
  swarm: string,
  id: string,
  template?: string,
): VdaTopics {
  const { topicRoot } = dialectOf(version);
  const base = `${topicRoot}/${MANUFACTURER}/${serialNumber(swarm, id, template)}`;
  return {
    connection: `${base}/connection`,
    state: `${base}/state`,
    instantActions: `${base}/instantActions`,
    order: `${base}/order`,
  };
}

/**
 * The robot that a topic with the default serial number belongs to, in any version; otherwise null.
 * A custom serial number may be another swarm's, so compare those with `vdaRetainedTopics`.
 */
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

/**
 * All topics on which a robot may have left a retained message: in any version, and with the
 * default serial number from before a template was set.
 */
export function vdaRetainedTopics(swarm: string, id: string, template?: string): string[] {
  const topics = [template, DEFAULT_SERIAL_TEMPLATE].flatMap((each) =>
    VDA_VERSIONS.map((version) => vdaTopics(version, swarm, id, each).connection),
  );
  return [...new Set(topics)];
}
