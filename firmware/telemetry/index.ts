/**
 * Entry point for the telemetry topics, commands and reports that host tools share with members.
 */

export { serialNumber } from '../settings/serial-number.ts';
export type { SignedName } from '../settings/swarm-config.ts';
export { chargePayloadOf } from './charge-order.ts';
export { type CommandReply, parseCommand } from './command.ts';
export { commandSigner } from './command-signer.ts';
export { mustBeSigned } from './command-verifier.ts';
export { gatewayTimes } from './gateway/gateway-times.ts';
export { homeAssistantAnnouncer } from './home-assistant/announcer.ts';
export { discoveryOf, discoveryTopic } from './home-assistant/discovery.ts';
export { buttonCommands } from './home-assistant/entities.ts';
export {
  PROBLEM_REFRESH_MS,
  problemSensorDiscovery,
  problemSensorTopics,
} from './home-assistant/problem-sensor.ts';
export { memberOrderText } from './member-order.ts';
export type { ListenAddress } from './metrics.ts';
export { OutputClient } from './output/client.ts';
export { STATE_EXPIRY_MS, STATE_REFRESH_MS } from './state-publisher.ts';
export { telemetryUrls } from './telemetry-url.ts';
export {
  availabilityTopic,
  commandTopic,
  DISCOVERY_FILTER,
  HOME_ASSISTANT_STATUS,
  numberingTopic,
  stateTopic,
  type TopicOwner,
} from './topics.ts';
export { VDA_COMMANDS } from './vda5050/handle-instant-actions.ts';
export { vdaOwnerOf, vdaRetainedTopics, vdaTopics } from './vda5050/topics.ts';
