import { describe, expect, test } from 'vitest';
import { HUB_CREDENTIALS } from '../../../../firmware/config/index.ts';
import type { Manifest } from '../../../../firmware/update/index.ts';
import { checkBoardPlan, planBoard } from '../../../../tools/flash/board/board-plan.ts';
import { parseFacts } from '../../../../tools/flash/board/facts.ts';
import type { HubSurvey } from '../../../../tools/flash/run/hub-survey.ts';
import { planFlash, type Survey, type ZoneSurvey } from '../../../../tools/flash/run/plan.ts';
import { selectedZone } from '../../../../tools/swarm-file/swarm-file.ts';
import { swarmText } from '../../../support/owner-folder.ts';
import { scratchFolder } from '../../../support/scratch.ts';

type Board = ZoneSurvey['boards'][number];

const link = '{ mqtt: "mqtts://127.0.0.1:8883" }';
const text = swarmText({
  hub: 'p1',
  radio: link,
  telemetry: link,
  broker: JSON.stringify(HUB_CREDENTIALS),
});
const config = selectedZone({ config: `${scratchFolder()}/swarm.yaml`, set: [], text });
const ALL = { config: 'swarm.yaml', all: true };
const CURRENT =
  'arch=arm64 current=1 current_release=NEW configuration=D fixed=F program=P health_pid=7 health_radio=joined health_store=ok health_body=ok health_settings=D';

/** A board that is up to date, except for `facts`. */
function board(id: string, facts = '', more: Partial<Board> = {}): Board {
  return {
    id,
    board: `pi@${id}`,
    digest: 'D',
    fixedDigest: 'F',
    facts: parseFacts(`id=${id} ${CURRENT} ${facts}`.replaceAll(' ', '\n')),
    release: { id: 'NEW', manifest: { arch: 'arm64', wire: 1 } as Manifest, fileCount: 9 },
    program: {
      version: 'P',
      command: [],
      totalFiles: 1,
      totalBytes: 9,
      changed: [],
      bytes: 0,
      fileCount: 1,
      hasNewRequirements: false,
    },
    etcPaths: [],
    warnings: [],
    wire: 1,
    programHashes: new Map(),
    isReusable: false,
    transfer: { paths: [], bytes: 0 },
    moves: [],
    ...more,
  };
}

function zone(more: Partial<ZoneSurvey> = {}): ZoneSurvey {
  const members = { lines: [], removed: [], removesPad: false };
  return { config, without: [], boards: [board('r1'), board('p1')], undo: null, members, ...more };
}

function hub(more: Partial<HubSurvey> = {}, facts: Partial<HubSurvey['facts']> = {}): HubSurvey {
  return {
    id: 'p1',
    zones: [config],
    before: null,
    move: null,
    isNewUrl: false,
    isBrokerEdited: false,
    formerHubs: [],
    leaving: [],
    deletedHub: undefined,
    facts: {
      hostname: 'p1',
      addresses: [],
      resolved: new Map(),
      hasMdns: false,
      hasMosquitto: true,
      isBrokerRunning: true,
      hasAnonymousFile: false,
      takenPorts: [],
      accounts: [],
      edited: [],
      ...facts,
    },
    ...more,
  };
}

const planOf = (survey: Partial<Survey>, options: Parameters<typeof planFlash>[1] = ALL) =>
  planFlash({ zones: [zone()], hub: null, lockedOut: [], ...survey }, options);
const stepsOf = (...args: Parameters<typeof planOf>): string[] =>
  planOf(...args).steps.map((step) => ('id' in step ? `${step.kind} ${step.id}` : step.kind));
const NEW_HUB = hub(
  { move: { text, lines: [], zones: [config] } },
  { hasMosquitto: false, accounts: null },
);

