import { expect, test } from 'vitest';
import { renderComparison } from '../../../../sim/tour/report/comparison.ts';
import { comparison, exclusionRow, outcomes } from './sample.ts';

test('the faults table labels unsafe and stuck algorithms', () => {
  const exclusion = [
    exclusionRow({ outcomes: outcomes({ safe: false }) }),
    exclusionRow({ algorithm: 'slow', outcomes: outcomes({ live: false, recoveryMs: null }) }),
  ];
  const html = renderComparison(comparison({ exclusion, elections: [] }));
  const cells = html.match(/<td class="(unsafe|stuck)">.*?<\/td>/g)!;
  expect(cells.slice(0, 2).map((cell) => cell.replace(/<.*?>/g, ''))).toMatchInlineSnapshot(`
    [
      "✕ unsafe",
      "‖ stuck",
    ]
  `);
});
