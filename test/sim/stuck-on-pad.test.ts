/** A robot cannot leave a pad without a sensor, and its turn ends. */
import { describe, expect, test } from 'vitest';
import { CALM } from '../../sim/air/impairments.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import { sampled } from '../support/campaign.ts';
import { DRIVE_MS, EXPIRY_MS, GUARDS, makeLab } from './lab.ts';

type Lab = ReturnType<typeof makeLab>;

function commandPad({ swarm }: Lab, verb: 'hold' | 'resume'): void {
  for (const host of swarm.processes) host.command(verb, 0);
}

function holdPad(lab: Lab): void {
  commandPad(lab, 'hold');
  lab.run(EXPIRY_MS);
  commandPad(lab, 'resume');
}

const ENDINGS: Readonly<Record<string, (lab: Lab) => void>> = {
  'a hold of the pad': holdPad,
  'a release'(lab) {
    lab.release();
    lab.run(EXPIRY_MS);
  },
  'a fault and a hold'(lab) {
    robotBodyOf(lab.r1)!.setDefects({ driveFault: true });
    holdPad(lab);
  },
  'an outage'({ swarm, run }) {
    swarm.air.impairments = { ...CALM, loss: 1 };
    run(EXPIRY_MS);
    swarm.air.impairments = { ...CALM };
  },
  'a freeze'({ r1, run }) {
    r1.freeze();
    run(EXPIRY_MS);
    r1.thaw();
  },
  'a hold while it undocks'(lab) {
    const body = robotBodyOf(lab.r1)!;
    body.setDefects({ stuck: null });
    lab.r1.command('release');
    lab.run(10);
    body.setDefects({ stuck: 'both' });
    holdPad(lab);
  },
};

sampled(describe).each(GUARDS)('a stuck robot on a pad guarded by %s', (guard) => {
  /** `releases` lists the frames in which r1 releases a fence. */
  function stick(afterMs = DRIVE_MS): Lab & { releases: string[] } {
    const lab = makeLab({ guard });
    lab.r1.command('charge');
    lab.run(afterMs);
    robotBodyOf(lab.r1)!.setDefects({ stuck: 'both' });
    const releases: string[] = [];
    lab.swarm.observers.push({
      onSay(host, message) {
        const isRelease = message.kind === 'exit' || ('released' in message && message.released);
        if (host === lab.r1 && isRelease) releases.push(message.kind);
      },
    });
    return { ...lab, releases };
  }

  sampled(describe).each(Object.entries(ENDINGS))('after %s', (_, endTurn) => {
    test('keeps others off when it is switched off', () => {
      const lab = stick();
      lab.r2.command('charge');
      endTurn(lab);
      lab.run(5000);
      lab.r1.crash('fault', false);
      lab.run(EXPIRY_MS + DRIVE_MS);
      expect(lab.r1.body!.onPad).toBe(0);
      expect(lab.releases).toEqual([]);
      expect(lab.moves).not.toContain('r2 approach');
      expect(lab.alarms()).toMatchObject([{ code: 'robot-left-on-pad', robot: 'r1' }]);
    });

    sampled(test).each([0, 1])('frees the pad when it leaves, at a frame loss of %i', (loss) => {
      const lab = stick();
      lab.r1.command('hold');
      lab.r2.command('charge');
      endTurn(lab);
      lab.swarm.air.impairments = { ...CALM, loss };
      robotBodyOf(lab.r1)!.setDefects({ stuck: null, driveFault: false });
      // On a reserved pad, the robot would otherwise finish its charge.
      lab.r1.command('release');
      lab.run(DRIVE_MS);
      lab.swarm.air.impairments = { ...CALM };
      lab.run(2 * DRIVE_MS);
      expect([lab.r1.body!.onPad, lab.r2.body!.onPad]).toEqual([null, 0]);
      expect(lab.alarms()).toEqual([]);
    });
  });

  test('that has not finished docking releases the pad only when it is carried away', () => {
    const lab = stick(5000);
    holdPad(lab);
    expect(lab.releases).toEqual([]);
    lab.carryAway(lab.r1);
    lab.run(5000);
    expect(lab.releases[0]).toBe('exit');
  });

  test('releases nothing when its dock signal bounces under a revoked lease', () => {
    const lab = stick();
    commandPad(lab, 'hold');
    lab.run(2 * DRIVE_MS);
    for (const dockInverted of [true, false]) {
      robotBodyOf(lab.r1)!.setDefects({ dockInverted });
      lab.run(50);
    }
    lab.run(5000);
    expect(lab.releases).toEqual([]);
  });
});
