/** Identifies what a folder would deploy and what a board has, part by part. */

import {
  type LiveSettings,
  liveSettingsOf,
  settingsDigest,
  sha256,
} from '../../../firmware/update/index.ts';
import { parseObject } from '../../../src/common/json.ts';
import { type BoardShell, runAsRoot } from '../../shell/board-shell.ts';
import type { EtcFile } from '../../shell/tar-stream.ts';
import type { Versions } from '../../swarm-file/record.ts';
import type { Facts } from '../board/facts.ts';
import { isTracked } from '../board/installed-board.ts';
import { type Etc, SWARM_FILE } from '../etc/etc-files.ts';
import { PROGRAM_LIST, programVersion } from '../program/program-files.ts';

/** The part for the levels, schedule and names, which an update over MQTT changes separately. */
export const SETTINGS = ':settings';

export interface InstalledVersions {
  readonly current: Versions;
  /** The other deployment on the board. Empty if there is none. */
  readonly previous: Versions;
  /** The board has rolled back from `previous`. */
  readonly isRolledBack: boolean;
  /** `previous` was installed after `current`. */
  readonly isPreviousLater: boolean;
  /** The folder that flashed the board keeps a record. */
  readonly isTracked: boolean;
  /** The settings from MQTT that override the swarm file, or null. */
  readonly settings: LiveSettings | null;
}

const DIGITS = 12;
const GENERATED = /^(member\.env|members\.lock|roost-(access\..*|run\.sh))$/;
/** Prints `SLOT PATH SHA256` for each path. Like `versionOf`, it ignores line endings. */
const CHECKSUMS = `cd "$ROOST_ROOT/opt/roost" && for slot in current previous; do for path; do
  [ ! -s "$slot/etc/$path" ] || echo "$slot $path $(tr -d "\\r" <"$slot/etc/$path" | sha256sum)"
done; done`;
const STORED_SETTINGS = 'cat -- "$ROOST_ROOT/var/lib/roost/$1.settings"';

/** The swarm file and the files that it names, without keys and passwords. */
export function editedFiles({ files }: Etc): EtcFile[] {
  return files.filter(
    ({ path, isSecret }) => path === SWARM_FILE || !(isSecret || GENERATED.test(path)),
  );
}

export function localVersions(etc: Etc): Versions {
  return new Map([
    ...editedFiles(etc).map(({ path, content }) => [path, versionOf(content)] as const),
    ...mqttVersions(programVersion(etc.program.files), settingsDigest(localSettings(etc))),
  ]);
}

export function localSettings({ zones, id }: Etc): LiveSettings {
  return liveSettingsOf(zones[0]!, id);
}

/** The parts that an update over MQTT can replace. */
export function mqttVersions(program?: string | null, settings?: string): Versions {
  const versions = new Map<string, string>();
  if (program) versions.set(PROGRAM_LIST, program);
  if (settings) versions.set(SETTINGS, settings);
  return versions;
}

/** Needs no help from the guard, and so works with every release. Rejects with a FlashError. */
export async function readInstalledVersions(
  shell: BoardShell,
  facts: Facts,
  etc: Etc,
): Promise<InstalledVersions> {
  const args = [...editedFiles(etc).map(({ path }) => path), PROGRAM_LIST];
  const { stdout } = await runAsRoot(shell, CHECKSUMS, { args });
  const rows = stdout.split('\n').map((line) => line.split(' '));
  const versionsIn = (slot: string): Map<string, string> =>
    new Map(
      rows.flatMap(([at, path = '', sum = '']) =>
        at === slot ? [[path, sum.slice(0, DIGITS)] as const] : [],
      ),
    );
  const current = versionsIn('current');
  const settings = facts.health.settings === 'mqtt' ? await storedSettings(shell, etc.id) : null;
  if (settings !== null) {
    current.set(SETTINGS, settingsDigest(settings));
    // The file differs only in what these settings override.
    if (facts.fixedDigest === etc.fixedDigest) current.delete(SWARM_FILE);
  }
  return {
    current,
    previous: versionsIn('previous'),
    isRolledBack: Boolean(facts.raw.previous_bad),
    isPreviousLater: (facts.previous?.deployment ?? 0) > (facts.current?.deployment ?? 0),
    isTracked: await isTracked(shell),
    settings,
  };
}

async function storedSettings(shell: BoardShell, id: string): Promise<LiveSettings | null> {
  const { stdout } = await runAsRoot(shell, STORED_SETTINGS, { args: [id] });
  // The member ignores a damaged file too.
  return (parseObject(stdout).settings as LiveSettings | undefined) ?? null;
}

/** Git may convert line endings when it checks a file out. */
function versionOf(content: Buffer): string {
  const text = content.toString('latin1').replaceAll('\r', '');
  return sha256(Buffer.from(text, 'latin1')).slice(0, DIGITS);
}
