/** Rules that keep optional charging from starving a robot (docs/run/charging.md). */
import type { Mutant } from '../mutant.ts';

const ACTIVITY = 'test/sim/charging-rules/activity.test.ts';

export const CHARGING_RULES: readonly Mutant[] = [
  {
    name: 'standby-ignores-requests',
    rule: 'a robot on standby leaves when the pad is needed',
    endangers: 'L1',
    file: 'src/roles/robot/guards.ts',
    find: 'isOpen && !member.isAwaited(pad)',
    replace: 'true',
    hunt: null,
    test: [ACTIVITY, 'leaves for a robot that needs the pad'],
  },
  {
    name: 'standby-is-never-dismissed',
    rule: 'an acceptor ends the standby of a robot that does not hear a request',
    endangers: 'L1',
    file: 'src/protocol/pad.ts',
    find: "robot !== asking || service === 'draining'",
    replace: "service === 'draining'",
    hunt: null,
    test: [ACTIVITY, 'only the controller hears'],
  },
  {
    name: 'busy-never-asks',
    rule: 'a busy robot charges before it becomes critical',
    endangers: 'L1',
    file: 'src/roles/decisions/request.ts',
    find: 'if (percent <= lowAt || isLastStep',
    replace: 'if (isBusy) return null; if (percent <= lowAt || isLastStep',
    hunt: null,
    test: [ACTIVITY, 'that is always busy'],
  },
  {
    name: 'backoff-sends-helped-robot-off',
    rule: 'a backoff does not apply to a robot that was put on the pad',
    endangers: 'L5',
    file: 'src/roles/decisions/pad.ts',
    find: '(isPlaced || !backOff)',
    replace: '!backOff',
    hunt: null,
    test: ['test/sim/rescue.campaign.test.ts', 'with 1 docks and the sensors'],
  },
];
