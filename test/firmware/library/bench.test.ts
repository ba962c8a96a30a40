/** What passes between `roost bench` and a program that uses the library. */

import { once } from 'node:events';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from 'vitest';
import { benchLink, joinBench } from '../../../firmware/library/bench.ts';
import { loadIdentity } from '../../../firmware/library/member.ts';
import { Robot, type RobotStop } from '../../../firmware/library/robot.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

test('the bench gets roostInLane, and the program gets moved', async () => {
  const [file, path] = [join(scratch, 'swarm.yaml'), join(scratch, 'bench.sock')];
  writeFileSync(
    file,
    'swarm: s\nzone: z\nkey: { file: ./key }\nradio: { mqtt: "mqtt://localhost" }\n' +
      'robots: [{ id: r1, board: own }]\npads: [{ id: p1, board: own }]\n',
  );
  const { config } = await loadIdentity({ config: file, id: 'r1' });
  const server = createServer().listen(path);
  onTestFinished(() => void server.close());
  mkdirSync(config.state, { recursive: true });
  symlinkSync(path, benchLink(config, 'r1'));
  const connected = once(server, 'connection');
  const robot = (await joinBench(new Robot(undefined), config, 'r1'))!;
  onTestFinished(robot.close);
  const [bench] = (await connected) as [Socket];
  robot.report({ roostInLane: true });
  const [line] = await once(createInterface({ input: bench }), 'line');
  expect(JSON.parse(line)).toMatchObject({ roostInLane: true });
  const stopped = new Promise<RobotStop>((resolve) => robot.onStop(resolve));
  bench.write('{"do":"stop","moved":true}\n');
  expect(await stopped).toMatchObject({ moved: true });
});
