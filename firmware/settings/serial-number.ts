/** Expands `telemetry.vda5050SerialNumber`, which the loader validates without loading the feed. */

/** Swarm and member names contain no dot, so this is unique across the swarms on a broker. */
export const DEFAULT_SERIAL_TEMPLATE = '%swarm.%id';

export function serialNumber(
  swarm: string,
  id: string,
  template = DEFAULT_SERIAL_TEMPLATE,
): string {
  return template.replace(/%swarm|%id/g, (name) => (name === '%id' ? id : swarm));
}