describe('the plan of a board', () => {
  test.each([
    ['', 'none'],
    ['configuration=OLD', 'settings'],
    ['program=OLD', 'program'],
    ['program=OLD configuration=OLD', 'release'],
    ['configuration=OLD fixed=OLD', 'release'],
    ['current_release=OLD', 'release'],
    ['health_body=lost', 'release'],
    ['id=r2', 'release'],
  ])('with the facts "%s" has the action %s', (facts, action) => {
    expect(planBoard(board('r1', facts, { isReusable: true })).action).toBe(action);
  });

  test.each(['configuration=OLD', 'program=OLD'])('with %s replaces a damaged release', (facts) => {
    expect(planBoard(board('r1', facts)).action).toBe('release');
  });

  test('is refused for a full disk only if it sends files', () => {
    const check = (facts: string) => () => checkBoardPlan(planBoard(board('r1', facts)));
    expect(check('free_kib=1')).not.toThrow();
    expect(check('free_kib=1 program=OLD')).toThrow(expect.objectContaining({ kind: 'refused' }));
  });
});

describe('the plan of a run', () => {
  test('survives a round trip through JSON', () => {
    const plan = planOf({ hub: NEW_HUB });
    expect(JSON.parse(JSON.stringify(plan))).toStrictEqual(plan);
  });

  test('for one board leaves the broker unchanged, and remembers the address last', () => {
    const options = { config: 'swarm.yaml', monitor: true, ssh: 'pi@r1' };
    expect(stepsOf({ zones: [zone({ boards: [board('r1')] })] }, options)).toEqual([
      'record-members',
      'keep-secrets',
      'flash-board',
      'update-members',
      'note',
      'show-monitor r1',
      'remember-address',
    ]);
  });

  test('changes the swarm file only after every board has reached a new broker', () => {
    expect(stepsOf({ hub: NEW_HUB })).toEqual([
      'record-members',
      'install-mosquitto',
      'renew-certificates',
      'keep-secrets',
      'configure-broker',
      'check-broker r1',
      'check-broker p1',
      'write-swarm-file',
      'roll-out',
      'check-old-listener',
      'start-monitor',
      'update-members',
      'lock-out',
    ]);
  });

  test('checks an existing broker only from boards that are new to it', () => {
    const boards = [board('r1', 'current='), board('r2', '', { moves: ['link'] }), board('p1')];
    const { steps } = planOf({ hub: hub(), zones: [zone({ boards })] });
    expect(steps.filter(({ kind }) => kind === 'check-broker')).toMatchObject([
      { id: 'r1' },
      { id: 'r2' },
    ]);
    expect(steps.find(({ kind }) => kind === 'roll-out')).toMatchObject({ moving: ['r2'] });
  });

  test("warns about a plug when the hub's address changes, although the file needs no edit", () => {
    const set = ['pads.p1.board={ plug: shelly, topic: dock }'];
    const zones = [selectedZone({ config: config.file, set, text })];
    expect(stepsOf({ hub: hub({ zones, isNewUrl: true }) })).toContain('note');
    expect(stepsOf({ hub: hub({ zones }) })).not.toContain('note');
  });

  test('removes a former broker after the rollout, unless a board is skipped', () => {
    const moved = hub({ formerHubs: ['r1'] });
    expect(stepsOf({ hub: moved }).join()).toContain('roll-out,remove-broker r1');
    expect(stepsOf({ hub: moved, zones: [zone({ without: ['r2'] })] })).not.toContain(
      'remove-broker r1',
    );
  });

  test('has the questions of all zones, and sets up their hub once', () => {
    const undo = { ahead: [{ id: 'r2', difference: [] }], fix: '' };
    const { reviews, steps } = planOf({
      hub: hub(),
      zones: [zone(), zone({ boards: [board('r2')], undo })],
    });
    expect(reviews).toContainEqual({ kind: 'undo', zone: 1, ...undo });
    expect(steps.filter(({ kind }) => kind === 'configure-broker')).toHaveLength(1);
  });

  test('after a lockout clears the retained messages, and starts no further lockout', () => {
    expect(stepsOf({ hub: hub(), lockedOut: ['r2'] }).slice(-2)).toEqual([
      'start-monitor',
      'clear-retained',
    ]);
  });
});
