import { expect, onTestFinished, test, vi } from 'vitest';
import { EtherEmulator } from '../../../../sim/emulators/ether/emulator.ts';
import { EtherPort } from '../../../../sim/emulators/ether/port.ts';
import { Schedule } from '../../../../sim/world/schedule.ts';
import { RADIO_PROFILES } from '../../../../src/radio/profiles.ts';

test('the emulator confirms each command', async () => {
  // A real port needs socat.
  const port = { async plug() {}, async unplug() {} } as EtherPort;
  const take = vi.spyOn(EtherPort, 'take').mockResolvedValue(port);
  onTestFinished(() => take.mockRestore());
  const answers: string[] = [];
  const emulator = await EtherEmulator.open({
    ports: [{ id: 'r1', path: 'r1.port' }],
    profile: RADIO_PROFILES.sik,
    family: 'transparent',
    commands: 'none',
    baud: 57_600,
    seed: 1,
    loss: 0,
    timeline: new Schedule(),
    onEvent: (event) => event.event === 'answer' && answers.push(event.text),
  });
  for (const line of ['unplug r1', 'plug r1', 'jam 5m']) await emulator.command(line);
  expect(answers).toMatchInlineSnapshot(`
    [
      "r1 unplugged",
      "r1 plugged in",
      "jamming the channel for 300 s",
    ]
  `);
});
