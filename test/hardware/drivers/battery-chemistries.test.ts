import { describe, expect, it } from 'vitest';
import { CHEMISTRY_NAMES, likelyChemistries } from '../../../hardware/board/chemistry.ts';
import { batteryAdvice } from '../../../hardware/drivers/battery-advice.ts';
import { BatteryGauge } from '../../../hardware/drivers/battery-gauge.ts';
import { sampled } from '../../support/campaign.ts';
import { batteryBoard, PACKS, SyntheticPack } from './synthetic-pack.ts';

/** The true levels at docking and undocking, after three charges to learn from. */
function laterCycles(pack: SyntheticPack): { from: number[]; to: number[] } {
  const cycles = Array.from({ length: 12 }, () => pack.cycle()).slice(3);
  return { from: cycles.map(({ from }) => from), to: cycles.map(({ to }) => to) };
}

sampled(describe, 2).each(CHEMISTRY_NAMES)('%s with a current sensor', (name) => {
  it.each([
    ['a named chemistry', {}, 0],
    ['no named chemistry', { chemistry: undefined }, 0],
    ['a sensor that reads 15 mA high', {}, 0.015],
    ['a sensor that reads 15 mA low', {}, -0.015],
  ])('the level stays near the true charge with %s', (_what, settings, offsetAmps) => {
    const pack = new SyntheticPack(name, settings);
    pack.offsetAmps = offsetAmps;
    const { from, to } = laterCycles(pack);
    expect(Math.min(...from)).toBeGreaterThan(32);
    expect(Math.max(...from)).toBeLessThan(55);
    expect(Math.min(...to)).toBeGreaterThan(85);
    expect(Math.min(...to)).toBeLessThan(94);
  });

  it.each([1, 1.4, 2.9, 4])(
    'a 2 Ah pack that is rated at %d Ah is charged in time',
    (capacityAh) => {
      const { from, to } = laterCycles(new SyntheticPack(name, { capacityAh }));
      expect(Math.min(...from)).toBeGreaterThan(15);
      expect(Math.min(...to)).toBeGreaterThan(80);
    },
  );

  it.each([10, 50, 80])(
    'a charge that is running at startup, at %i percent, is completed',
    (truth) => {
      const pack = new SyntheticPack(name);
      pack.truth = truth;
      pack.runUntil(0.4, () => pack.shown >= 90);
      expect(pack.truth).toBeGreaterThan(85);
    },
  );

  it('a swap for an emptier pack is noticed, and the next charge is completed', () => {
    const pack = new SyntheticPack(name);
    laterCycles(pack);
    pack.truth = 20;
    const { from, to } = pack.cycle();
    expect(from).toBeGreaterThan(8);
    expect(to).toBeGreaterThan(80);
  });

  it.each([0, 0.02, 0.18])('a charger that drops to %d C halfway has not finished', (cRate) => {
    const pack = new SyntheticPack(name);
    pack.cycle();
    pack.runUntil(-0.2, () => pack.truth <= 40);
    pack.runUntil(0.4, () => pack.truth >= 68);
    pack.run(cRate, 600);
    expect(pack.shown).toBeLessThan(pack.truth + 8);
  });

  it('the level does not fall after a gap in the readings on the charger', () => {
    const pack = new SyntheticPack(name);
    pack.run(0, 60);
    pack.run(0.4, 600);
    const before = pack.shown;
    pack.nowMs += 300_000;
    pack.run(0.4, 10);
    expect(pack.shown).toBeGreaterThanOrEqual(before);
  });
});

sampled(describe, 2).each(CHEMISTRY_NAMES)('%s without a current sensor', (name) => {
  it('a working robot reads 30 percent between a true 15 and 50', () => {
    const pack = new SyntheticPack(name, { current: null });
    pack.runUntil(-0.1, () => pack.shown <= 30);
    expect(pack.truth).toBeGreaterThan(15);
    expect(pack.truth).toBeLessThan(50);
  });

  it('the step at docking shows in the next reading', () => {
    const pack = new SyntheticPack(name, { current: null });
    pack.runUntil(-0.2, () => pack.shown <= 40);
    pack.run(0.4, 1);
    expect(pack.shown).toBeGreaterThan(48);
  });
});

