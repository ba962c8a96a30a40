/**
 * The VDA 5050 status feed of one robot: connection and state for a fleet tool, and the few instant
 * actions that apply to charging. It is not a compliant implementation (docs/reference/vda5050.md).
 *
 * The feed has its own connection, because a connection has only one last will and the member's
 * telemetry already uses one.
 */

import { type ClusterLinkOptions, isCluster, openClusterLink } from '../../mqtt/cluster-link.ts';
import { startInterval, systemTimers } from '../../platform/timer.ts';
import { serialNumber } from '../../settings/serial-number.ts';
import type { VdaVersion } from '../../settings/swarm-config.ts';
import type { Telemetry, TelemetryOptions } from '../telemetry.ts';
import { dialectOf } from './dialect.ts';
import { type CommandRunner, instantActionsHandler } from './handle-instant-actions.ts';
import { InstantActionTracker } from './instant-action-tracker.ts';
import { parseObject } from './instant-actions.ts';
import { MessageErrors, refusalLog } from './message-errors.ts';
import { type RobotFacts, robotFacts } from './robot-facts.ts';
import { headerSource, stateMessage } from './state-message.ts';
import { vdaTopics } from './topics.ts';

export interface VdaFeedOptions
  extends Pick<TelemetryOptions, 'url' | 'credentials' | 'swarm' | 'log' | 'platform'> {
  readonly version: VdaVersion;
  /** The id of a robot. Pads have no feed. */
  readonly id: string;
  /** The setting `telemetry.vda5050SerialNumber`. */
  readonly serialTemplate?: string | undefined;
  /** Executes a command. A throw or a rejection is answered as an error. */
  readonly onCommand: CommandRunner;
  /** Milliseconds since 1970. */
  readonly wallMs: () => number;
  /** For tests and slow networks. */
  readonly timing?: TelemetryOptions['timing'] & { readonly stateGapMs?: number };
}

/** The standard requires a state at least every 30 s. This leaves room for a slow network. */
const STATE_EVERY_MS = 25_000;
/** The minimum time between two states, since the standard asks to limit traffic. */
const STATE_GAP_MS = 250;
/** After a refusal is logged, further ones are only counted for this long. */
const REFUSALS_QUIET_MS = 10_000;
const BACKLOG_BYTES = 64 * 1024;
const REFUSAL =
  'orders are not supported: this is a status feed, and the robot navigates autonomously';
const DOT_FIX =
  'set telemetry.vda5050SerialNumber to a template without a dot, such as "%swarm_%id"';
const MAX_ORDER_ID_CHARACTERS = 128;

const utf8 = new TextEncoder();

