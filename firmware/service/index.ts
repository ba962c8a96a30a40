/** Entry point for running under systemd. */

export { startMonitorService } from './monitor-service.ts';
