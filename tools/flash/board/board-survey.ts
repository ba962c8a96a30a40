/** Reads what the plan for one board depends on, without changing the board. */

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { SUMS_FILE } from '../../../firmware/update/index.ts';
import type { ReleaseTree } from '../../release/tree.ts';
import type { BoardShell } from '../../shell/board-shell.ts';
import { addressWarnings, hostNameWarnings } from '../../shell/host-names.ts';
import { systemWarnings } from '../../shell/system-needs.ts';
import type { Etc } from '../etc/etc-files.ts';
import { leakWarning } from '../program/notes.ts';
import { planProgram } from '../program/transfer.ts';
import type { EtcVersions } from './board-plan.ts';
import { type BoardSurvey, leastAction } from './board-plan.ts';
import type { ConnectedBoard } from './guard.ts';
import { isTracked } from './installed-board.ts';

/** The group that gives the member's user access to each kind of device. */
const GROUPS: readonly (readonly [device: RegExp, group: string])[] = [
  [/^\/dev\/gpiochip/, 'gpio'],
  [/^\/dev\/tty/, 'dialout'],
];

export interface BoardTarget extends Pick<ConnectedBoard, 'shell' | 'guard' | 'facts'> {
  readonly etc: Etc;
  readonly release: ReleaseTree;
}

/** Rejects with a FlashError. */
export async function surveyBoard(target: BoardTarget): Promise<BoardSurvey> {
  const { shell, guard, facts, etc, release } = target;
  const warnings = [
    ...(await deviceWarnings(shell, etc.devices, facts.groups)),
    ...(await systemWarnings(shell, etc.needs)),
    ...(await hostNameWarnings(shell, etc)),
    ...(etc.zones[0]!.hub === undefined ? [] : await addressWarnings(shell, etc)),
  ];
  const programHashes = facts.program ? await guard.programHashes() : null;
  const leak = leakWarning(etc.id, etc.program, programHashes);
  if (leak !== null) warnings.push(leak);
  const survey: BoardSurvey = {
    ...summarize(etc, programHashes),
    board: shell.shown,
    facts,
    release: { id: release.id, manifest: release.manifest, fileCount: release.files.length + 1 },
    warnings,
    wire: await guard.wire(),
    programHashes,
    isReusable: false,
    transfer: { paths: [], bytes: 0 },
  };
  const action = leastAction(survey);
  if (action === 'none') return survey;
  // A deployment of only the program keeps member.env, which must first get its mark.
  const isShort = action === 'settings' || (action !== 'release' && (await isTracked(shell)));
  if (isShort && (action === 'edit' || (await guard.isReleaseIntact())))
    return { ...survey, isReusable: true };
  return { ...survey, transfer: missingFiles(release, await guard.fileHashes()) };
}

/** Updates a survey with newer facts and files. It reads the board again only if it must. */
export async function refreshSurvey(
  before: BoardSurvey,
  target: BoardTarget,
): Promise<BoardSurvey> {
  const { facts, etc } = target;
  const now = { ...before, ...summarize(etc, before.programHashes), facts };
  const isSameDeployment = isDeepStrictEqual(facts.current, before.facts.current);
  return isSameDeployment && leastAction(now) === leastAction(before) ? now : surveyBoard(target);
}

function summarize(
  etc: Etc,
  onBoard: BoardSurvey['programHashes'],
): Pick<BoardSurvey, keyof EtcVersions | 'etcPaths'> {
  const { id, digest, fixedDigest } = etc;
  const { files, ...program } = planProgram(etc.program, onBoard);
  const etcPaths = etc.files.map(({ path }) => path);
  return { id, digest, fixedDigest, etcPaths, program: { ...program, fileCount: files.length } };
}

function missingFiles(release: ReleaseTree, there: ReadonlySet<string>): BoardSurvey['transfer'] {
  const lacking = release.files.filter(({ sha256 }) => !there.has(sha256)).map(({ path }) => path);
  const paths = [SUMS_FILE, ...lacking];
  return {
    paths,
    bytes: paths.reduce((sum, path) => sum + statSync(join(release.folder, path)).size, 0),
  };
}

/**
 * A missing serial port or pin is only a warning, because a device may be plugged in later.
 * `groups` are the groups that exist on the board.
 */
export async function deviceWarnings(
  shell: BoardShell,
  devices: readonly string[],
  groups: readonly string[],
): Promise<string[]> {
  const warnings = GROUPS.flatMap(([pattern, group]) => {
    const device = devices.find((path) => pattern.test(path));
    if (device === undefined || groups.includes(group)) return [];
    return (
      `${shell.shown} has no ${group} group, so the service may not be able to open ${device}; ` +
      `run ${shell.manualCommand(`sudo groupadd --system ${group}`)}, and assign the device to the group with a udev rule`
    );
  });
  const script = 'for device; do [ -e "$device" ] || echo "$device"; done';
  const { stdout } = await shell.run(script, { args: devices, asRoot: true });
  for (const device of stdout.split('\n').filter((line) => line !== '')) {
    const hint = device.startsWith('/dev/gpiochip')
      ? 'the swarm file expects the GPIO pins of a Raspberry Pi'
      : 'plug it in, or correct the port in the swarm file';
    warnings.push(`${device} not found on ${shell.shown}; ${hint}`);
  }
  return warnings;
}
