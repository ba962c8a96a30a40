import { expect, test } from 'vitest';
import { Estimator } from '../../../src/roles/battery/estimator.ts';
import type { DockState } from '../../../src/roles/body.ts';
import { Sensors } from '../../../src/roles/robot/sensors.ts';

const at = (place: DockState) => ({
  place,
  batteryPercent: 50,
  charging: false,
  fault: null,
  alarm: null,
});

test.each(['docked', 'leaving'] as const)(
  'a robot that restarts while %s debounces "away"',
  (place) => {
    const sensors = new Sensors(at(place), 3000, new Estimator(50, 3000), { isOn: false });
    sensors.update(at('away'), 'leave', false, 100, 0);
    expect(sensors.filtered.place).toBe('leaving');
    sensors.update(at('away'), 'leave', false, 600, 0);
    expect(sensors.filtered.place).toBe('away');
  },
);
