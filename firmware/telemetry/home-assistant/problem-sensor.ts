/** The discovery message of the swarm-wide problem sensor, which the monitor publishes. */

import type { Discovery } from './discovery.ts';

interface ProblemSensorTopics {
  readonly discovery: string;
  readonly state: string;
  readonly availability: string;
}

/** How often the monitor repeats the sensor's state. */
export const PROBLEM_REFRESH_MS = 30_000;
/** A monitor that dies together with its broker leaves no last will, so the state also expires. */
const EXPIRE_AFTER_SECONDS = (3.5 * PROBLEM_REFRESH_MS) / 1000;

/** The device id has a form that differs from a member's `SWARM_ID`, so no member id is reserved. */
export function problemSensorTopics(swarm: string): ProblemSensorTopics {
  return {
    discovery: `homeassistant/device/roost-${swarm}/config`,
    state: `roost/${swarm}/hub/problem`,
    availability: `roost/${swarm}/hub/problem/availability`,
  };
}

export function problemSensorDiscovery(swarm: string, version: string): Discovery {
  const { discovery, state, availability } = problemSensorTopics(swarm);
  const objectId = `${swarm}_problem`.toLowerCase().match(/[a-z0-9]+/g)!;
  return {
    topic: discovery,
    payload: {
      device: {
        identifiers: [`roost-${swarm}`],
        name: swarm,
        manufacturer: 'Roost',
        model: 'Swarm',
        sw_version: version,
      },
      origin: { name: 'Roost', sw_version: version },
      components: {
        problem: {
          platform: 'binary_sensor',
          unique_id: `roost-${swarm}-problem`,
          default_entity_id: `binary_sensor.${objectId.join('_')}`,
          name: 'Problem',
          device_class: 'problem',
          availability: [
            { topic: availability, payload_available: 'online', payload_not_available: 'offline' },
          ],
          state_topic: state,
          value_template: "{{ 'ON' if value_json.problem else 'OFF' }}",
          payload_on: 'ON',
          payload_off: 'OFF',
          json_attributes_topic: state,
          expire_after: EXPIRE_AFTER_SECONDS,
        },
      },
    },
  };
}
