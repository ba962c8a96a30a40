/** The doctor's rows for a zone's links and telemetry brokers, and its verdict on redundancy. */

import { existsSync } from 'node:fs';
import {
  configError,
  IDENTICAL_ID,
  type LinkConfig,
  type SwarmConfig,
} from '../../firmware/config/index.ts';
import { swarmCommand } from '../../firmware/index.ts';
import {
  ADMINISTRATOR_USER,
  brokerCredentials,
  MONITOR_USER,
  shownUrl,
} from '../../firmware/mqtt/index.ts';
import { radioBrokerUrls } from '../../firmware/radio/index.ts';
import { plural } from '../../src/common/format.ts';
import { memberIds } from '../../src/protocol/index.ts';
import { brokerUrlsOf } from '../broker/hub-settings.ts';
import type { RunningMember } from './board/installed.ts';
import { type BrokerLogin, brokerRow, brokersApart } from './broker.ts';
import { type FeatureReport, testFeatures } from './broker-features.ts';
import { type MemberProcess, whoRuns } from './machine.ts';
import { echoRow } from './radio-echo.ts';
import { failed, ok, type Row, warn } from './row.ts';
import { udpRow } from './udp.ts';

/** Broker users that are not members. */
export const NO_MEMBERS: readonly string[] = [MONITOR_USER, ADMINISTRATOR_USER];

const SEE_LOG = "check the member's log for the cause: journalctl -u roost-robot -u roost-pad";
const UNBLOCK_UDP =
  "allow the port of radio.udp in each board's firewall, and turn off client isolation in the access point";

interface LinkTest {
  /** The member or broker user whose credentials and ports are tested. */
  readonly as: string | null;
  /** The member that runs as this board's service. */
  readonly service: RunningMember | null;
}

interface LinkRows {
  readonly rows: readonly Row[];
  /** The swarm has redundancy, and a member still has a working link. */
  readonly isDegraded: boolean;
}

/** Runs all tests in parallel. Throws ConfigError. */
export async function linkRows(config: SwarmConfig, test: LinkTest): Promise<LinkRows> {
  const { links, timing } = config;
  const ids = [...memberIds(config.roster), ...NO_MEMBERS];
  if (config.anonymous) ids.push(IDENTICAL_ID);
  if (test.as !== null && !ids.includes(test.as))
    throw configError(`--as ${test.as}`, 'unknown member', `use one of: ${ids.join(', ')}`);
  const radioUrls = radioBrokerUrls(links);
  const nodeUrls = config.telemetry?.urls ?? [];
  const urls = brokerUrlsOf(config);
  const login = urls.length === 0 ? null : brokerLogin(config, ids, test.as);
  // A broker that serves both radio and telemetry is tested once.
  const brokers = new Map(
    urls.map((url) => {
      const uses = [radioUrls.includes(url) && 'radio', nodeUrls.includes(url) && 'telemetry'];
      const tested = brokerRow(uses.filter(Boolean).join(', '), url, login!, timing.slotMs);
      return [url, tested.then((row) => (nodeUrls.includes(url) ? withHubFix(row, config) : row))];
    }),
  );
  const [radios, nodes] = await Promise.all([
    Promise.all(links.map((link) => brokers.get(link.mqtt ?? '') ?? directRow(config, link, test))),
    Promise.all(nodeUrls.map((url) => brokers.get(url)!)),
  ]);
  const tested = radios.filter((row) => row !== null);
  // The nodes of a cluster have the same features, so one of them is enough.
  const node = nodeUrls.find((_, index) => nodes[index]!.status !== 'fail');
  const features = new Map<Row, FeatureReport>();
  await Promise.all(
    [...brokers].map(async ([url, pending]) => {
      const row = await pending;
      const uses = { radio: radioUrls.includes(url), telemetry: url === node };
      if (row.status !== 'fail' && (uses.radio || uses.telemetry))
        features.set(row, await testFeatures(config, url, login!, uses));
    }),
  );
  const verdicts = [
    ...(links.length > 1 ? [linksVerdict(links, tested)] : []),
    ...(nodes.length > 1 ? [await clusterVerdict(nodeUrls, nodes, login!)] : []),
  ];
  const isUsable = (rows: readonly Row[]) => rows.some(({ status }) => status !== 'fail');
  return {
    rows: [
      ...[...new Set([...tested, ...nodes])].flatMap((row) => withFeatures(row, features.get(row))),
      ...verdicts,
    ],
    isDegraded: verdicts.length > 0 && isUsable(tested),
  };
}

function withHubFix(row: Row, { hub }: SwarmConfig): Row {
  if (hub === undefined || row.status !== 'fail') return row;
  const fix = `check that ${hub} is on, and restore its broker from your computer with: ${swarmCommand('flash', '--all')}`;
  return { ...row, mend: fix };
}

