/**
 * The retained message in which a member publishes its zone's numbering. Any client
 * may publish there, so the message is signed with the swarm key.
 */

import { timingSafeEqual } from 'node:crypto';
import { parseJson, valueAt } from '../../src/common/json.ts';
import { FLAG, fields, oneOf, TEXT } from '../../src/common/shape.ts';
import { type KeyRing, type RingKey, sendingKey } from '../../src/wire/keyring.ts';
import { nodeCrypto } from '../platform/crypto.ts';
import { attempt } from '../platform/errors.ts';
import { isNumbering, type KnownNumbering } from '../settings/numbering.ts';
import type { Publish, TelemetryExtension } from './extension.ts';
import { numberingTopic, type TopicOwner } from './topics.ts';

export interface NumberingReport extends KnownNumbering {
  /** The member runs on a flashed board, so the report is of interest while it is offline too. */
  readonly isDeployed: boolean;
}

/** The member that publishes a report. */
export interface Reporter extends TopicOwner {
  readonly zone: string;
}

/** More than the largest zone needs. */
const MAX_BYTES = 32 * 1024;
const SIGNATURE_BYTES = 16;
const MESSAGE = fields({ status: oneOf('ok'), given: FLAG, deployed: FLAG, signature: TEXT });

const utf8 = new TextEncoder();

export function reportText(report: NumberingReport, by: Reporter, ring: KeyRing): string {
  const { members, isGiven: given, isDeployed: deployed } = report;
  const signature = signatureOf(report, by, sendingKey(ring).key);
  return JSON.stringify({ status: 'ok', members, given, deployed, signature });
}

/** Null unless the payload is a valid report that `by` has signed with one of these keys. */
export function parseReport(
  payload: Uint8Array,
  by: Reporter,
  ring: KeyRing,
): NumberingReport | null {
  if (payload.length > MAX_BYTES) return null;
  const value = parseJson(Buffer.from(payload).toString());
  const message = MESSAGE.read(value);
  const members = valueAt(value, ['members']);
  if (message === undefined || !isNumbering(members)) return null;
  const report = { members, isGiven: message.given, isDeployed: message.deployed };
  const claimed = utf8.encode(message.signature);
  const isSignedWith = ({ key }: RingKey): boolean => {
    const expected = utf8.encode(signatureOf(report, by, key));
    return claimed.length === expected.length && timingSafeEqual(claimed, expected);
  };
  // Members with deeply nested unknown fields cannot be encoded.
  return attempt(() => ring.keys.some(isSignedWith)) ? report : null;
}

function signatureOf(report: NumberingReport, by: Reporter, swarmKey: Uint8Array): string {
  const key = nodeCrypto.hkdfSha256(swarmKey, utf8.encode('roost numbering 1'), 32);
  const signed = [by.swarm, by.zone, by.id, report.members, report.isGiven, report.isDeployed];
  const mac = nodeCrypto.hmacSha256(key, utf8.encode(JSON.stringify(signed)));
  return Buffer.from(mac.subarray(0, SIGNATURE_BYTES)).toString('hex');
}

/** Keeps a member's report on the broker up to date. */
export class NumberingPublisher implements TelemetryExtension {
  private readonly by: Reporter;
  private readonly source: NumberingSource;
  private publish: Publish | null = null;
  /** What the broker has. The report changes only with the roster version and the key. */
  private published: string | null = null;

  constructor(by: Reporter, source: NumberingSource) {
    this.by = by;
    this.source = source;
  }

  onState(): void {
    const { by, source } = this;
    const edition = `${source.version()} ${source.ring().sendingId}`;
    if (this.publish === null || edition === this.published) return;
    const report = source.report();
    if (report === null || this.publish(numberingTopic(by), reportText(report, by, source.ring())))
      this.published = edition;
  }

  onUp(publish: Publish): void {
    this.publish = publish;
    this.published = null;
    this.onState();
  }

  close(): void {
    this.publish = null;
  }
}

export interface NumberingSource {
  /** The roster version. */
  version(): number;
  ring(): KeyRing;
  /** Null if the member has no numbering to report. */
  report(): NumberingReport | null;
}
