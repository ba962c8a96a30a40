/** How a report shows outcomes, docked leases and a controller's token. */
import { describe, expect, test } from 'vitest';
import { outcomeFigures } from '../../../sim/campaign/outcomes.ts';
import { emptySummary } from '../../../sim/campaign/summary.ts';
import { describeMessage } from '../../../sim/report/describe-message.ts';
import { participantsOf } from '../../../sim/report/participants.ts';
import { renderReport } from '../../../sim/report/report.ts';
import { leasesOf } from '../../../sim/report/spans.ts';
import { tokenStepsOf } from '../../../sim/report/token.ts';
import { type Message, NO_FENCE } from '../../../src/protocol/index.ts';
import { brokenInput, fence, fenced, ROBOTS, TraceWriter } from './sample.ts';

const cast = participantsOf(ROBOTS, ['p1', 'p2'], []);
const BY_CONTROLLER = 2 ** 30 + 5;

describe('the outcomes', () => {
  const outcomes = outcomeFigures({
    dockings: 608,
    chargesCompleted: 0,
    chargesInterrupted: 607,
    ranEmpty: 2,
    falseReady: 0,
    falseAlarms: 0,
    interruptions: { 'not-renewed': 607 },
  });

  test('come first, with their causes', () => {
    const html = renderReport(brokenInput({ outcomes, workShare: 0.706 }));
    const head = html.slice(html.indexOf('</h1>'), html.indexOf('<p class="broke">'));
    expect(head.replaceAll(/(<[^>]*>|\s)+/g, ' ').trim()).toMatchInlineSnapshot(
      `"Time at work 70.6 % Dockings 608 Charges completed 0 Charges interrupted 607 Empty batteries 2 607 interrupted: the robot left because its lease was not renewed in time"`,
    );
  });

  test('decide the verdict if no guarantee was violated', () => {
    const html = renderReport(brokenInput({ outcomes, failure: null }));
    expect(html).toContain('<span class="verdict poor">Poor outcome</span>');
    expect(html).not.toContain('All guarantees held');
  });

  test('show approaches to an occupied pad and their exceptions', () => {
    const none = emptySummary(null);
    const excused = { ...none, exceptions: { ...none.exceptions, 'false-place': 3 } };
    const sent = { ...none, outcomes: { ...none.outcomes, sentToOccupiedPad: 3 } };
    const pages = [excused, sent].map((one) =>
      renderReport(brokenInput({ outcomes: one, failure: null })),
    );
    for (const html of pages) expect(html).not.toContain('All guarantees held');
    expect(pages[0]).toContain('(false-place)');
    expect(pages[1]).toContain('<dt>Sent to an occupied pad</dt><dd>3</dd>');
  });
});

const entry = { pad: 0, fence: fence(1, 2), attempt: 7, isDocked: true } as const;
const token = { pad: 0, to: 1, toBoot: 1, released: null, lastServed: [], queue: [] };

test.each<[Message]>([
  [{ kind: 'enter', ...entry, released: null }],
  [{ kind: 'admit', ...entry, robot: 0, leaseMs: 180_000 }],
  [{ kind: 'welcome', answers: [], leases: { version: 0, pads: [] } }],
  [{ kind: 'welcome', answers: [], leases: { version: 0, pads: [1] } }],
  [{ kind: 'token', ...token, fence: fence(3, BY_CONTROLLER) }],
  [
    {
      kind: 'beat',
      epoch: 1,
      idle: true,
      pads: [
        { fence: NO_FENCE, holder: null },
        { fence: fence(1, 4), holder: 2 },
      ],
    },
  ],
])('message %# is described', (message) => {
  expect(describeMessage(message, cast)).toMatchSnapshot();
});

test('a guess in PRESENT is described as uncertain', () => {
  const text = describeMessage({ kind: 'present', pads: [0], isGuess: true }, cast);
  expect(text).toContain('on or near p1 without a lease');
});

test('a lease continues when a restarted controller readmits its robot', () => {
  const trace = new TraceWriter();
  trace.at(10, 'p1', 'admit', { ...fenced(1, 2), robot: 'r1' });
  trace.world(20, 'down', { member: 'p1' });
  trace.at(30, 'p1', 'readmit', { ...fenced(1, 2), robot: 'r1' });
  expect(leasesOf(trace.records(), 50)).toMatchObject([
    { robot: 'r1', fromMs: 10, toMs: 20 },
    { robot: 'r1', fromMs: 30, toMs: 50 },
  ]);
});

test("a controller's token is shown instead of the leader's of the same epoch", () => {
  const trace = new TraceWriter();
  trace.at(10, 'p1', 'mint', { ...fenced(2, BY_CONTROLLER), reason: 'last-resort' });
  trace.at(10, 'p1', 'token', { ...fenced(2, BY_CONTROLLER), to: 'r1', queue: ['r2'] });
  trace.at(20, 'r3', 'mint', { ...fenced(2, 1), reason: 'holder-silent' });
  trace.at(30, 'r3', 'mint', { ...fenced(3, 1), reason: 'holder-silent' });
  expect(tokenStepsOf(trace.records(), cast, 50)).toMatchObject([
    { holder: 'r1', queue: ['r2'], fromMs: 10, toMs: 30 },
    { holder: 'r3', fromMs: 30, toMs: 50 },
  ]);
});
