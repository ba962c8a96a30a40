/** S6: a hold that a member has announced must be on the disk that it had at the time. */
import { expect, test } from 'vitest';
import { at, Scene } from './scene.ts';

test.each([
  ['the same', 'S6'],
  ['an accepted new', null],
])('a restart without the hold on %s disk gives the result %s', (disk, broken) => {
  const scene = new Scene();
  const { pad, stage } = scene;
  stage.run(100);
  stage.swarm.notify('onEvent', pad, { event: 'service', pad: 0, service: 'held' });
  const entry = { pad: 0, robot: 0, fence: at(1), attempt: 1 };
  scene.say(pad, { kind: 'refuse', ...entry, reason: 'held', highest: at(1), waitMs: 0 });
  pad.crash('fault', false);
  if (disk !== 'the same') pad.lostDisks += 1;
  pad.start();
  expect(scene.broken).toBe(broken);
});
