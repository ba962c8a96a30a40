/**
 * `roost flash ID --sd FOLDER`: prepares a Raspberry Pi OS card, so that the board becomes a member
 * on its first boot.
 *
 * All input is validated before the package is built and before anything is written.
 */

import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import {
  decodeText,
  MAX_SECRET_BYTES,
  readBytes,
  type SwarmConfig,
  shownPath,
  sshAddressOf,
} from '../../firmware/config/index.ts';
import { commandFor, quoted } from '../../firmware/index.ts';
import { formatBytes } from '../../src/common/format.ts';
import { askSecret } from '../cli/confirm.ts';
import { usageError } from '../cli/errors.ts';
import { NewSecrets } from '../hub/secrets.ts';
import { recordPlans, reviewMembers } from '../members/adopt-plans.ts';
import { flashAllCommand } from '../members/next-steps.ts';
import { hostnameProblem } from '../shell/host-names.ts';
import { isIdentical, knownAddress, rememberAddress } from '../shell/ssh/known-address.ts';
import { etcTar } from '../shell/tar-stream.ts';
import { DeploymentBase } from './base/deployment-base.ts';
import { type FlashOptions, type FlashRun, idOf } from './context.ts';
import type { Etc } from './etc/etc-files.ts';
import { nativeModuleProblems } from './program/native-modules.ts';
import { describeProgram, planProgram } from './program/transfer.ts';
import { type FlashResult, runAndReport } from './result.ts';
import { completeSecrets, etcOf, keepSecrets, reportFiles } from './run/load.ts';
import { confirmRemovals, surveyMembers } from './run/members.ts';
import { type Card, readCard } from './sd/card.ts';
import { type CardRequest, PAYLOAD_FOLDER, REPORT_NAME } from './sd/card-request.ts';
import { bytesOf, CARD_ARCH, type CardPlan, cardPackage, planCard } from './sd/plan.ts';
import {
  type CardSettings,
  cardAddress,
  checkHost,
  checkSsid,
  checkUser,
  countryOf,
  defaultLogin,
  ownTimeZone,
  reachesCard,
  readSshKeys,
  type Wifi,
  wifiOf,
} from './sd/settings.ts';
import { checkFreeSpace, writeCard } from './sd/write-card.ts';

/** A first boot, including joining the Wi-Fi, takes longer than a restart. */
const FIRST_WAIT_MS = 120_000;
const NEEDS_NETWORK =
  'the board needs internet access on its first boot to install the Python requirements, unless they are all local wheels';

export function run(command: FlashOptions): Promise<void> {
  return runAndReport(command, carryOut);
}

