/**
 * The VDA 5050 status feed of one robot: connection and state for a fleet tool, and the few instant
 * actions that apply to charging. It is not a compliant implementation (docs/run/vda5050.md).
 *
 * The feed has its own connection, because a connection has only one last will and the member's
 * telemetry already uses one.
 */

import type { VdaVersion } from '../../config/swarm-config.ts';
import { type ClusterLinkOptions, isCluster, openClusterLink } from '../../mqtt/cluster-link.ts';
import { startInterval, systemTimers } from '../../platform/timer.ts';
import type { CommandOutcome } from '../command.ts';
import type { Telemetry, TelemetryPlatform } from '../telemetry.ts';
import { dialectOf } from './dialect.ts';
import { instantActionsHandler } from './handle-instant-actions.ts';
import { headerSource } from './header.ts';
import { InstantActionTracker } from './instant-action-tracker.ts';
import { parseObject } from './instant-actions.ts';
import { MessageErrors } from './message-errors.ts';
import { RefusalLog } from './refusal-log.ts';
import { type RobotFacts, robotFacts } from './robot-facts.ts';
import { stateMessage } from './state-message.ts';
import { serialNumber, vdaTopics } from './topics.ts';

export interface VdaFeedOptions extends Pick<ClusterLinkOptions, 'url' | 'credentials'> {
  readonly version: VdaVersion;
  readonly swarm: string;
  /** The id of a robot. Pads have no feed. */
  readonly id: string;
  /** The setting `telemetry.vda5050SerialNumber`. */
  readonly serialTemplate?: string | undefined;
  /** Executes a command. A throw or a rejection is answered as an error. */
  readonly onCommand: (verb: 'charge' | 'release') => CommandOutcome | Promise<CommandOutcome>;
  readonly log: { info(message: string): void; warn(message: string): void };
  /** Milliseconds since 1970. */
  readonly wallMs: () => number;
  /** Defaults to the system's. */
  readonly platform?: TelemetryPlatform | undefined;
  /** For tests and slow networks. */
  readonly timing?: ClusterLinkOptions['timing'] & VdaTiming;
}

interface VdaTiming {
  readonly stateEveryMs?: number;
  readonly stateGapMs?: number;
}

/** The standard requires a state at least every 30 s. This leaves room for a slow network. */
const STATE_EVERY_MS = 25_000;
/** The minimum time between two states, since the standard asks to limit traffic. */
const STATE_GAP_MS = 250;
/** After a refusal is logged, further ones are only counted for this long. */
const REFUSALS_QUIET_MS = 10_000;
const BACKLOG_BYTES = 64 * 1024;
const REFUSAL = 'orders are not taken: this is a status feed of a robot that goes by itself';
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

  const errors = new MessageErrors(dialect);
  const tracker = new InstantActionTracker(({ actionId, actionType }, reason) => {
    errors.add('chargingFailed', reason, { actionId, actionType });
  });
  const refusals = new RefusalLog(
    (message) => log.warn(`VDA 5050: ${message}`),
    REFUSALS_QUIET_MS,
    timers,
  );
  let facts: RobotFacts | null = null;
  /** The body of the last state that was sent, or null when another is due. */
  let shown: string | null = null;
  let gap: unknown = null;
  let up = false;
  let closed = false;

  const connectionText = (connectionState: string) =>
    JSON.stringify({ ...connectionHeader(), connectionState });

  const sayOnline = () => link.assure(topics.connection, connectionText('ONLINE'));

  const showState = () => {
    if (facts === null || !up) return;
    const body = stateMessage(dialect, {
      facts,
      actions: tracker.states,
      actionsFull: tracker.isFull,
      messageErrors: errors.all,
    });
    const text = JSON.stringify(body);
    if (text === shown) return;
    const message = JSON.stringify({ ...stateHeader(), ...body });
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
      log.info(`VDA 5050: connected as ${header.serialNumber}`);
      sayOnline();
      shown = null;
      showState();
    },
    onDown(reason) {
      up = false;
      log.warn(`VDA 5050: ${reason}`);
    },
    onMessage(topic, payload, retained) {
      if (closed) return;
      if (topic === topics.connection) {
        const message = parseObject(payload);
        const isWill =
          typeof message !== 'string' && message.connectionState === dialect.connectionBroken;
        if (isWill && !retained) sayOnline();
        return;
      }
      const isOrder = topic === topics.order;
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
    shown = null;
    showState();
  };
  const stopRefresh = startInterval(timers, refresh, timing.stateEveryMs ?? STATE_EVERY_MS);

  return {
    state(state) {
      if (closed) return;
      const isFirst = facts === null;
      facts = robotFacts(id, state);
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
