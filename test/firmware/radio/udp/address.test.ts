import { isIP } from 'node:net';
import { describe, expect, test } from 'vitest';
import {
  formatAddress,
  isLoopbackHost,
  parseUdpAddress,
  udpAddressOf,
} from '../../../../firmware/radio/udp/address.ts';
import { RandomStream } from '../../../../sim/world/random-stream.ts';
import { SEED } from '../../../support/seed.ts';

describe('a UDP address', () => {
  test.each([
    ['R1.Local:7440', 'r1.local', 7440],
    ['r1.test.:1', 'r1.test.', 1],
    ['10.0.0.1:65535', '10.0.0.1', 65_535],
    ['[FD00:0:0::01]:7440', 'fd00::1', 7440],
    ['[0:0:0:0:0:0:0:1]:7440', '::1', 7440],
    ['[fe80::1%wlan0]:7440', 'fe80::1%wlan0', 7440],
    ['[::ffff:a00:1]:7440', '10.0.0.1', 7440],
  ])('%s is accepted', (text, host, port) => {
    expect(parseUdpAddress(text)).toEqual({ host, port });
  });

  test.each([
    [/port is missing/, ['r1.test', 'r1.test:', '[::1]', '10.0.0.1']],
    [/host is missing/, ['', ':7440', '7440']],
    [/port is not valid/, ['a:0', 'a:65536', 'a:-1', 'a:1e3', 'a:7440 ', 'a:7440/']],
    [/cannot separate/, ['::1:7440', 'fd00::1', '[::1:7440', '[::1]7440']],
    [/URL/, ['udp://r1.test:7440', 'pi@r1.test:7440']],
    [/multicast/, ['224.0.0.251:1', '239.1.1.1:1', '[ff02::1%eth0]:1', '[::ffff:224.0.0.1]:1']],
    [/broadcast/, ['255.255.255.255:1']],
    [/unspecified/, ['0.0.0.0:1', '[::]:1', '[0::0]:1']],
    [/IPv4/, ['10.1:1', '010.0.0.1:1', '10.0.0.256:1', '0x7f000001:1', '10.0.0.1.:1']],
    [/IPv6/, ['[r1]:1', '[10.0.0.1]:1', '[]:1', '[fe80::1%a%b]:1']],
    [/requires an interface name/, ['[fe80::1]:1', '[fe80::1%2]:1', '[fe80::1%]:1']],
    [/only a link-local/, ['[fd00::1%eth0]:1']],
    [/hostname/, ['r_1:1', '-r:1', 'r-:1', 'a..b:1', 'a b:1', '$(id):1', `${'a'.repeat(64)}:1`]],
  ])('is refused: %s', (problem, texts) => {
    for (const text of texts)
      expect(parseUdpAddress(text), text).toMatchObject({
        problem: expect.stringMatching(problem),
      });
  });

  test('of any text is an error, or a canonical address that is safe to pass to a program', () => {
    const random = new RandomStream(SEED, 'addresses');
    const valid = ['r1.test:7440', '10.0.0.1:80', '[fd00::1]:7440', '[fe80::a%eth0]:1'];
    const pieces = [...'[]:.%-_ 019afFx\n\0é', '::', 'ffff', '255', '224', 'localhost', '99999'];
    let accepted = 0;
    for (let round = 0; round < 20_000; round += 1) {
      const parts = [...random.pick(valid)];
      for (let edits = 1 + random.below(3); edits > 0; edits -= 1)
        parts.splice(random.below(parts.length + 1), random.below(3), random.pick(pieces));
      const address = parseUdpAddress(parts.join(''));
      if (!('host' in address)) continue;
      accepted += 1;
      expect(parseUdpAddress(formatAddress(address))).toEqual(address);
      expect(address.port >= 1 && address.port <= 65_535).toBe(true);
      if (isIP(address.host.split('%')[0]!) === 0) expect(address.host).toMatch(/^\w[a-z\d.-]*$/);
    }
    expect(accepted).toBeGreaterThan(1000);
  });

  test('comes from the template or the list, and never from a prototype', () => {
    expect(udpAddressOf({ udp: '10.0.0.%id:7440' }, '7')).toEqual({ host: '10.0.0.7', port: 7440 });
    expect(udpAddressOf({ udp: { r1: '%id.test:1' } }, 'r1')).toEqual({ host: 'r1.test', port: 1 });
    expect(udpAddressOf({ udp: { r1: 'a:1' } }, 'constructor')).toBeNull();
  });

  test('is loopback only by definition', () => {
    const loopback = ['127.0.0.1', '127.9.9.9', '::1', 'localhost', 'r1.localhost.'];
    const others = ['127.test', 'notlocalhost', 'localhost.test', '10.0.0.1', '::2'];
    expect([...loopback, ...others].filter(isLoopbackHost)).toEqual(loopback);
  });
});
