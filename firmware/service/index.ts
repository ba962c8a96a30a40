/** Entry point for running under systemd. */

export { bootId, EVIDENCE_FILES, type EvidenceEntry, parseEvidence } from './evidence-file.ts';
export { startMonitorService } from './monitor-service.ts';
export { findUndervoltageFlag } from './undervoltage.ts';