describe('a pack with half its rated capacity', () => {
  it.each(CHEMISTRY_NAMES)('%s reads 30 percent in time, even in its first discharge', (name) => {
    const pack = new SyntheticPack(name, { capacityAh: 4 });
    pack.runUntil(-0.2, () => pack.shown <= 30);
    expect(pack.truth).toBeGreaterThan(10);
  });

  it('the learned capacity speeds up the count on the LiFePO4 plateau', () => {
    const pack = new SyntheticPack('lifepo4', { capacityAh: 4 });
    laterCycles(pack);
    const before = pack.shown;
    // This uses 20 points, or 10 by the rating.
    pack.run(-0.2, 3600);
    expect(before - pack.shown).toBeGreaterThan(12);
  });
});

it('a lithium-ion pack with twice its rated capacity is not ready early in its first charge', () => {
  const pack = new SyntheticPack('lithium-ion', { capacityAh: 1 });
  pack.truth = 10;
  pack.run(0, 10);
  pack.runUntil(0.2, () => pack.shown >= 80);
  expect(pack.truth).toBeGreaterThan(65);
});

it('lithium-ion charges do not creep towards full', () => {
  const { to } = laterCycles(new SyntheticPack('lithium-ion'));
  expect(Math.max(...to)).toBeLessThan(93);
});

it('a 24 V lead-acid battery is not taken for 7 LiFePO4 or 19 NiMH cells', () => {
  expect(likelyChemistries({ emptyVolts: 22, fullVolts: 25.6 })).toEqual(['lead-acid']);
});

it('a tapering current corrects a low count long before the trickle', () => {
  const pack = new SyntheticPack('lithium-ion');
  pack.truth = 10;
  pack.runUntil(1, () => pack.truth >= 93);
  expect(Math.abs(pack.shown - pack.truth)).toBeLessThan(6);
});

it('motor starts that sag a lead-acid battery by most of its range are no sensor fault', () => {
  const gauge = new BatteryGauge(batteryBoard(PACKS['lead-acid'].ends), 0);
  for (let second = 1; second < 10; second += 1) {
    const [volts, amps] = second % 2 ? [12.5, 0] : [11.7, -3];
    gauge.note({ volts, amps, raw: volts, atMs: second * 1000 }, null, second * 1000);
  }
  expect(gauge.state().alarm).toBeNull();
});

it('a constant voltage on the LiFePO4 plateau is no stuck sensor', () => {
  const gauge = new BatteryGauge(batteryBoard(PACKS.lifepo4.ends), 0);
  for (let atMs = 1000; atMs < 900_000; atMs += 1000) {
    gauge.note({ volts: 13.1, amps: -1, raw: 1, atMs }, null, atMs);
  }
  expect(gauge.state().alarm).toBeNull();
});

describe('the advice about a battery', () => {
  it.each(CHEMISTRY_NAMES)('%s needs a current sensor, unless it is lithium-ion', (chemistry) => {
    const battery = batteryBoard({ ...PACKS[chemistry].ends, chemistry });
    expect(batteryAdvice(battery)).toBeNull();
    expect(batteryAdvice({ ...battery, current: null })).toEqual(
      chemistry === 'lithium-ion' ? null : expect.stringContaining('set battery.current'),
    );
  });

  it('names the setting if the voltages do not fit the chemistry', () => {
    const { ends } = PACKS.lifepo4;
    expect(batteryAdvice(batteryBoard(ends))).toContain('set battery.chemistry');
    expect(batteryAdvice(batteryBoard({ ...ends, chemistry: 'lead-acid' }))).toContain(
      'check battery.chemistry',
    );
  });
});
