/**
 * Entry point for the names and defaults that the command line needs to parse its options. Every
 * command loads this file, so it must not export anything that pulls in the YAML parser or zod.
 */

export {
  defaultTimingOf,
  isTransparent,
  MODULE_NAMES,
  type ModuleName,
  selectorOf,
} from '../radio/serial/modules.ts';
export { parseBrokerUrl } from '../settings/broker-url.ts';
export {
  DEFAULT_PROFILE,
  DEFAULT_STATE,
  MAX_BODY_SPEED,
  scaledTimingText,
} from '../settings/defaults.ts';
export { suggestion } from '../settings/nearest.ts';
export { inline, withoutSecrets } from '../settings/path.ts';
export { NOTIFY_FORMATS } from '../settings/webhook-url.ts';
export { DERIVED_UDP, HUB_URL, UDP_PORT } from './hub-defaults.ts';
