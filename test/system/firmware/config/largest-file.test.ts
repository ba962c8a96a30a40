import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MAX_SETTINGS_BYTES } from '../../../../firmware/settings/text/read-file.ts';
import { run } from '../../../bin/run-roost.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const folder = scratchFolder();

test('a swarm file of the largest size loads with the heap that Node.js has in 512 MB', async () => {
  let text = 'swarm: big\nkey: { env: KEY }\nradio: { mqtt: "mqtt://hub" }\nzones:\n';
  let zones = 0;
  for (; text.length < MAX_SETTINGS_BYTES - 4000; zones += 1) {
    text += `  z${zones}:\n    pads: [{ id: p${zones}, board: virtual }]\n    robots:\n`;
    for (let robot = 0; robot < 64; robot += 1)
      text += `      - { id: r${zones}-${robot}, board: virtual }\n`;
  }
  const file = join(folder, 'swarm.yaml');
  writeFileSync(file, text);
  const load = join(import.meta.dirname, '../../../../firmware/config/load.ts');
  const program = `console.log((await import(process.argv[1])).loadZones(process.argv[2]).length)`;
  const flags = ['--max-old-space-size=256', '--input-type=module', '-e', program];
  const { code, stdout } = await run(process.execPath, [...flags, load, file]);
  expect({ code, zones: Number(stdout) }).toEqual({ code: 0, zones });
});
