/** Plugs that report errors, stick, lose their timer or never answer. */

import { describe, expect, test } from 'vitest';
import { tasmota } from '../../../hardware/plug/tasmota.ts';
import type { PlugDouble, Shelly, Tasmota } from './plug-double.ts';
import { MAKES, openPad } from './stage.ts';

type Fields = Record<string, unknown>;

/** Lets `edit` change each JSON answer of the plug. */
function editAnswers(plug: PlugDouble, edit: (answer: Fields) => void): void {
  const take = plug.take.bind(plug);
  plug.take = (topic, text, say) =>
    take(topic, text, (answerTopic, answerText) => {
      if (!answerText.startsWith('{')) return say(answerTopic, answerText);
      const answer = JSON.parse(answerText);
      edit(answer);
      say(answerTopic, JSON.stringify(answer));
    });
}

describe.each(MAKES)('a %s plug', (make) => {
  test('without the configured outlet is a fault from the start', async () => {
    const { body, renewFor, problems } = await openPad(make, undefined, { outlet: 2 });
    expect(body.report().fault).toMatchSnapshot();
    await renewFor(60_000);
    expect(body.report().fault).not.toBeNull();
    expect(problems()).toEqual([]);
  });

  test('that stays off when it is switched on is a fault, and is tried again later', async () => {
    const { body, plug, renewFor } = await openPad(make);
    plug.isLocked = true;
    await renewFor(15_000);
    expect(body.report().fault).toMatchSnapshot();
    plug.isLocked = false;
    await renewFor(600_000);
    expect([plug.isOn, body.report().fault]).toEqual([true, null]);
  });

  test('that misses one command to switch on gets another, without a fault', async () => {
    const { plug, cut, pass, allowPower, problems } = await openPad(make);
    cut(true);
    allowPower(180_000);
    cut(false);
    await pass(7000);
    expect(plug.isOn).toBe(true);
    expect(problems()).toEqual([]);
  });
});

describe('a Shelly', () => {
  test.each([1, 2, 3, 4])('that is too busy for %i calls keeps charging', async (calls) => {
    const { plug, renewFor, problems } = await openPad('shelly');
    await renewFor(20_000);
    (plug as Shelly).busyCalls = calls;
    await renewFor(60_000);
    expect(plug.changes).toMatchObject([{ closed: true }]);
    expect(problems()).toEqual([]);
  });

  test('that refuses its settings has one steady fault', async () => {
    const { body, pass, problems } = await openPad('shelly', (plug) => {
      const take = plug.take.bind(plug);
      plug.take = (topic, text, say) => take(topic, text.replace('SetConfig', 'Other'), say);
    });
    await pass(10_000);
    expect(body.report().faultCode).toBe('plug-error');
    expect(body.report().fault).toContain('Switch.Other');
    expect(problems()).toEqual([]);
  });

  test.each(['overtemp', 'overpower', 'overcurrent', 'overvoltage', 'undervoltage', 'novel'])(
    'that reports %s during a charge is switched off, and stays off after the error clears',
    async (error) => {
      const { body, plug, renewFor } = await openPad('shelly');
      let errors: string[] = [];
      editAnswers(plug, ({ id, result }) => {
        if (id === 'status') Object.assign(result as Fields, { errors });
      });
      await renewFor(1000);
      errors = [error];
      await renewFor(1000);
      expect(body.report().fault).toMatchSnapshot();
      errors = [];
      await renewFor(60_000);
      expect(plug.changes).toMatchObject([{ closed: true }, { closed: false }]);
    },
  );
});

describe('a Tasmota plug', () => {
  test('that reports no timer is switched off and is a fault', async () => {
    const { body, plug, pass, allowPower } = await openPad('tasmota');
    allowPower(60_000);
    await pass(1000);
    expect(plug.isOn).toBe(true);
    editAnswers(plug, ({ PulseTime1: pulse }) => {
      if (pulse) Object.assign(pulse, { Set: 0 });
    });
    allowPower(60_000);
    await pass(100);
    expect(body.report().fault).not.toBeNull();
    expect(plug.isOn).toBe(false);
  });

  test('that does not know the timer command is a fault, and is never switched on', async () => {
    const { body, plug, renewFor } = await openPad('tasmota', (plug) => {
      const take = plug.take.bind(plug);
      plug.take = (topic, text, say) => take(topic.replace('PulseTime1', 'Other'), text, say);
    });
    await renewFor(30_000);
    expect(body.report().fault).toMatchSnapshot();
    expect(plug.changes).toEqual([]);
  });

  test.each(['Powr', 'Power7', 'PowerOnState', 'PulseTime1'])(
    'keeps charging when a person types %s into its console',
    async (command) => {
      const { plug, renewFor, problems } = await openPad('tasmota');
      await renewFor(20_000);
      (plug as Tasmota).type(command);
      await renewFor(60_000);
      expect(plug.changes).toMatchObject([{ closed: true }]);
      expect(problems()).toEqual([]);
    },
  );

  test.each([
    { off: '0', on: '1' },
    { off: 'false', on: 'true' },
    { off: 'Off', on: 'Charging' },
  ])('with the state texts $off and $on charges without a fault', async (stateTexts) => {
    const { plug, pass, renewFor, problems } = await openPad('tasmota', (plug) => {
      Object.assign(plug, { stateTexts });
    });
    await pass(10_000);
    await renewFor(300_000);
    expect(plug.changes).toMatchObject([{ closed: true }]);
    expect(problems()).toEqual([]);
  });

  test.each(['MaxPowerReached', 'MaxEnergyReached'])('has tripped when it reports %s', (key) => {
    const news = tasmota('plug-barn', 1).hear(JSON.stringify({ [key]: 2400 }));
    expect(news).toEqual({ tripped: expect.any(String) });
  });

  test('with several outlets is read at the configured outlet only', () => {
    const { hear } = tasmota('strip', 2);
    expect(hear('{"POWER1":"OFF","POWER2":"ON"}')).toEqual({ on: true });
    expect(hear('{"POWER":"OFF"}')).toBeNull();
    expect(hear('{"StatusSNS":{"ENERGY":{"Power":[40,7]}}}')).toEqual({ watts: 7 });
  });

  test('whose relay sticks raises an alarm, and is told to switch off until it does', async () => {
    const { body, plug, pass, allowPower } = await openPad('tasmota');
    allowPower(60_000);
    await pass(1000);
    let isStuck = true;
    const take = plug.take.bind(plug);
    plug.take = (topic, text, say) => {
      if (!isStuck || text !== 'OFF') take(topic, text, say);
    };
    body.command({ do: 'power', on: false });
    await pass(3000);
    expect(body.report().alarm).toBeNull();
    await pass(2000);
    expect(body.report().alarm).toMatchInlineSnapshot(
      `"the plug does not switch off although no robot has a lease; unplug it"`,
    );
    isStuck = false;
    await pass(1000);
    expect(plug.isOn).toBe(false);
    expect(body.report().alarm).toBeNull();
  });
});

test('a pad whose plug never answers opens with a fault and sends no command to switch on', async () => {
  const { body, said, pass, allowPower } = await openPad('tasmota', (plug) => {
    plug.take = () => {};
  });
  expect(body.report().fault).toContain('plug-barn');
  allowPower(60_000);
  await pass(5000);
  expect(said.filter((message) => message.endsWith(' ON'))).toEqual([]);
});