async function carryOut(flashRun: FlashRun): Promise<FlashResult> {
  const { options: command, reporter, signal } = flashRun;
  checkOptions(command);
  const read = (): Card => readCard(resolve(command.sd!), command.os ?? 'auto');
  if (command.status) return statusOf(read(), command.id);
  const id = idOf(command);
  const card = read();
  using secrets = new NewSecrets();
  completeSecrets(secrets, command);
  const checked = etcOf(command, id);
  const settings = await settingsOf(command, checked);
  const members = await surveyMembers(flashRun, checked.zones, []);
  await confirmRemovals(flashRun, reviewMembers(members));
  if (!command.dryRun) recordPlans(members, reporter.log);
  const etc = etcOf(command, id, undefined, checked.program);
  const program = planProgram(etc.program, null);
  const request: CardRequest = {
    id,
    settings,
    needs: etc.needs,
    package: await cardPackage(command, reporter),
    etcTar: etcTar([...etc.files, ...program.files]),
    job: `roost-${id}-${randomBytes(4).toString('hex')}`,
    waitMs: Math.max(command.waitMs, FIRST_WAIT_MS),
  };
  const plan = planCard(card, request, command.force === true);
  checkFreeSpace(card, plan);
  reportFiles(flashRun, [etc]);
  const target = { arch: CARD_ARCH, folder: dirname(etc.zones[0]!.file) };
  for (const problem of nativeModuleProblems(etc.program, target)) reporter.warn(problem);
  const misnamed = hostnameProblem(etc, settings.host);
  if (misnamed !== null)
    reporter.warn(`${misnamed}; change its address in radio, or --host so that they match`);
  const zone = etc.zones[0]!;
  const address = sshAddressOf(zone, id);
  if (address !== null && !reachesCard(address, settings))
    reporter.warn(
      `the SSH address ${address} may not reach this card; set "ssh: ${cardAddress(settings)}" for ${id} in ${command.config}`,
    );
  for (const moved of etc.moved) reporter.detail(moved);
  const isDry = command.dryRun === true;
  if (program.version !== null) reporter.detail(describeProgram(program, isDry));
  if (program.hasNewRequirements) reporter.warn(NEEDS_NETWORK);
  if (!isDry) {
    keepSecrets(secrets, flashRun);
    await writeCard(card, plan, { onBytes: reporter.onBytes, signal });
    new DeploymentBase(flashRun, zone).recordEtc(etc);
    if (!reachesCard(knownAddress(zone, id), settings))
      rememberAddress(zone, id, cardAddress(settings));
    const size = formatBytes(bytesOf(plan));
    reporter.log(`wrote and verified ${plan.files.length} files (${size})`);
    const config = plan.files.find(({ path }) => path === 'config.txt');
    if (config) reporter.log(`${config.path} now ${config.what}`);
    if (command.monitor && zone.hub !== id)
      reporter.log(
        `after the first boot, get the monitor's link with: ${commandFor('flash', id, '--status')}`,
      );
  }
  const text = isDry ? dryText(card, plan, id) : nextSteps(card, plan, id, settings, zone);
  return { ...documentOf(card, plan, request, isDry), program: program.version, text };
}

function checkOptions(command: FlashOptions): void {
  if (command.all)
    throw usageError(
      '--all cannot be used with --sd; write one card per member with roost flash ID --sd FOLDER',
    );
  if (command.rollback)
    throw usageError(
      `--rollback cannot be used with --sd; roll back a running board with ${commandFor('flash', command.id ?? 'ID', '--rollback')}`,
    );
  const wifiOnly = [
    ['--country', command.country],
    ['--wifi-password-file', command.wifiPasswordFile],
  ] as const;
  for (const [option, value] of wifiOnly)
    if (value !== undefined && command.wifi === undefined)
      throw usageError(`${option} requires --wifi NETWORK`);
  if (command.wifi !== undefined && command.country === undefined)
    throw usageError(
      '--wifi requires --country, for example --country DE; Raspberry Pi OS keeps Wi-Fi off until a country is set',
    );
}

async function settingsOf(
  command: FlashOptions,
  { id, address, zones }: Etc,
): Promise<CardSettings> {
  const login = defaultLogin(id, sshAddressOf(zones[0]!, id), address?.host);
  return {
    host: checkHost(command.host ?? login.host),
    user: checkUser(command.user ?? login.user),
    sshKeys: readSshKeys(command.sshKey ?? null),
    wifi: await wifiFrom(command),
    timeZone: ownTimeZone(),
  };
}

async function wifiFrom(command: FlashOptions): Promise<Wifi | null> {
  const { wifi: ssid, country, wifiPasswordFile } = command;
  if (ssid === undefined || country === undefined) return null;
  // Validate first, so that the user does not type a password in vain.
  checkSsid(ssid);
  countryOf(country);
  return wifiOf(ssid, await passwordFrom(ssid, wifiPasswordFile), country);
}

const PASSWORD_FILE = {
  what: 'the password',
  missing: 'check the path given with --wifi-password-file',
  folder: 'pass a file to --wifi-password-file',
};

async function passwordFrom(ssid: string, file: string | undefined): Promise<string> {
  if (file !== undefined) {
    const { bytes } = readBytes(file === '-' ? 0 : file, MAX_SECRET_BYTES, PASSWORD_FILE);
    return decodeText(bytes).split(/\r?\n/, 1)[0]!;
  }
  if (process.stdin.isTTY !== true)
    throw usageError(
      `cannot prompt for the Wi-Fi password of ${ssid} without a terminal; use --wifi-password-file FILE ` +
        '(an empty file for an open network)',
    );
  return askSecret(`Wi-Fi password for ${ssid} (empty for an open network): `);
}

