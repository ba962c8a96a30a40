/** A broker far away, with the times that `roost init` writes: everything takes longer, and everybody charges. */
import { expect, test } from 'vitest';
import { startTcpProxy } from '../../support/tcp-proxy.ts';
import { WHOLE } from '../../support/whole.ts';
import { monoMs, withSwarm } from './swarm.ts';

const LINKS = [
  [50, 0],
  [100, 0],
  [250, 0],
  [50, 100],
] as const;

test.each(WHOLE ? LINKS : LINKS.slice(-2))(
  'all robots charge with a delay of %i ms each way and %i ms of jitter',
  // The whole set prints the figures of the documentation, so each swarm then has the machine to itself.
  { concurrent: !WHOLE },
  async (delayMs, jitterMs) => {
    const options = { name: 'far-broker', robots: 3, chargeMs: 3000, leaveMs: 500, timing: 'lan' };
    await withSwarm(options, async (swarm) => {
      const link = await startTcpProxy(swarm.broker.port);
      Object.assign(link, { delayMs, jitterMs });
      swarm.defer(() => link.close());
      const begin = swarm.mark();
      for (const id of swarm.members) swarm.start(id, { broker: `mqtt://127.0.0.1:${link.port}` });
      const elected = await swarm.line('a leader', ({ event }) => event === 'leader', begin);
      const boots = swarm.lines().filter(({ event }) => event === 'boot');
      const firstMs = elected.mono - Math.min(...boots.map(({ mono }) => mono));
      await swarm.entries(1, swarm.busy, begin);
      const servedMs = monoMs() - elected.mono;
      process.stdout.write(
        `${delayMs} ms each way, jitter ${jitterMs} ms: a leader after ${(firstMs / 1000).toFixed(1)} s, all charged ${(servedMs / 1000).toFixed(0)} s later\n`,
      );
      expect(swarm.judge()).toEqual([]);
    });
  },
);
