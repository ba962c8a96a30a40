import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { configuredLeaveMs } from '../../../../firmware/body/index.ts';
import { loadSwarm } from '../../../../firmware/config/index.ts';
import { ConfigError } from '../../../../firmware/index.ts';
import { saveLeaveMs } from '../../../../tools/bench/operator.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const file = join(scratchFolder(), 'swarm.yaml');
const HEAD = `swarm: hall   # a comment
key: { env: ROOST_KEY }
radio: { mqtt: "mqtt://localhost" }
pads: [{ id: p1, board: virtual }]
`;
const ROBOTS = 'zone: a\nrobots:';
const load = () => loadSwarm(file, { member: 'r2' });

// Each text marks the edit as «before|after».
test.each([
  [
    'a flow mapping',
    `${ROBOTS}\n  - { id: r1, board: { program: [a], leaveMs: 900 } }\n  - { id: r2,  board: { program: [a], leaveMs: «900|4500» } } # Rosie\n`,
  ],
  [
    'a block mapping',
    `${ROBOTS}\n  - id: r2\n    board:\n      program: [a] # motors«|\n      leaveMs: 4500»\n\n# end\n`,
  ],
  ['own with run', `${ROBOTS} [{ id: r2, board: { own: true, run: [a]«|, leaveMs: 4500» } }]`],
  ['a range of IDs', `${ROBOTS} [{ ids: r1..3, board: { program: [a]«|, leaveMs: 4500» } }]`],
  ['identical robots', `${ROBOTS} { count: 3, board: { program: [a]«|, leaveMs: 4500» } }`],
  [
    'an anchor',
    `${ROBOTS} [{ id: r1, board: &b { program: [a], leaveMs: «900|4500» } }, { id: r2, board: *b }]`,
  ],
  [
    'a merged entry',
    `${ROBOTS} [&r { id: r1, board: { program: [a] } }, { <<: *r, id: r2«|, board: { program: [a], leaveMs: 4500 }» }]`,
  ],
  ['a zone', 'zones:\n  a:\n    robots: [{ id: r2, board: { program: [a]«|, leaveMs: 4500» } }]'],
])('only leaveMs changes in %s', (_, marked) => {
  const version = (side: string): string => HEAD + marked.replace(/«(.*)\|(.*)»/s, side);
  writeFileSync(file, version('$1'));
  const id = marked.includes('count') ? 'robot-2' : 'r2';
  saveLeaveMs(load(), id, 4500);
  expect(readFileSync(file, 'utf8')).toBe(version('$2'));
  expect(configuredLeaveMs(load(), id)).toBe(4500);
});

test('a value that the lease does not allow leaves the file unchanged', () => {
  const text = `${HEAD}timing: { leaseMs: 8000 }\n${ROBOTS} [{ id: r2, board: { program: [a] } }]`;
  writeFileSync(file, text);
  const config = load();
  expect(() => saveLeaveMs(config, 'r2', 4500)).toThrow(ConfigError);
  expect(readFileSync(file, 'utf8')).toBe(text);
});
