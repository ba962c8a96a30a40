import { expect, test } from 'vitest';
import { filterLabel } from '../../../monitor/viewer/filter-labels.ts';

test.each([
  ['event', 'mint', 'New token'],
  ['fate', 'lost: struck', 'Lost: random loss'],
  ['kind', 'enter', 'ENTER'],
  ['member', 'body', 'body'],
  ['fault', 'freeze', 'freeze'],
  ['event', 'constructor', 'constructor'],
])('the filter for %s %s is labeled %s', (of, name, label) => {
  expect(filterLabel(of, name)).toBe(label);
});
