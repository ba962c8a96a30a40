/**
 * `node scripts/wiring.ts` regenerates the wiring and socket pictures in docs/pictures from
 * hardware/boards/*.yaml. A test fails when a board file and its picture differ.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PICTURE_NAMES, wiringSvg } from './wiring/pictures.ts';
import { COMPUTER_NAMES, computerSvg } from './wiring/sockets.ts';

const root = join(import.meta.dirname, '..');

const pictures = [
  ...PICTURE_NAMES.map((name) => [
    `wiring-${name}`,
    wiringSvg(name, join(root, 'hardware/boards')),
  ]),
  ...COMPUTER_NAMES.map((name) => [`sockets-${name}`, computerSvg(name)]),
];

for (const [name, svg] of pictures) {
  const path = join(root, `docs/pictures/${name}.svg`);
  writeFileSync(path, svg!);
  console.log(path);
}
