/**
 * The doctor's tests of the broker features that a swarm relies on, beyond delivering a message.
 * Robots can charge without them, so a missing feature is a warning.
 */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { swarmCommand, version } from '../../firmware/index.ts';
import {
  largestPayload,
  newProbeTopic,
  type ProbeTarget,
  raiseSizeLimit,
  shownUrl,
} from '../../firmware/mqtt/index.ts';
import { discoveryOf, serialNumber } from '../../firmware/telemetry/index.ts';
import { CHUNK_BYTES, CHUNK_OVERHEAD_BYTES } from '../../firmware/update/index.ts';
import { hasController, listedRobots } from '../../src/protocol/index.ts';
import { MAX_COBS_BYTES } from '../../src/wire/cobs.ts';
import { testDot, testMqtt5, testQos, testRetained, testWill } from '../broker/features.ts';
import type { BrokerLogin } from './broker.ts';
import { type Row, warn } from './row.ts';

export interface BrokerUses {
  readonly radio: boolean;
  readonly telemetry: boolean;
}

export interface FeatureReport {
  /** The features that work, for the broker's own row. */
  readonly passed: readonly string[];
  readonly warnings: readonly Row[];
}

/** A feature's name if it works, a warning if it does not, and null if it could not be tested. */
type Finding = string | Row | null;

interface Broker {
  readonly target: ProbeTarget;
  readonly shown: string;
  newTopic(): string;
}

interface MessageSize {
  readonly what: string;
  readonly bytes: number;
}

/** Upper estimates of the JSON that real members and monitors publish. */
const STATE_BYTES = { base: 800, perPad: 150, perRobot: 16 };
const VIEW_BYTES = { base: 2000, perMember: 1000, max: 256 * 1024 };

export async function testFeatures(
  config: SwarmConfig,
  url: string,
  { swarm, id, credentials }: BrokerLogin,
  uses: BrokerUses,
): Promise<FeatureReport> {
  const broker: Broker = {
    target: { url, credentials },
    shown: shownUrl(url),
    newTopic: () => newProbeTopic(swarm, id),
  };
  const tests: Promise<Finding | Finding[]>[] = uses.telemetry
    ? [retainedAndWills(broker), vda5050(broker, config)]
    : [];
  if (uses.telemetry && config.telemetry?.homeAssistant) tests.push(mqtt5Finding(broker.target));
  const findings = (await Promise.all([...tests, messageSize(broker, config, uses)])).flat();
  return {
    passed: findings.filter((finding) => typeof finding === 'string'),
    warnings: findings.filter((finding) => typeof finding === 'object' && finding !== null),
  };
}

async function retainedAndWills({ target, shown, newTopic }: Broker): Promise<Finding[]> {
  const support = await testRetained(target, newTopic());
  if (support === null) return [];
  const findings: Finding[] = [];
  const add = (detail: string, hint: string) =>
    findings.push(warn('telemetry', `${shown} ${detail}`, hint));
  if (!support.byName)
    add(
      'does not store retained messages, so a newly started monitor shows a member only after its next status update',
      'enable retained messages on the broker (Mosquitto: retain_available)',
    );
  else if (!support.canClear)
    add(
      `does not clear retained messages, so roost clean has no effect, and a test message remains under ${newTopic().replace(/[^/]+$/, '')}`,
      'configure the broker to accept empty retained messages',
    );
  else if (!support.byWildcard)
    add(
      'delivers retained messages only by exact topic, not by wildcard',
      `Roost works around this for current members; to clear a former member, run: ${swarmCommand('clean', '--member ID')}`,
    );
  else findings.push('retained messages');

  // The test of the will stores a message, which must not stay.
  const canRetain = support.byName && support.canClear;
  const will = await testWill(target, newTopic(), canRetain);
  const late = 'the monitor reports a crashed member only when its status update is overdue';
  if (will === 'refused' || will === 'lost')
    add(
      `${will === 'refused' ? 'refuses' : 'does not publish'} last wills, so ${late}`,
      'allow last wills on the broker, and check its access list',
    );
  else if (will === 'live' && canRetain)
    add(
      'does not retain last wills, so a crashed member still appears online to clients that connect later',
      'keep roost monitor running, so that it receives last wills as they are published',
    );
  else if (will !== null) findings.push('last wills');
  return findings;
}

