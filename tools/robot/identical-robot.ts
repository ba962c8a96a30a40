/** Runs an identical robot, which acquires a slot before each start instead of having an ID. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { version } from '../../firmware/index.ts';
import { acquireIdentity, IDENTICAL_ID } from '../../firmware/member/index.ts';
import { acquireSlot, giveUpSlot } from '../../firmware/member/slots/index.ts';
import { memberId } from '../../src/protocol/index.ts';
import { exitIfShutDown, logOf, type MemberCommand, MemberRunner } from './runner.ts';

export async function runIdenticalRobot(
  command: MemberCommand,
  config: SwarmConfig,
): Promise<void> {
  const lock = await acquireIdentity(config.state, IDENTICAL_ID);
  const runner = new MemberRunner(command, config.zone);
  for (;;) {
    const search = await acquireSlot({ config, log: logOf(command), version });
    runner.forwardStops(search);
    const self = await search.slot;
    if (self === null || runner.isStopping) break;
    const end = await runner.run({ config, self, isNewSlot: search.isNew });
    exitIfShutDown(end);
    if (end.how === 'twin') {
      const id = memberId(config.roster, self);
      const log = logOf(command, id);
      log.error(
        `another robot is also using the ID ${id} (${end.reason}); acquiring a different slot`,
      );
      await giveUpSlot(config, log);
    } else if (!runner.restartsAfter(end)) break;
  }
  await lock.release();
}
