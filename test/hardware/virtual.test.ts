import { expect, it } from 'vitest';
import { openVirtualBody } from '../../hardware/virtual.ts';
import type { BodyReport } from '../../src/roles/body.ts';
import { HandTime } from './hand-time.ts';

const BODY_OPTIONS = { speed: 1, batteryPercent: 60, requestBelow: 35, chargeTo: 90 };

it('tells that it set out, though it is told to turn round at once', async () => {
  const time = new HandTime();
  const heard: BodyReport[] = [];
  const body = openVirtualBody(BODY_OPTIONS, time, time.makeTimer, (report) => heard.push(report));
  await time.pass(0);
  body.command({ do: 'approach', pad: 0 });
  body.command({ do: 'leave' });
  expect(heard).toEqual([]);
  await time.pass(0);
  expect(heard.map(({ place }) => place)).toEqual(['approaching', 'away']);
  await body.close();
});
