/** A small space-time diagram whose texts need escaping. */
import type { SpaceTime } from '../../../../sim/tour/report/space-time.ts';

export const story: SpaceTime = {
  title: '<b>&"',
  stations: ['r<1', 'r2', 'r3'],
  arrows: [
    { message: 'a', kind: 'request', from: 0, to: 1, sentMs: 10, heardMs: 11 },
    { message: 'a', kind: 'request', from: 0, to: 2, sentMs: 10, heardMs: 11 },
    { message: 'b', kind: 'a<b', from: 1, to: 0, sentMs: 12, heardMs: 13 },
  ],
  bars: [{ station: 0, look: 'thick', fromMs: 13, toMs: 15 }],
  span: { fromMs: 10, toMs: 15 },
  hopMs: 1,
  labels: { thick: 'leads', thin: 'waits', asks: 'asks', allows: 'agrees', tells: 'tells' },
};