/** Connects, and reconnects until closed. Never throws. Events are not part of this feed. */
export function createVdaFeed(options: VdaFeedOptions): Telemetry {
  const { version, swarm, id, serialTemplate, log, wallMs, timing = {} } = options;
  const { timers = systemTimers } = options.platform ?? {};
  const dialect = dialectOf(version);
  const topics = vdaTopics(version, swarm, id, serialTemplate);
  const stateTopic = utf8.encode(topics.state);
  const header = {
    version: dialect.version,
    serialNumber: serialNumber(swarm, id, serialTemplate),
    wallMs,
  };
  const connectionHeader = headerSource(header);
  const stateHeader = headerSource(header);

  const warn = (message: string) => log.warn(`VDA 5050: ${message}`);
  const errors = new MessageErrors(dialect);
  const tracker = new InstantActionTracker((action, reason) =>
    errors.addForAction('chargingFailed', reason, action),
  );
  const refusals = refusalLog(warn, REFUSALS_QUIET_MS, timers);
  const [gauge, contact] = [new FlickerDetector(), new FlickerDetector()];
  let facts: RobotFacts | null = null;
  /** The last state that was sent, without its flickering readings; null when another is due. */
  let shown: string | null = null;
  let gap: unknown = null;
  let up = false;
  let closed = false;
  /** The serial number has a dot that this broker may not support, and the log does not say so yet. */
  let suspectsDot = header.serialNumber.includes('.');
  let wasUp = false;

  const warnOfDot = (symptom: string) => {
    if (suspectsDot) warn(`${symptom} ${header.serialNumber}; ${DOT_FIX}`);
    suspectsDot = false;
  };

  const connectionText = (connectionState: string) =>
    JSON.stringify({ ...connectionHeader(), connectionState });

  const sayOnline = () => link.assure(topics.connection, connectionText('ONLINE'));

  const bodyOf = (known: RobotFacts) =>
    stateMessage(dialect, {
      facts: known,
      actions: tracker.states,
      actionsFull: tracker.isFull,
      messageErrors: errors.all,
    });
  const showState = () => {
    if (facts === null || !up) return;
    const { available = '', unavailableReason = '' } = facts.availability;
    const steady = {
      ...facts,
      // The countdowns travel with the other changes.
      availability: { available, unavailableReason },
      battery: gauge.isFlickering && facts.battery !== null ? 0 : facts.battery,
      charging: !contact.isFlickering && facts.charging,
    };
    const text = JSON.stringify(bodyOf(steady));
    if (text === shown) return;
    const message = JSON.stringify({ ...stateHeader(), ...bodyOf(facts) });
    shown = link.publish(stateTopic, utf8.encode(message), false) ? text : null;
  };
  const showStateSoon = () => {
    if (closed) return;
    gap ??= timers.setTimeout(() => {
      gap = null;
      showState();
      // Retry if the link is congested. If it is down, `onUp` sends the state.
      if (shown === null && facts !== null && up) showStateSoon();
    }, timing.stateGapMs ?? STATE_GAP_MS);
  };
  const handleInstantActions = instantActionsHandler({
    dialect,
    serialNumber: header.serialNumber,
    tracker,
    errors,
    facts: () => facts,
    onCommand: options.onCommand,
    onChange: showStateSoon,
    onStateRequest() {
      shown = null;
    },
  });

  const connection: ClusterLinkOptions = {
    url: options.url,
    credentials: options.credentials,
    clientName: `roost-${swarm}-${id}-vda5050`,
    isOnly: true,
    // A node that the robot has left may publish its last will at any later time.
    topics: [
      topics.instantActions,
      topics.order,
      ...(isCluster(options.url) ? [topics.connection] : []),
    ],
    // Built for each connection, with a new header id and timestamp.
    will: () => ({
      topic: topics.connection,
      payload: connectionText(dialect.connectionBroken),
      qos: 1,
    }),
    backlogBytes: BACKLOG_BYTES,
    timing,
    onUp() {
      up = true;
      wasUp = true;
      log.info(`VDA 5050: connected as ${header.serialNumber}`);
      sayOnline();
      shown = null;
      showState();
    },
    onDown(reason, code) {
      up = false;
      warn(reason);
      // NATS 2.9 gives no reason: it closes a connection whose last will has a dot in its topic.
      if (!wasUp && code === 'busy')
        warnOfDot('if this persists, the broker may be rejecting the dot in the serial number');
    },
    onWarning: warn,
    onMessage(topic, payload, retained) {
      if (closed) return;
      // RabbitMQ turns a dot into a slash, so only the last level is reliable.
      if (!connection.topics.includes(topic))
        warnOfDot('the broker rewrites topics that contain the serial number');
      if (topic.endsWith('/connection')) {
        const message = parseObject(payload);
        const isWill =
          typeof message !== 'string' && message.connectionState === dialect.connectionBroken;
        if (isWill && !retained) sayOnline();
        return;
      }
      const isOrder = topic.endsWith('/order');
      const problem = isOrder
        ? refuseOrder(payload, errors)
        : handleInstantActions(payload, retained);
      if (problem !== null) refusals.note(`${isOrder ? 'order' : 'instantActions'}: ${problem}`);
      showStateSoon();
    },
  };
  const link = openClusterLink(connection, options.platform);

  const refresh = () => {
    // While a node fails, a cluster may lose retained messages.
    if (up && isCluster(options.url)) sayOnline();
    gauge.endPeriod();
    contact.endPeriod();
    shown = null;
    showState();
  };
  const stopRefresh = startInterval(timers, refresh, timing.stateEveryMs ?? STATE_EVERY_MS);

  return {
    state(state) {
      if (closed) return;
      const isFirst = facts === null;
      facts = robotFacts(id, state);
      if (facts.battery !== null) gauge.observe(Math.round(facts.battery));
      contact.observe(Number(facts.charging));
      tracker.follow(facts);
      if (isFirst) showState();
      showStateSoon();
    },
    event() {},
    async close() {
      if (closed) return;
      closed = true;
      stopRefresh();
      refusals.close();
      if (gap !== null) timers.clearTimeout(gap);
      showState();
      link.assure(topics.connection, connectionText('OFFLINE'));
      await link.close();
    },
  };
}

/**
 * Refuses an order with an error in the state, so that the fleet tool does not wait forever. Roost
 * shares pads and does not drive routes. Returns the reason, and never throws.
 */
function refuseOrder(payload: Uint8Array, errors: MessageErrors): string {
  const order = parseObject(payload);
  if (typeof order === 'string') {
    errors.add('malformed', order, { topic: 'order' });
    return order;
  }
  const { orderId, orderUpdateId } = order;
  const references: Record<string, string> = { topic: 'order' };
  if (typeof orderId === 'string')
    references.orderId = orderId.slice(0, MAX_ORDER_ID_CHARACTERS).toWellFormed();
  if (Number.isInteger(orderUpdateId)) references.orderUpdateId = String(orderUpdateId);
  errors.add('orderRefused', REFUSAL, references);
  return REFUSAL;
}

/** A charge cycle reverses the battery level twice. */
const MAX_REVERSALS = 3;

/**
 * Detects a reading that keeps changing direction, such as a noisy battery gauge or a loose charge
 * contact. The feed publishes such a reading only with its other changes and its periodic state.
 */
class FlickerDetector {
  private last: number | null = null;
  private direction = 0;
  private reversals = 0;
  private previousReversals = 0;

  /** Judged over this period and the previous one. */
  get isFlickering(): boolean {
    return this.reversals + this.previousReversals > MAX_REVERSALS;
  }

  observe(value: number): void {
    const direction = Math.sign(value - (this.last ?? value));
    this.last = value;
    if (direction === 0) return;
    if (direction === -this.direction) this.reversals += 1;
    this.direction = direction;
  }

  endPeriod(): void {
    this.previousReversals = this.reversals;
    this.reversals = 0;
  }
}
