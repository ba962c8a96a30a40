/** Entry point for the simulator, which runs the reports and the gateway without a broker. */

export { type BareCommand, orderText } from '../commands.ts';
export { type RadioTelemetry, startRadioTelemetry } from './radio-telemetry.ts';
export { reportTimes } from './reports/times.ts';
