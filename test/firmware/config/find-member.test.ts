import { expect, test } from 'vitest';
import { findMember } from '../../../firmware/config/find-member.ts';

const config = {
  file: '/etc/roost/swarm.yaml',
  roster: {
    robots: [
      { id: 'scout', rank: 1 },
      { id: 'hauler', rank: 2 },
    ],
    pads: [
      { id: 'dock', guard: 'controller' as const },
      { id: 'mat', guard: 'robots' as const },
    ],
  },
};

function complaint(id: string, role?: 'robot' | 'pad'): string {
  try {
    return `found: ${findMember(config, id, role)}`;
  } catch (error) {
    return `\n${(error as Error).message}\n`;
  }
}

test('robots come first, then pads', () => {
  expect([findMember(config, 'hauler'), findMember(config, 'dock')]).toEqual([1, 2]);
  expect([findMember(config, 'scout', 'robot'), findMember(config, 'mat', 'pad')]).toEqual([0, 3]);
});

test('a misspelled ID gets a suggestion', () => {
  expect(complaint('houler')).toMatchInlineSnapshot(`
    "
    /etc/roost/swarm.yaml: unknown member 'houler'; did you mean 'hauler'? (robots: scout, hauler; pads: dock, mat)
    "
  `);
  expect(complaint('dokc', 'pad')).toMatchInlineSnapshot(`
    "
    /etc/roost/swarm.yaml: unknown pad 'dokc'; did you mean 'dock'? (robots: scout, hauler; pads: dock, mat)
    "
  `);
});

test('an unknown ID without a close match is rejected', () => {
  expect(complaint('r1', 'robot')).toMatchInlineSnapshot(`
    "
    /etc/roost/swarm.yaml: unknown robot 'r1'; use an ID from the file (robots: scout, hauler; pads: dock, mat)
    "
  `);
  expect(complaint('')).toMatchInlineSnapshot(`
    "
    /etc/roost/swarm.yaml: unknown member ''; use an ID from the file (robots: scout, hauler; pads: dock, mat)
    "
  `);
});

test('a pad ID is rejected where a robot is expected, and vice versa', () => {
  expect(complaint('dock', 'robot')).toMatchInlineSnapshot(`
    "
    /etc/roost/swarm.yaml: 'dock' is a pad, not a robot; run roost pad dock, or specify a robot: scout, hauler
    "
  `);
  expect(complaint('scout', 'pad')).toMatchInlineSnapshot(`
    "
    /etc/roost/swarm.yaml: 'scout' is a robot, not a pad; run roost robot scout, or specify a pad: dock, mat
    "
  `);
});