export async function mqtt5Finding(target: ProbeTarget): Promise<Finding> {
  const isAccepted = await testMqtt5(target);
  if (isAccepted !== false) return isAccepted && 'MQTT 5';
  return warn(
    'telemetry',
    `${shownUrl(target.url)} refuses MQTT 5, which Home Assistant requires from its release 2027.1`,
    'use a broker with MQTT 5, such as Mosquitto 2; roost init --mosquitto DIR writes its configuration',
  );
}

async function vda5050(
  { target, shown, newTopic }: Broker,
  { swarm, roster, telemetry }: SwarmConfig,
): Promise<Finding[]> {
  const [robot] = listedRobots(roster);
  if (!telemetry?.vda5050 || robot === undefined) return [];
  const serial = serialNumber(swarm, robot.id, telemetry.vda5050SerialNumber);
  const [dot, hasQos] = await Promise.all([
    serial.includes('.') ? testDot(target, newTopic()) : 'unchanged',
    testQos(target, newTopic()),
  ]);
  const effect = dot === 'changed' ? 'replaces the dot in' : 'refuses';
  return [
    dot === 'changed' || dot === 'refused'
      ? warn(
          'telemetry',
          `${shown} ${effect} VDA 5050 topics with the serial number ${serial}, so a fleet manager will not see the robots`,
          'choose a serial number without a dot: telemetry: { vda5050SerialNumber: "%swarm_%id" }',
        )
      : dot && 'VDA 5050 topics',
    hasQos || dot === null
      ? null
      : warn(
          'telemetry',
          `${shown} refuses last wills with QoS 1, which VDA 5050 specifies for its connection topic`,
          'allow QoS 1 on the broker (Mosquitto: max_qos)',
        ),
  ];
}

async function messageSize(
  { target, shown, newTopic }: Broker,
  config: SwarmConfig,
  uses: BrokerUses,
): Promise<Finding[]> {
  const sizes = [
    ...(uses.radio ? [{ what: 'radio frames', bytes: MAX_COBS_BYTES }] : []),
    ...(uses.telemetry ? telemetrySizes(config) : []),
  ].sort((a, b) => b.bytes - a.bytes);
  const needed = sizes[0]!.bytes;
  const limit = await largestPayload(target, newTopic(), needed);
  if (limit === null) return [];
  if (limit === needed) return [`messages of ${needed} bytes`];
  const tooLarge = sizes
    .filter(({ bytes }) => bytes > limit)
    .map(({ what, bytes }) => `${what} (about ${bytes} bytes)`);
  return [
    warn(
      uses.telemetry ? 'telemetry' : 'radio',
      `${shown} limits messages to about ${limit} bytes, which is too small for ${tooLarge.join(', ')}`,
      raiseSizeLimit(needed),
    ),
  ];
}

function telemetrySizes({ swarm, roster, telemetry, update }: SwarmConfig): MessageSize[] {
  const robots = listedRobots(roster);
  const { pads } = roster;
  const state =
    STATE_BYTES.base + STATE_BYTES.perPad * pads.length + STATE_BYTES.perRobot * robots.length;
  const view = VIEW_BYTES.base + VIEW_BYTES.perMember * (robots.length + pads.length);
  const sizes = [
    { what: 'member states', bytes: state },
    { what: "the monitor's hub/state", bytes: Math.min(view, VIEW_BYTES.max) },
  ];
  if (update !== null)
    sizes.push({ what: 'full-size update chunks', bytes: CHUNK_BYTES + CHUNK_OVERHEAD_BYTES });
  if (!telemetry?.homeAssistant) return sizes;
  const members = [
    ...robots.map(({ id }) => ({ swarm, id, kind: 'robots' as const })),
    ...pads.filter(hasController).map(({ id }) => ({ swarm, id, kind: 'pads' as const })),
  ];
  const announcements = members.map((member) => {
    const { topic, payload } = discoveryOf({ member, via: telemetry.gateway, version });
    return Buffer.byteLength(topic + JSON.stringify(payload));
  });
  return [
    ...sizes,
    { what: 'Home Assistant discovery messages', bytes: Math.max(...announcements) },
  ];
}
