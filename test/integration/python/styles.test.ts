/** Each style of program, with a real member, pad and monitor. */

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test, vi } from 'vitest';
import { roost } from '../../bin/run-roost.ts';
import { until } from '../../support/until.ts';
import { killAll } from '../processes/run.ts';
import { type Swarm, roost as startRoost, withSwarm } from '../processes/swarm.ts';
import { readJournal, STYLES } from './styles.ts';

vi.setConfig({ maxConcurrency: 2 });

const TURNS = 20;

async function startSwarm(swarm: Swarm, program: string[]): Promise<void> {
  const cwd = swarm.folder;
  for (const file of [swarm.file, swarm.keyFile]) rmSync(file);
  const init = ['init', '--swarm', 'yard', '--board', 'program', '--robots', '1'];
  await roost([...init, '--broker', swarm.broker.url], { cwd });
  swarm.start('p1');
  swarm.start('r1', { set: [`robots.r1.board.program=${JSON.stringify(program)}`] });
  await until('r1 works', () => readJournal(cwd, 'r1').length > 0);
  const notify = ['--notify-command', `touch ${cwd}/notified`];
  const monitor = startRoost('monitor', ['monitor', '-c', swarm.file, '--http', '0', ...notify]);
  swarm.defer(() => killAll([monitor]));
  await until('the monitor answers', async () => (await roost(['logs', 'r1'], { cwd })).code === 0);
}

test.concurrent.for(STYLES)(
  `$name: ${TURNS} turns, park and resume cause no false level, alarm or notification`,
  ({ program }, { expect }) =>
    withSwarm({ name: 'style', robots: 1 }, async (swarm) => {
      // tee records every report, including those that the member's filters would hide.
      await startSwarm(swarm, ['sh', '-c', '"$@" | tee reports', 'sh', ...program]);
      const client = await swarm.connect();
      const send = (verb: string) => client.publishAsync(`roost/yard/robots/r1/cmd/${verb}`, '{}');
      const motions = () => readJournal(swarm.folder, 'r1').map(({ motion }) => motion);
      const works = () => until('r1 works', () => motions().at(-1) === 'roam');
      const docksAfter = async (verb: string): Promise<void> => {
        const mark = swarm.mark();
        await send(verb);
        await swarm.line(
          'r1 charges',
          ({ from, phase }) => from === 'r1' && phase === 'charging',
          mark,
        );
      };
      for (let turn = 0; turn < TURNS; turn += 1) {
        await docksAfter('charge');
        await send('release');
        await works();
      }
      await send('park');
      await until('r1 rests', () => motions().at(-1) === 'halt');
      await send('resume');
      await send('release');
      await works();

      expect(motions().join(' ')).toContain('roam halt forward halt backward halt '.repeat(TURNS));
      const reports = readFileSync(join(swarm.folder, 'reports'), 'utf8').split('\n').slice(0, -1);
      for (const line of new Set(reports))
        expect(JSON.parse(line)).toMatchObject({ battery: 60, alarm: null, fault: null });
      expect(swarm.lines().filter(({ event }) => event === 'alarm')).toEqual([]);
      expect(existsSync(join(swarm.folder, 'notified'))).toBe(false);
    }),
);
