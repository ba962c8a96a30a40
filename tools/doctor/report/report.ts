/** Collects the archive of `roost doctor --report`. Every text in it passes through the redactor. */

import { basename, dirname, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { gzipSync } from 'node:zlib';
import { decodeText } from '../../../firmware/config/index.ts';
import { version } from '../../../firmware/index.ts';
import { EVIDENCE_FILES } from '../../../firmware/service/index.ts';
import { plainLines } from '../../../src/common/plain-text.ts';
import { Redactor } from '../../cli/redactor.ts';
import { etcTar } from '../../shell/tar-stream.ts';
import type { Row } from '../row.ts';
import type { ReportSource } from './machine.ts';
import { readFiles } from './machine.ts';
import { learnSecrets, PUBLIC_VARIABLE } from './secrets.ts';
import { SettingsFilter } from './settings.ts';

export interface Report {
  /** A gzipped tar archive. */
  readonly archive: Buffer;
  /** The rows, without secrets. */
  readonly rows: readonly Row[];
  /** What was left out, and why. */
  readonly notes: readonly string[];
}

/**
 * `show` skips links, because root reads from folders that the robot's program can write to.
 * `ask` has a time limit, because a report is most needed when a service hangs.
 */
const FUNCTIONS = `root=\${1%/} state=$2 PATH=$PATH:/usr/sbin
show() { for file; do [ ! -f "$file" ] || [ -L "$file" ] || { echo "== $file"; grep -av "^ *#" "$file" | tr -d "\\000"; }; done; }
ask() { echo "== $*"; if command -v timeout >/dev/null; then timeout 30 "$@"; else "$@"; fi; }
log() { ask journalctl --no-pager --no-hostname -o short-iso -n 2000 "$@"; }`;

const SYSTEM = {
  'system.txt': `ask uname -srvm; ask uptime; ask df -h "$root/" "$state"
    ask ls -ld "$root/opt/roost/current/release" "$root/opt/roost/previous/release"
    ask grep -E "${PUBLIC_VARIABLE.source}" "$root/etc/roost/member.env"
    ask systemctl show -p Id,ActiveState,Result,NRestarts,ExecMainStatus roost-robot roost-pad roost-monitor
    ask nmcli -f DEVICE,TYPE,STATE device
    for name in run/roost/health usr/lib/os-release etc/rpi-issue proc/device-tree/model proc/cmdline proc/meminfo
    do show "$root/$name"; done`,
  'config.txt': 'show "$root/boot/firmware/config.txt" "$root/boot/config.txt"',
};

const LOGS = {
  'evidence.log': `show ${EVIDENCE_FILES.map((name) => `"$state/${name}"`).join(' ')}`,
  'roost.log': 'log -u "roost-*"',
  'network.log': 'log -u NetworkManager -u wpa_supplicant -u avahi-daemon',
  'kernel.log': 'log _TRANSPORT=kernel',
};
const MAX_SECTION_BYTES = 1_000_000;

/** Rejects with a FlashError if the machine cannot be reached. */
export async function collectReport(source: ReportSource): Promise<Report> {
  const redactor = new Redactor();
  const settings = new SettingsFilter(redactor);
  const { texts, notes, unreadable, isBroken } = await readSettingsFiles(source, settings);
  unreadable.push(...(await learnSecrets(redactor, source, settings)));
  // Logs are safe only if all secrets are known.
  const isSafe = unreadable.length === 0 && !isBroken;
  if (unreadable.length > 0)
    notes.push(
      `the logs were left out, because this user cannot read ${unreadable[0]} to remove its secrets from them; run the command with sudo`,
    );
  for (const [name, script] of Object.entries({ ...SYSTEM, ...(isSafe && LOGS) }))
    texts.set(name, await runSection(source, script));
  const heading = `Written by Roost ${version} at ${new Date().toISOString()}`;
  texts.set('README.txt', `${[heading, ...notes].join('\n')}\n`);

  const clean = (text: string): string =>
    plainLines(redactor.redact(stripVTControlCharacters(text)));
  const rows = source.rows.map(({ check, status, detail, mend }) => ({
    check,
    status,
    detail: clean(detail),
    mend: mend && clean(mend),
  }));
  const file = (name: string, text: string) => ({
    path: `roost-report/${name}`,
    content: Buffer.from(text),
    isSecret: false,
  });
  const files = [...texts].flatMap(([name, text]) => (text === '' ? [] : file(name, clean(text))));
  return {
    archive: gzipSync(
      etcTar([file('doctor.json', `${JSON.stringify({ rows }, null, 2)}\n`), ...files]),
    ),
    rows,
    notes,
  };
}

async function readSettingsFiles({ run, swarmFile, set }: ReportSource, settings: SettingsFilter) {
  const texts = new Map<string, string>();
  const notes: string[] = [];
  const unreadable: string[] = [];
  const read = async (
    paths: readonly string[],
    nameOf: (path: string) => string,
  ): Promise<void> => {
    for (const { path, content } of await readFiles(run, paths)) {
      const text = content && settings.filter(decodeText(content));
      if (content === null) unreadable.push(path);
      else if (text === null)
        notes.push(`${path} is not valid YAML, so it and the logs were left out`);
      else texts.set(nameOf(path), text);
    }
  };
  for (const override of set) {
    const [path = '', value = path] = override.split(/=(.*)/s);
    settings.filter(value, path.match(/[^.[\]]+/g) ?? []);
  }
  if (swarmFile !== null) {
    await read([swarmFile], () => 'swarm.yaml');
    const boards = [...settings.boardFiles].map((path) => resolve(dirname(swarmFile), path));
    await read(boards, (path) => `boards/${basename(path)}`);
  }
  return { texts, notes, unreadable, isBroken: notes.length > 0 };
}

/** The first line is dropped, because the size limit may have cut a secret in it. */
function runSection({ run, root, state }: ReportSource, script: string): Promise<string> {
  return run(`${FUNCTIONS}\n{ echo; ${script}; } 2>&1 | tail -c ${MAX_SECTION_BYTES} | sed 1d`, [
    root,
    state,
  ]);
}
