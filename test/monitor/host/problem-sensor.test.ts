import { expect, onTestFinished, test } from 'vitest';
import { openProblemSensor } from '../../../monitor/host/problem-sensor.ts';

test.each([2, 50])(
  "the sensor's message names all of %i alarms, and fits a notification",
  (count) => {
    const published = new Map<string, string>();
    const link = {
      assure: (topic: string, text: string) => published.set(topic, text),
      async close() {},
    };
    const sensor = openProblemSensor({
      swarm: 'lab',
      version: '1',
      openLink: () => link as never,
      onDown() {},
    });
    onTestFinished(() => sensor.close());
    const ids = Array.from({ length: count }, (_, index) => `r${index + 1}`);
    const alarms = ids.map((member) => {
      const text = `${member} is offline and may be blocking pad p1, pad p2 and pad p3`;
      return { member, text, code: 'member-offline', severity: 'critical', sinceMs: 0 };
    });
    sensor.show(alarms.map((cause) => ({ cause, consequences: [] })) as never);
    const { message } = JSON.parse(published.get('roost/lab/hub/problem')!);
    expect(message.match(/\br\d+/g).sort()).toEqual(ids.toSorted());
    expect(message).toContain(alarms[0]!.text);
    expect(message.length).toBeLessThanOrEqual(2000);
  },
);
