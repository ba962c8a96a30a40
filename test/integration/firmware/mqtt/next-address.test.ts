import dns from 'node:dns';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NO_CREDENTIALS, Probe } from '../../../../firmware/mqtt/index.ts';
import { startAedes } from '../../../support/aedes-broker.ts';
import { selfSigned } from '../../../support/certificate.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const caFile = join(scratchFolder(), 'ca.crt');

test("TLS uses a host's second address, and reports a refusal by both", async () => {
  const pair = selfSigned();
  writeFileSync(caFile, pair.cert);
  const broker = await startAedes(pair);
  const addresses = ['127.0.0.2', '127.0.0.1'].map((address) => ({ address, family: 4 }));
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation((...args) => {
    setImmediate(args.at(-1) as (...answer: unknown[]) => void, null, addresses);
  });
  onTestFinished(() => lookup.mockRestore());
  const target = {
    url: `mqtts://localhost:${broker.port}`,
    credentials: { ...NO_CREDENTIALS, caFile },
  };
  const probe = (await Probe.open(target)) as Probe;
  expect([await probe.subscribe('t'), await probe.echo('t')]).toEqual([true, true]);
  await broker.kill();
  expect(await probe.until(() => !probe.isOpen)).toBe(true);
  expect(await Probe.open(target)).toContain('connection refused');
});