const SYSTEMS = { trixie: 'Raspberry Pi OS Trixie', bookworm: 'Raspberry Pi OS Bookworm' };

function keptText({ kept }: CardPlan): string {
  return kept.map(({ path, as }) => `  ${path} is backed up as ${as}\n`).join('');
}

function dryText({ folder, os }: Card, plan: CardPlan, id: string): string {
  const files = plan.files.map(({ path, what }) => `  ${path.padEnd(34)} ${what}\n`).join('');
  return `${folder}: ${SYSTEMS[os]}; would write these files for ${id}:\n${files}${keptText(plan)}`.trimEnd();
}

function nextSteps(
  { folder, os }: Card,
  plan: CardPlan,
  id: string,
  settings: CardSettings,
  zone: SwarmConfig,
): string {
  const { wifi } = settings;
  const ssh = reachesCard(sshAddressOf(zone, id), settings)
    ? ''
    : ` --ssh ${cardAddress(settings)}`;
  const last =
    zone.hub === undefined || isIdentical(zone, id)
      ? `Check the result: ${commandFor('flash', id, `--status${ssh}`)}`
      : `When all boards are on, install the broker and its accounts: ${flashAllCommand(zone)}`;
  const network =
    wifi === null
      ? 'with a network cable connected'
      : `within range of the Wi-Fi network ${wifi.ssid}`;
  const minutes =
    os === 'trixie'
      ? 'two to three minutes'
      : 'three to four minutes (the board boots three times)';
  return `${keptText(plan)}The card is ready for ${id}. Keep it safe: until the first boot, anyone who reads it can copy the key of ${id}.
  1. Eject the card and insert it into the board. Power up the board ${network}.
  2. Wait ${minutes}.
  3. ${last}
If the board does not respond, put the card back into this computer and run: ${commandFor('flash', id, `--status --sd ${quoted(shownPath(folder))}`)}`;
}

function documentOf(
  { folder, os }: Card,
  plan: CardPlan,
  { id, job, settings, package: { release } }: CardRequest,
  isDry: boolean,
): FlashResult {
  return {
    schemaVersion: 1,
    id,
    board: folder,
    verdict: isDry ? 'dry-run' : 'written',
    os,
    release,
    instance: job,
    host: settings.host,
    user: settings.user,
    files: plan.files.map(({ path, content, isSecret }) => ({
      path,
      bytes: content.length,
      secret: isSecret,
    })),
    kept: plan.kept,
  };
}

const MAX_LINES = 40;

/** The state of a card, before or after its first boot. */
export function statusOf(card: Card, id?: string): FlashResult {
  const payload = join(card.folder, PAYLOAD_FOLDER);
  const isWaiting = existsSync(payload);
  const holdsKey = existsSync(join(payload, 'etc.tar'));
  const path = join(card.folder, REPORT_NAME);
  const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const log = text
    .split('\n')
    .filter((line) => line !== '')
    .slice(-MAX_LINES);
  const state = stateOf(isWaiting, holdsKey, log);
  const lines = log.map((line) => `\n  ${line}`).join('');
  return {
    schemaVersion: 1,
    id: id ?? null,
    board: card.folder,
    verdict: 'status',
    os: card.os,
    isWaiting,
    holdsKey,
    log,
    text: `${card.folder}: ${SYSTEMS[card.os]}; ${state}${lines}`,
  };
}

function stateOf(isWaiting: boolean, holdsKey: boolean, log: readonly string[]): string {
  if (holdsKey && log.length === 0)
    return "the board has not booted yet; the card still contains the member's key";
  if (holdsKey) return "first-boot setup failed; the member's key is still on the boot partition";
  if (isWaiting)
    return 'first-boot setup started but has not finished; the key is no longer on the boot partition';
  return log.length > 0
    ? 'first-boot setup has finished'
    : 'roost flash has not written to this card';
}
