import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { STATUS_KEYS } from '../../../hardware/program/report-keys.ts';

const SENSORS = 'python/src/roost_robot/_sensors.py';

test(`status() accepts the same keys in TypeScript and in ${SENSORS}`, () => {
  const source = readFileSync(new URL(`../../../${SENSORS}`, import.meta.url), 'utf8');
  const lists = source.match(/^\w*STATUS_KEYS = \([^)]*/gm) ?? [];
  expect(
    lists
      .join()
      .match(/(?<=")\w+(?=")/g)
      ?.sort(),
  ).toEqual(STATUS_KEYS.toSorted());
});
