// What systemd and the guard see of a process with several members.

import { expect, test } from 'vitest';
import type { ServiceHealth } from '../../../firmware/service/health-file.ts';
import { SharedService } from '../../../firmware/service/shared-service.ts';

function stage() {
  const sent: string[] = [];
  const seen = { sent, health: null as ServiceHealth | null };
  const service = new SharedService(['p1', 'p2'], {
    notifier: {
      ready: () => void sent.push('ready'),
      watchdog: () => void sent.push('watchdog'),
      status: () => {},
      stopping: (ms) => void sent.push(`stopping ${ms}`),
    },
    file: {
      write: (health) => Object.assign(seen, { health }),
      close: () => Object.assign(seen, { health: null }),
    },
  });
  const start = (id: string, change: Partial<ServiceHealth> = {}) => {
    const { file, notifier } = service.outputsOf(id);
    const well = { radio: 'joined', store: 'ok', body: 'ok' } as const;
    file!.write({ pid: 1, release: 'a', role: 'pad', id, since: 0, ...well, ...change });
    notifier!.ready();
    return { ...notifier!, close: file!.close };
  };
  return { seen, start };
}

test('the service is ready once all members are, and only once', () => {
  const { seen, start } = stage();
  start('p1');
  expect(seen).toEqual({ sent: [], health: null });
  start('p2').close();
  expect(seen.health).toMatchObject({ id: 'p1', body: 'lost', stopped: 'p2' });
  start('p2');
  expect(seen).toMatchObject({ sent: ['ready'], health: { body: 'ok', stopped: '' } });
});

test.each([
  { radio: 'down' },
  { store: 'trouble' },
  { body: 'lost' },
  { lostLinks: 'udp' },
] as const)("one member's %o is that of the service", (trouble) => {
  const { seen, start } = stage();
  start('p1');
  start('p2', trouble);
  expect(seen.health).toMatchObject({ id: 'p1', ...trouble });
});

test('a stalled member starves the watchdog, but one that has stopped does not', () => {
  const { seen, start } = stage();
  const [p1, p2] = [start('p1'), start('p2')];
  for (const member of [p1, p2, p1, p1]) member.watchdog();
  expect(seen.sent).toEqual(['ready', 'watchdog']);
  p2.close();
  expect(seen.sent).toEqual(['ready', 'watchdog', 'watchdog']);
});

test('the service is stopping only when all members are, for as long as the slowest needs', () => {
  const { seen, start } = stage();
  const [p1, p2] = [start('p1'), start('p2')];
  p1.stopping(2000);
  expect(seen.sent).toEqual(['ready']);
  p2.stopping(1000);
  expect(seen.sent).toEqual(['ready', 'stopping 2000']);
});
