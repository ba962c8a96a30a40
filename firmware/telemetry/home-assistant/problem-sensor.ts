/** The discovery message of the swarm-wide problem sensor, which the monitor publishes. */

import type { Discovery } from './discovery.ts';
import { availabilityAt, ON_OFF, slug } from './entity.ts';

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
          default_entity_id: `binary_sensor.${slug(`${swarm}_problem`)}`,
          name: 'Problem',
          device_class: 'problem',
          availability: availabilityAt(availability),
          state_topic: state,
          value_template: "{{ 'ON' if value_json.problem else 'OFF' }}",
          ...ON_OFF,
          json_attributes_topic: state,
          expire_after: EXPIRE_AFTER_SECONDS,
        },
      },
    },
  };
}
