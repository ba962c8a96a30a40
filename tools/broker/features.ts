/**
 * Tests of the broker features that telemetry relies on. Each uses one private topic, on which it
 * leaves no retained message. A test resolves to null if even a plain message does not come back.
 */

import {
  acceptsWill,
  Probe,
  type ProbeMessage,
  type ProbeTarget,
} from '../../firmware/mqtt/index.ts';

/** A cluster needs time to store or remove a retained message. */
const SETTLE_MS = 2000;
/** How long a retained message may take after the subscription has been shown to work. */
const STRAGGLER_MS = 100;
const WILL_MS = 3000;

interface RetainedSupport {
  readonly byName: boolean;
  readonly byWildcard: boolean;
  readonly canClear: boolean;
}

export function testRetained(target: ProbeTarget, topic: string): Promise<RetainedSupport | null> {
  return withProbe(target, topic, async (probe) => {
    // This also finds a broker that closes the connection, before anything is stored.
    probe.publish(topic, '', true);
    if (!(await probe.echo(topic))) return { byName: false, byWildcard: false, canClear: false };
    probe.publish(topic, 'doctor', true);
    const byName = await becomes(true, probe, topic);
    const byWildcard = byName && (await isRetained(probe, topic, topic.replace(/[^/]+$/, '+')));
    probe.publish(topic, '', true);
    // A broker may refuse the wildcard by closing the connection, and then the will clears.
    const canClear = !probe.isOpen || (await becomes(false, probe, topic));
    return { byName, byWildcard, canClear };
  });
}

/** `live`: the will reaches current subscribers, but does not replace the retained message. */
type WillSupport = 'retained' | 'live' | 'lost' | 'refused';

/** The will is an empty retained message, so it leaves nothing behind however late it arrives. */
export function testWill(
  target: ProbeTarget,
  topic: string,
  canRetain: boolean,
): Promise<WillSupport | null> {
  return withProbe(target, topic, async (probe) => {
    const victim = await Probe.open(target, emptyWill(topic, { retain: canRetain }));
    if (typeof victim === 'string') return 'refused';
    if (canRetain) {
      probe.publish(topic, 'doctor', true);
      await becomes(true, probe, topic);
    }
    victim.cut();
    const isWill = ({ payload }: ProbeMessage) => payload.length === 0;
    const hasArrived = await probe.until(() => probe.received.some(isWill), WILL_MS);
    const isStored = hasArrived && canRetain && (await becomes(false, probe, topic));
    if (canRetain) probe.publish(topic, '', true);
    if (!hasArrived) return 'lost';
    return isStored ? 'retained' : 'live';
  });
}

/** Whether the broker accepts a will with QoS 1, like that of the VDA 5050 feed. */
export function testQos(target: ProbeTarget, topic: string): Promise<boolean> {
  return acceptsWill(target, { ...emptyWill(topic, { retain: false }), qos: 1 });
}

/** Brokers refuse a version in many ways, so a refusal counts only if MQTT 3.1.1 then connects. */
export async function testMqtt5(target: ProbeTarget): Promise<boolean | null> {
  for (const version of [5, 4] as const) {
    const probe = await Probe.open(target, undefined, version);
    if (typeof probe === 'string') continue;
    await probe.close();
    return version === 5;
  }
  return null;
}

/** What becomes of a topic that contains a dot. */
export function testDot(
  target: ProbeTarget,
  topic: string,
): Promise<'unchanged' | 'changed' | 'refused' | null> {
  return withProbe(target, topic, async (probe) => {
    const dotted = `${topic}.dot`;
    if (!(await probe.subscribe(dotted)) || !(await probe.echo(dotted))) return 'refused';
    return probe.received.at(-1)!.topic === dotted ? 'unchanged' : 'changed';
  });
}

function emptyWill(topic: string, { retain }: { readonly retain: boolean }) {
  return { topic, payload: Buffer.alloc(0), qos: 0, retain } as const;
}

/** Runs `test` with a probe that is subscribed to `topic`. */
async function withProbe<T>(
  target: ProbeTarget,
  topic: string,
  test: (probe: Probe) => Promise<T>,
): Promise<T | null> {
  // The will clears the topic if the test is interrupted. Not every broker accepts it.
  const guarded = await Probe.open(target, emptyWill(topic, { retain: true }));
  const probe = typeof guarded === 'string' ? await Probe.open(target) : guarded;
  if (typeof probe === 'string') return null;
  try {
    return (await probe.subscribe(topic)) && (await probe.echo(topic)) ? await test(probe) : null;
  } finally {
    await probe.close();
  }
}

/** Whether the topic reaches the state of being retained, or not, in time. */
async function becomes(expected: boolean, probe: Probe, topic: string): Promise<boolean> {
  // The broker has handled the last message once a later one is back.
  await probe.echo(topic);
  const endMs = performance.now() + SETTLE_MS;
  do if ((await isRetained(probe, topic, topic)) === expected) return probe.isOpen;
  while (probe.isOpen && performance.now() < endMs);
  return false;
}

/** Whether a new subscription to `filter` delivers a retained message. It replaces that to `topic`. */
async function isRetained(probe: Probe, topic: string, filter: string): Promise<boolean> {
  const first = probe.received.length;
  const hasArrived = () =>
    probe.received
      .slice(first)
      .some((message) => message.retained && message.topic === topic && message.payload.length > 0);
  await probe.unsubscribe(topic);
  if (await probe.subscribe(filter)) await probe.echo(topic);
  const result = await probe.until(hasArrived, STRAGGLER_MS);
  if (filter !== topic) {
    await probe.unsubscribe(filter);
    await probe.subscribe(topic);
  }
  return result;
}
