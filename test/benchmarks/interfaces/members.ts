/** Runs all members of a swarm file in one process, because 70 processes would fill a small machine. */

import { findMember } from '../../../firmware/config/find-member.ts';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { createLog, version } from '../../../firmware/index.ts';
import { startMember } from '../../../firmware/member/member.ts';

const config = loadSwarm(process.argv[2]!);
const { robots, pads } = config.roster;
process.setMaxListeners(0);
// An exit after `roost shutdown` would add this process's CPU time to a command's.
process.stdin.resume();
for (const { id } of [...pads, ...robots]) {
  await startMember({
    config,
    self: findMember(config, id, robots.some((robot) => robot.id === id) ? 'robot' : 'pad'),
    log: createLog({ member: id, level: 'warn' }),
    version,
    trace: null,
    traceFrames: false,
    onStopped() {},
  });
}
