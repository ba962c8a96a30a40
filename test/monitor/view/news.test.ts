/** News are true: what is told of robots, pads and the broker when messages come late, are missing, or all come at once. */
import { describe, expect, test } from 'vitest';
import { calm as calmSwarm, Stage } from './stage.ts';

const EXPECTED = [
  ...['r1', 'r2', 'r3'].map((id) => ({ kind: 'robots', id, zone: 'east' }) as const),
  ...['p1', 'p2'].map((id) => ({ kind: 'pads', id, zone: 'east', guard: 'controller' }) as const),
];
const ALL = EXPECTED.map(({ id }) => id);

const calm = () => calmSwarm({ expected: EXPECTED }).at(20);

const texts = (stage: Stage) => stage.view.alarms.map(({ text }) => text);

describe('a robot that has requested a pad', () => {
  test('is shown as waiting despite an outdated state with a later timestamp', () => {
    const stage = calm();
    stage.event('r1', 'body', { phase: 'requesting', battery: 30 });
    stage.event('r1', 'request', { pad: 'p2', urgency: 1 });
    stage.at(20.1).state('r1', { phase: 'working', battery: 30, leader: 'r3', epoch: 2 });
    expect(stage.view.robots.r1).toMatchObject({ phase: 'requesting', wait: { pad: 'p2' } });
    stage.at(20.3).state('r1', { phase: 'requesting', battery: 30, leader: 'r3', epoch: 2 });
    expect(stage.view.robots.r1?.wait?.pad).toBe('p2');
    // It has given up, and that event was lost.
    stage.at(40).state('r1', { phase: 'working', battery: 30, leader: 'r3', epoch: 2 });
    expect(stage.view.robots.r1).toMatchObject({ phase: 'working', wait: null });
  });

  test('is shown on the pad after entering, despite an outdated waiting state', () => {
    const stage = calm().enter('r1', 'p1', [2, 3], 60).at(20.1);
    stage.state('r1', { phase: 'waiting', leader: 'r3', epoch: 2 });
    expect(stage.view.pads.p1?.occupant?.robot).toBe('r1');
  });

  test('leaves the queue when it, or two other members, report its removal', () => {
    const stage = calm();
    for (const id of ['r1', 'r2']) {
      stage.event(id, 'body', { phase: 'waiting', battery: 5 });
      stage.event(id, 'request', { pad: 'p1', urgency: 3 });
    }
    stage.at(21).state('r1', { phase: 'waiting', battery: 5, member: false });
    expect(stage.view.pads.p1?.queue.map(({ robot }) => robot)).toEqual(['r2']);
    stage.offline('r2').state('r3', { leader: 'r3', epoch: 2, roster: { robots: { r3: 3 } } });
    expect(stage.view.pads.p1?.queue).toEqual([]);
    expect(stage.view.robots.r2?.member).toBe(true);
    stage.state('p1', { leader: 'r3', epoch: 2, roster: { robots: { r3: 3 } } });
    expect(stage.view.robots.r2?.member).toBe(false);
    stage.offline('r1').at(60);
    expect(texts(stage)).toEqual([]);
  });
});

describe('the ETA is unknown', () => {
  const waiting = () => {
    const stage = calm().enter('r1', 'p1', [2, 3], 60).at(30);
    stage.event('r1', 'exit', { pad: 'p1', fence: [2, 3], reason: 'done' });
    return stage.event('r2', 'request', { pad: 'p1', urgency: 0 });
  };
  const turnMs = (stage: Stage) => stage.view.pads.p1?.queue[0]?.expectedMs;

  test('at a pad that is offline, on hold or faulty', () => {
    expect(turnMs(waiting())).toBe(0);
    expect(turnMs(waiting().offline('p1'))).toBeNull();
    expect(turnMs(waiting().state('p1', { fault: 'the relay is stuck' }))).toBeNull();
    const held = { pads: [{ pad: 'p1', lease: null, service: 'held' }] };
    expect(turnMs(waiting().state('p1', held))).toBeNull();
  });

  test('behind a robot that stays for longer than any before it', () => {
    const stage = waiting().fast('r3').enter('r3', 'p1', [2, 4], 600).at(35);
    // Told in steps of five seconds.
    expect(turnMs(stage)).toBe(9750);
    expect(turnMs(stage.at(45))).toBeNull();
  });
});

