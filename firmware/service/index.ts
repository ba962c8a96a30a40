/** Entry point for running under systemd. */

export { bootId, EVIDENCE_FILES, type EvidenceEntry, parseEvidence } from './evidence-file.ts';
export { findUndervoltageFlag } from './evidence-recorder.ts';
export { startMonitorService } from './monitor-service.ts';