function withFeatures(row: Row, report: FeatureReport | undefined): Row[] {
  const { passed = [], warnings = [] } = report ?? {};
  const detail = passed.length === 0 ? row.detail : `${row.detail}; passed: ${passed.join(', ')}`;
  return [{ ...row, detail }, ...warnings];
}

/** Null if the row of the running member already covers the link. */
async function directRow(
  config: SwarmConfig,
  link: LinkConfig,
  { as, service }: LinkTest,
): Promise<Row | null> {
  const id = as === null || NO_MEMBERS.includes(as) ? null : as;
  const isOnlyLink = config.links.length === 1;
  const processOf = async (member: string): Promise<MemberProcess | null> => {
    if (member === service?.id) return { pid: Number(service.health.pid) };
    // The doctor creates no state folder, and its row `state` reports one that is unusable.
    return existsSync(config.state) ? whoRuns(config.state, member).catch(() => null) : null;
  };
  if (link.udp !== undefined) {
    // Another link hides a blocked port, and only a service reports its lost links here.
    const row = await udpRow(config, {
      id,
      processOf,
      mustListen: !isOnlyLink && service === null,
      isBystander: config.hub !== undefined && service === null,
    });
    if (service?.health.blockedlinks?.split(',').includes('udp'))
      return warn(
        'radio',
        `${row.detail}; ${service.id} does not hear every member over UDP, so charging depends on the broker`,
        row.mend ?? UNBLOCK_UDP,
      );
    if (!service?.lostLinks.includes('udp')) return row;
    return failed('radio', `${row.detail}; ${service.id} has lost this link`, row.mend ?? SEE_LOG);
  }
  if (service?.lostLinks.includes('serial'))
    return failed('radio', `serial: ${service.id} has lost this link`, SEE_LOG);
  if (id === null) {
    const hint = 'specify the member on this machine with --as ID';
    return warn(
      'radio',
      'the radio module was not tested, because its port depends on the member',
      hint,
    );
  }
  // Only one process can open the module.
  if (isOnlyLink) return service === null ? echoRow(config, id) : null;
  if (service !== null)
    return ok('radio', `serial: ${service.id} is using the module and reports no errors`);
  if ((await processOf(id)) === null) return echoRow(config, id);
  return warn(
    'radio',
    `serial: not tested, because ${id} is running`,
    `stop ${id} first, or check its links with ${swarmCommand('top')}`,
  );
}

/** `rows` has one row for each link. */
function linksVerdict(links: readonly LinkConfig[], rows: readonly Row[]): Row {
  const left = rows.filter(({ status }) => status !== 'fail').length;
  const hint = 'see the radio checks above';
  if (left === 0) return warn('redundancy', `lost: none of the ${rows.length} links works`, hint);
  if (left < rows.length) {
    const state = left === 1 ? 'lost' : 'reduced';
    const failures = plural(rows.length - left, 'link');
    return warn('redundancy', `${state}: ${failures} of ${rows.length} failed`, hint);
  }
  // A broker with a warning is slow, but it has delivered messages.
  const doubts = rows.filter(
    ({ status }, at) => status === 'warn' && links[at]!.mqtt === undefined,
  );
  if (doubts.length > 0)
    return warn('redundancy', `not confirmed for ${doubts.length} of ${rows.length} links`, hint);
  return ok('redundancy', `intact: ${rows.length} links passed their tests`);
}

/** Each client uses one node, so nodes that share no messages would split the telemetry. */
async function clusterVerdict(
  urls: readonly string[],
  rows: readonly Row[],
  login: BrokerLogin,
): Promise<Row> {
  const up = urls.filter((_, index) => rows[index]!.status !== 'fail');
  const apart = up.length > 1 ? await brokersApart(up, login) : [];
  if (apart.length > 0)
    return warn(
      'cluster',
      `a message published at ${shownUrl(up[0]!)} did not reach ${apart.map(shownUrl).join(', ')}`,
      'telemetry.mqtt must list the nodes of one cluster; check the routes between them',
    );
  if (up.length === urls.length)
    return ok('cluster', `intact: ${urls.length} telemetry nodes share their messages`);
  const detail = `${urls.length - up.length} of ${urls.length} telemetry nodes failed`;
  return warn('cluster', detail, 'see the telemetry checks above');
}

/** Without `as`, logs in as the first of `ids` whose password is on this machine. */
function brokerLogin(config: SwarmConfig, ids: readonly string[], as: string | null): BrokerLogin {
  const { swarm, broker } = config;
  const isHere = (id: string) => existsSync(broker.passwordFile!.replaceAll('%id', id));
  const isOwn = [broker.user, broker.passwordFile].some((text) => text?.includes('%id'));
  const id = as ?? (broker.passwordFile === null ? null : ids.find(isHere)) ?? ids[0]!;
  return {
    swarm,
    id: as !== null || isOwn ? id : null,
    credentials: brokerCredentials(config, id),
  };
}
