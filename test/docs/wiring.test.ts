/** The pictures are edited by hand, so these tests keep them true to the board files and the boards. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';

const root = join(import.meta.dirname, '../..');
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const picture = (name: string) => read(`docs/pictures/wiring-${name}.svg`);
const board = (name: string) => parse(read(`hardware/boards/${name}.yaml`));
const BOARDS = readdirSync(join(root, 'hardware/boards')).flatMap(
  (file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? [],
);

/** Each setting that is a pin, as `drive.left.pwm: D5`. */
function pinsOf(value: unknown, path: string[] = []): string[] {
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([key, inner]) => pinsOf(inner, [...path, key]));
  return /^(?:D|A|GPIO)\d+$/.test(String(value)) ? [`${path.join('.')}: ${value}`] : [];
}

/** The position of each header pin, in millimeters. */
function headerOf(svg: string): Map<string, { x: number; y: number }> {
  const circle = /<circle cx="([\d.]+)" cy="([\d.]+)"[^>]* data-pin="([^"]+)"/g;
  return new Map([...svg.matchAll(circle)].map(([, x, y, pin]) => [pin!, { x: +x!, y: +y! }]));
}

test.each(BOARDS)(
  'the picture of %s has a wire from each pin of its file, and no other',
  (name) => {
    const svg = picture(name);
    const wire = / d="([^"]+)"[^>]* data-net="board\.(\w+);[^"]*" data-setting="([^"]+)"/g;
    const wired = [...svg.matchAll(wire)].flatMap(([, path, pin, settings]) => {
      const { x, y } = headerOf(svg).get(pin!)!;
      expect(`${path} `, pin).toContain(`${x} ${y} `);
      expect(svg).toMatch(new RegExp(`font-weight="600"[^>]*>(\\d+ )?${pin}\\b`));
      return settings!.split(' ').map((setting) => `${setting}: ${pin}`);
    });
    expect(wired.length).toBeGreaterThan(3);
    expect(wired.sort()).toEqual(pinsOf(board(name)).sort());
    // It prints at true size, upright on A4.
    const [, width] = /width="([\d.]+)mm" height="([\d.]+)mm" viewBox="0 0 \1 \2"/.exec(svg)!;
    expect(Number(width)).toBeLessThan(198);
  },
);

test('the pictures have the other values of the board files', () => {
  const { ratio } = board('robot-uno').battery.volts.divider;
  expect(picture('robot-uno')).toContain(`R1 ${(ratio - 1) * 10} kΩ`);
  const { address } = board('robot-uno-ina219').battery.volts.ina219;
  expect(picture('robot-uno-ina219')).toContain(`(0x${address.toString(16)})`);
  expect(picture('robot-pi')).toContain(`chip ${board('robot-pi').battery.volts.hwmon.chip})`);
  const { timeoutMs } = board('pad-uno').deadMan.firmware;
  expect(picture('pad-uno')).toContain(`after ${timeoutMs / 1000} s`);
});

describe('the header of the Raspberry Pi', () => {
  const header = headerOf(picture('robot-pi'));
  const [left, top] = (['x', 'y'] as const).map((axis) =>
    Math.min(...header.values().map((pin) => pin[axis])),
  );

  // From the official pinout.
  test.each(
    Object.entries({
      ...{ '5V': 2, GPIO2: 3, GPIO3: 5, GND: 6, GPIO17: 11, GPIO27: 13, GPIO22: 15, GPIO23: 16 },
      ...{ GPIO24: 18, GPIO5: 29, GPIO6: 31, GPIO13: 33, GPIO19: 35, 'GND-8': 39, GPIO21: 40 },
    }),
  )('has %s at pin %i', (name, number) => {
    const { x, y } = header.get(name)!;
    expect(2 * Math.round((y - top!) / 2.54) + (x === left ? 1 : 2)).toBe(number);
  });
});

test.each(['zero-2-w', '3', '4', '5'])(
  'the picture of the Pi %s labels the sockets for the power, the card and the Arduino',
  (model) => {
    const svg = read(`docs/pictures/sockets-pi-${model}.svg`);
    const labels = svg.match(/(?<=>)[^<]*(?=<\/text>)/g)!.join('; ');
    for (const label of ['5.1 V', 'card with 64-bit Raspberry Pi OS Lite', 'Arduino'])
      expect(labels).toContain(label);
  },
);