describe('a robot that went offline on a pad is assumed to block it', () => {
  /** alarms.test.ts pins the wording. */
  const LOST = expect.stringMatching(/^r1 .*p1/);
  /** Its lease is over long before the broker notices that it has gone. */
  const lost = () => {
    const stage = calm().enter('r1', 'p1', [2, 3]);
    stage.event('p1', 'admit', { pad: 'p1', fence: [2, 3], robot: 'r1' }).at(23);
    stage.event('p1', 'release', { pad: 'p1', fence: [2, 3], robot: 'r1', reason: 'lease-over' });
    return stage.at(35).offline('r1').at(300);
  };

  test('regardless of its lease, until it reports being elsewhere', () => {
    const stage = lost();
    expect(texts(stage)).toContainEqual(LOST);
    expect(stage.view.pads.p1).toMatchObject({ occupant: null, lost: ['r1'] });
    // It has started on the pad, and died there again.
    stage.online('r1').event('r1', 'boot', { reason: 'start' });
    expect(stage.at(301).view.pads.p1?.lost).toEqual([]);
    expect(texts(stage.offline('r1').at(303))).toContainEqual(LOST);
    stage.online('r1').event('r1', 'body', { phase: 'working', battery: 50 }).offline('r1');
    const alarm = stage.at(310).view.alarms.find(({ id }) => id === 'member-silent:r1');
    expect(alarm?.text).toMatchInlineSnapshot(`"r1 is offline"`);
    expect(stage.view.pads.p1?.lost).toEqual([]);
  });

  test('until an operator acknowledges the alarm', () => {
    const stage = lost();
    stage.feed({ what: 'looked', id: 'r1', atMs: stage.view.atMs }).at(310);
    expect(texts(stage).filter((text) => text.startsWith('r1'))).toEqual([]);
    expect(stage.view.pads.p1?.lost).toEqual([]);
    expect(stage.view.robots.r1?.looked).toBe(true);
    // It counts for this silence alone.
    stage.online('r1').at(320).offline('r1');
    expect(texts(stage.at(330))).toContainEqual(LOST);
  });

  test('even by a monitor that starts later, unless it was acknowledged since', () => {
    const later = (lookedAt: number | null) => {
      const stage = new Stage({ expected: EXPECTED });
      const t = stage.view.atMs;
      if (lookedAt !== null) stage.feed({ what: 'looked', id: 'r1', atMs: t + lookedAt });
      const pads = [{ pad: 'p1', fence: [2, 3], holder: 'r1', occupied: true } as const];
      stage.state('r1', { phase: 'charging', t, pads }, true);
      stage.feed({ what: 'availability', kind: 'robots', id: 'r1', online: false, retained: true });
      return texts(stage.at(20));
    };
    expect(later(null)).toContainEqual(LOST);
    expect(later(-1000)).toContainEqual(LOST);
    expect(later(1000)).toEqual(['No data yet from r2 and r3, so a pad may be occupied']);
  });
});

test('an offline pad can be dismissed, and is monitored again once it reconnects', () => {
  const stage = calm().offline('p2').at(25);
  expect(texts(stage)).toMatchInlineSnapshot(`
    [
      "Pad p2 is offline",
    ]
  `);
  stage.feed({ what: 'looked', id: 'p2', atMs: stage.view.atMs }).at(27);
  expect(texts(stage)).toEqual([]);
  stage.online('p2').at(30).offline('p2');
  expect(texts(stage.at(33))).toHaveLength(1);
});

describe('only one alarm is raised', () => {
  test('for a broker restart, during which all members appear offline and then return', () => {
    const stage = calm().enter('r1', 'p1', [2, 3], 60).at(25);
    stage.event('r2', 'request', { pad: 'p2', urgency: 0 });
    for (const id of ALL) stage.offline(id);
    const seen = new Set<string>();
    const look = () => {
      for (const id of stage.alarmIds) seen.add(id);
    };
    stage.fold.setBroker(false, 'connection refused', stage.view.atMs + 50);
    for (let seconds = 26; seconds < 90; seconds += 1) {
      stage.at(seconds);
      look();
    }
    stage.fold.setBroker(true, null, stage.view.atMs);
    // What the broker had kept; and one after the other.
    for (const [at, id] of ALL.entries()) {
      const kind = id.startsWith('p') ? 'pads' : 'robots';
      stage.feed({ what: 'availability', kind, id, online: false, retained: true });
      stage.at(91 + 2 * at).online(id);
      look();
    }
    stage.at(108);
    look();
    // The robot on p1 is the only one whose silence matters before it reconnects.
    expect([...seen]).toEqual(['broker-down', 'robot-unheard:p1']);
  });

  test('for each member that was offline before a broker restart, or does not return', () => {
    const stage = calm().offline('r1').at(23).offline('r2');
    stage.fold.setBroker(false, null, stage.view.atMs + 50);
    stage.at(40).fold.setBroker(true, null, stage.view.atMs);
    expect(stage.at(45).alarmIds).toEqual(['member-silent:r1']);
    expect(stage.at(60).alarmIds).toEqual(['member-silent:r1', 'member-silent:r2']);
  });

  test('for a swarm that is shut down or loses power, plus one for a robot on a pad', () => {
    const off = calm();
    for (const id of ALL) off.event(id, 'stop', { reason: 'the swarm is shut down' }).offline(id);
    expect(texts(off.at(30))).toMatchInlineSnapshot(`
      [
        "The swarm is shut down",
      ]
    `);
    const dark = calm().enter('r1', 'p1', [2, 3], 60);
    for (const id of ALL) dark.offline(id);
    expect(texts(dark.at(30))).toMatchInlineSnapshot(`
      [
        "All robots and pads are offline",
        "r1 is offline and may be blocking pad p1",
      ]
    `);
    // The others get a minute to boot.
    expect(texts(dark.online('r2').at(32))).toHaveLength(2);
    expect(texts(dark.at(93)).filter((text) => text.includes('is offline'))).toHaveLength(4);
  });

  test('for a pad that is offline while robots wait for it', () => {
    const stage = calm().event('r1', 'request', { pad: 'p1', urgency: 0 }).offline('p1').at(60);
    expect(stage.alarmIds).toEqual(['member-silent:p1']);
  });
});

test('retained offline messages from the last run raise no warnings while members start', () => {
  const stage = new Stage({ expected: EXPECTED });
  for (const id of ALL) {
    const kind = id.startsWith('p') ? 'pads' : 'robots';
    stage.feed({ what: 'availability', kind, id, online: false, retained: true });
  }
  for (const [at, id] of ALL.entries()) {
    expect(texts(stage.at(2 * at))).toEqual([]);
    stage.online(id).state(id, { leader: null, epoch: 0, standing: 'joining' });
  }
  for (const id of ALL) stage.at(11).state(id, { leader: 'r3', epoch: 1 });
  expect(texts(stage.at(60))).toEqual([]);
});
