/** Runs one style with the Python module of a checkout, and judges it by the notes of its hardware. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { until } from '../../support/until.ts';
import type { Flaw, Outcome } from './outcome.ts';
import { STYLES, type Style } from './styles.ts';

/** This includes the fault that follows a failed cancellation. */
const WINDOW_S = 4.5;
const LONGEST_TICK_S = 0.025;

type Note = readonly [text: string, atS: number];
interface Report {
  readonly atS: number;
  readonly battery: number | null;
  readonly roostWorking: boolean;
  readonly fault: string | null;
  readonly alarm: string | null;
}

const nowS = () => Number(process.hrtime.bigint()) / 1e9;

function sourceOf(name: string, style: Style): string {
  const [head, body] = typeof style === 'string' ? ['', style] : style;
  const cliff = 'def status(): return {"fault": "cliff" if os.path.exists("cliff") else None}';
  return `import roost_robot as roost
import asyncio, json, queue, sqlite3
from rig import *
def stop(): note("off")
def battery(): return level()
def level(): return 80
def dock(pad): pass
def undock(): pass
${name.startsWith('cliff') ? cliff : ''}
lock, calls = threading.Lock(), []
${head}
${body.includes('await') ? 'async ' : ''}def work():
  if calls: return
  calls.append(note("begin"))
${body.replace(/^/gm, '  ')}
spawn(keep_time)
roost.run()
`;
}

/** The time between two moments, without the stalls of a busy machine. */
function spanS(notes: readonly Note[], fromS: number, toS: number): number {
  const ticks = notes.filter(([text, atS]) => text === 'tick' && atS > fromS && atS < toS);
  const times = [fromS, ...ticks.map(([, atS]) => atS), Math.max(fromS, toS)];
  return times.slice(1).reduce((sum, atS, i) => sum + Math.min(atS - times[i]!, LONGEST_TICK_S), 0);
}

function endOf(reports: readonly Report[], sentS: number): number {
  return reports.find(({ atS, roostWorking }) => atS > sentS && !roostWorking)?.atS ?? nowS();
}

function judge(source: string, notes: Note[], reports: Report[], sentS: number): Outcome {
  const last = (wanted: string) => notes.findLast(([text]) => text === wanted)?.[1] ?? 0;
  const motors = notes.filter(([text]) => text === 'on' || text === 'off');
  const drives = motors.map(([text, atS], index) =>
    text === 'on' ? spanS(notes, Math.max(atS, sentS), motors[index + 1]?.[1] ?? nowS()) : 0,
  );
  const steering = notes.filter(
    ([text, atS]) => text !== 'tick' && atS > last('begin') && atS < sentS,
  );
  const count = (part: string) =>
    steering
      .map(([text]) => text)
      .join(' ')
      .split(part).length - 1;
  const endedS = endOf(reports, sentS);
  const flaws: Record<Flaw, boolean> = {
    'drives-on': last('on') > endedS,
    cut: /close|chore/.test(source) && last('close') <= last('open'),
    swap: last('swap') > 0 || reports.some(({ battery }) => (battery ?? 80) !== 80),
    fault: reports.some(({ fault, alarm }) => alarm || (fault && fault !== 'cliff')),
    pauses: count('slow /slow') > count('/slow') / 2,
  };
  const round = (seconds: number) => Number(Math.min(seconds, WINDOW_S).toFixed(2));
  return {
    droveS: round(drives.reduce((sum, each) => sum + each, 0)),
    endS: round(spanS(notes, sentS, endedS)),
    flaws: (Object.keys(flaws) as Flaw[]).filter((flaw) => flaws[flaw]),
  };
}

/** Null if the module refuses the program. */
export async function measure(
  checkout: string,
  name: string,
  style = STYLES[name]!,
): Promise<Outcome | null> {
  const [folder, source] = [mkdtempSync(join(tmpdir(), 'roost-')), sourceOf(name, style)];
  writeFileSync(join(folder, 'robot.py'), source);
  const PYTHONPATH = [join(checkout, 'python/src'), import.meta.dirname].join(delimiter);
  const child = spawn('python3', ['-B', 'robot.py'], {
    ...{ cwd: folder, detached: true, env: { ...process.env, PYTHONPATH, ROOST_DATA: folder } },
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  const exited = once(child, 'exit');
  const reports: Report[] = [];
  createInterface(child.stdout).on('line', (line) =>
    reports.push({ ...JSON.parse(line), atS: nowS() }),
  );
  const notes = () =>
    [...readFileSync(join(folder, 'notes'), 'utf8').matchAll(/(\S+) (\S+)\n/g)]
      .map(([, text, atS]): Note => [text!, Number(atS)])
      .sort((a, b) => a[1] - b[1]);
  const since = (atS: number) => spanS(notes(), atS, nowS());
  try {
    await until('the first report', () => reports.length > 0 || child.exitCode !== null);
    if (reports.length === 0) return null;
    child.stdin.write('{"do":"work"}\n');
    const hasExchanges = /^(serial|socket|gauge)/.test(name);
    const [cue, leadS] = source.includes('go()') ? ['go', 0] : ['begin', hasExchanges ? 2.3 : 0.6];
    await until(cue, () => notes().some(([text, atS]) => text === cue && nowS() - atS >= leadS));
    const sentS = nowS();
    if (name.startsWith('cliff')) writeFileSync(join(folder, 'cliff'), '');
    else child.stdin.write('{"do":"stop"}\n');
    const lingerS = /^(script|thread|task)/.test(name) ? WINDOW_S : hasExchanges ? 1.5 : 0.4;
    await until(
      'the end',
      () =>
        child.exitCode !== null ||
        since(sentS) >= WINDOW_S ||
        since(endOf(reports, sentS)) >= lingerS,
    );
    return judge(source, notes(), reports, sentS);
  } finally {
    try {
      process.kill(-child.pid!, 'SIGKILL');
    } catch {
      // A refused program may have left no process.
    }
    await exited;
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** Most styles only sleep, so three run at a time. */
export async function measureAll(
  checkout: string,
  names = Object.keys(STYLES),
  styleOf = (name: string) => STYLES[name]!,
): Promise<Record<string, Outcome | null>> {
  const outcomes = new Map<string, Outcome | null>(names.map((name) => [name, null]));
  const queue = names.values();
  const work = async () => {
    for (const name of queue) outcomes.set(name, await measure(checkout, name, styleOf(name)));
  };
  await Promise.all([work(), work(), work()]);
  return Object.fromEntries(outcomes);
}
