/** The hub's mandate: when it is given, its recall, and the return to the guard `controller`. */
import { describe, expect, it } from 'vitest';
import { type Durable, freshDurable, type Service } from '../../../src/protocol/index.ts';
import { HubSwarm, K, R1, R2, R3 } from './hub-swarm.ts';
import { LAN } from './stage.ts';

/** Whether the hub sends its mandate within this time. */
function grantsWithin(swarm: HubSwarm, forMs: number): boolean {
  return swarm.forget().wait(forMs).sent(swarm.hub, 'mandate').length > 0;
}

function serve(swarm: HubSwarm, service: Service): HubSwarm {
  const ticket = service !== 'open' && { ticket: 1 };
  return swarm.step(swarm.hub, { type: 'service', pad: 0, service, ...ticket });
}

function confirmations({ outputs }: HubSwarm): boolean[] {
  return outputs.flatMap((output) => (output.do === 'recall-ended' ? output.isConfirmed : []));
}

/** Switches the hub off, and lets r1 request the pad. */
function admitsWithoutHub(swarm: HubSwarm): boolean {
  swarm.island = [];
  return swarm.stop(swarm.hub).admits(R1, K);
}

describe('the hub gives its mandate', () => {
  it('only after its quarantine', () => {
    const swarm = new HubSwarm({ robots: 2 });
    swarm.stop(R2).start(swarm.hub, { disk: freshDurable(7) });
    expect(grantsWithin(swarm, K)).toBe(false);
    expect(grantsWithin(swarm, 1000)).toBe(true);
  });

  it.each(['held', 'draining'] as const)('only once a pad that is %s is open again', (service) => {
    const swarm = serve(new HubSwarm({ robots: 2 }).dock(R2), service);
    expect(grantsWithin(swarm, K)).toBe(false);
    expect(grantsWithin(serve(swarm.leave(R2), 'open'), 1000)).toBe(true);
    expect(admitsWithoutHub(swarm)).toBe(true);
  });

  it('only while no occupant is missing', () => {
    const swarm = new HubSwarm({ robots: 2 }).dock(R1);
    swarm.stop(R1).wait(K + 1000);
    expect(grantsWithin(swarm, 2 * K)).toBe(false);
    expect(grantsWithin(swarm.start(R1), 5000)).toBe(true);
  });

  it('only once a lease from before its start has ended', () => {
    const swarm = new HubSwarm({ robots: 2, guard: 'controller' }).dock(R1);
    swarm.start(swarm.hub, { guard: 'hub' });
    expect(grantsWithin(swarm, K / 2)).toBe(false);
    expect(grantsWithin(swarm.leave(R1), 1000)).toBe(true);
  });

  it('only once a lease from before a roster change has ended', () => {
    const swarm = new HubSwarm({ robots: 3 });
    swarm.island = [R2, R3];
    swarm.dock(R1).island = [R1];
    swarm.wait(3000).step(R3, { type: 'change', change: { do: 'remove', place: R1 } });
    expect(grantsWithin(swarm, K - 5000)).toBe(false);
    expect(swarm.member(swarm.hub).facts.version).toBe(1);
    expect(swarm.admitted).toEqual([R1]);
    swarm.wait(10_000).step(swarm.hub, { type: 'moved', pad: 0, robot: R1, ticket: 1 });
    expect(grantsWithin(swarm, 1000)).toBe(true);
  });
});

describe("a robot's mandate", () => {
  it('survives its restart while the hub is off', () => {
    const swarm = new HubSwarm({ robots: 2 });
    expect(admitsWithoutHub(swarm.stop(swarm.hub).start(R1).start(R2))).toBe(true);
  });

  it('ends with its roster, until the hub has heard of the next', () => {
    const swarm = new HubSwarm({ robots: 3 });
    swarm.stop(swarm.hub).step(R3, { type: 'change', change: { do: 'remove', place: R2 } });
    expect(swarm.wait(1000).member(R1).facts.version).toBe(1);
    expect(admitsWithoutHub(swarm)).toBe(false);
    swarm.start(swarm.hub).wait(10_000).leave(R1).wait(1000);
    expect(admitsWithoutHub(swarm)).toBe(true);
  });
});

describe.each(['held', 'draining'] as const)('a pad that is %s', (service) => {
  it('is confirmed once one robot has stored the recall, and stays closed without the hub', () => {
    const swarm = new HubSwarm({ robots: 3 });
    swarm.island = [R1, R3];
    expect(confirmations(serve(swarm, service).wait(100))).toEqual([true]);
    expect(admitsWithoutHub(swarm.stop(swarm.hub).start(R2))).toBe(false);
  });

  it('is not confirmed while no robot hears the hub, which keeps asking', () => {
    const swarm = new HubSwarm({ robots: 2 });
    swarm.island = [swarm.hub];
    expect(confirmations(serve(swarm, service).wait(K))).toEqual([false]);
    swarm.island = [];
    expect(admitsWithoutHub(swarm.wait(K))).toBe(false);
  });
});

describe('a recall', () => {
  it('is confirmed by a robot only after its save', () => {
    const swarm = serve(new HubSwarm({ robots: 2 }), 'held').wait(100);
    const steps = swarm.outputs.flatMap((output) => {
      if (output.by !== R1) return [];
      if (output.do === 'persist') return 'save';
      return output.do === 'send' && output.message.kind === 'recall' ? output.durable : [];
    });
    expect(steps).toEqual(['save', true]);
  });

  it('is not undone by a delayed MANDATE', () => {
    const swarm = new HubSwarm({ robots: 2 }).wait(K);
    const mandate = swarm.sent(swarm.hub, 'mandate').at(-1)!;
    expect(confirmations(serve(swarm, 'held').wait(100))).toEqual([true]);
    expect(admitsWithoutHub(swarm.deliver(mandate, R1).deliver(mandate, R2))).toBe(false);
  });

  it('does not undo a later MANDATE', () => {
    const swarm = serve(new HubSwarm({ robots: 2 }), 'held').wait(100);
    const [recall] = swarm.sent(swarm.hub, 'recall');
    expect(admitsWithoutHub(serve(swarm, 'open').wait(100).deliver(recall!, R1))).toBe(true);
  });

  it('is not confirmed by the answer to an earlier one', () => {
    const swarm = serve(new HubSwarm({ robots: 2 }), 'held').wait(100);
    const [answer] = swarm.sent(R1, 'recall');
    serve(swarm, 'open').wait(100).forget().island = [swarm.hub];
    serve(swarm, 'held').wait(100).deliver(answer!, swarm.hub);
    expect(confirmations(swarm.wait(K))).toEqual([false]);
  });

  it('is needed by a hub with a new disk, which does not know of its mandate', () => {
    const swarm = new HubSwarm({ robots: 2 });
    swarm.island = [swarm.hub];
    serve(swarm.start(swarm.hub, { disk: freshDurable(7) }), 'held');
    expect(confirmations(swarm.wait(K))).toEqual([false]);
  });

  it('is sent for a hold that an older release has stored during a rollback', () => {
    const swarm = new HubSwarm({ robots: 2 });
    const disk = swarm.disks[swarm.hub]!;
    // That release counts its boot without renewing the notes, which voids them.
    const closures = { at: { epoch: 0, counter: 1 }, guests: { 0: [] } };
    swarm.start(swarm.hub, { disk: { ...disk, boot: disk.boot + 1, closures } });
    expect(admitsWithoutHub(swarm.wait(5000))).toBe(false);
  });
});

describe('when its file returns to the guard controller,', () => {
  const guardOf = (swarm: HubSwarm, member: number) =>
    swarm.member(member).facts.roster.pads[0]!.guard;

  /** The hub was out of range when r1 docked, and now r1 is off. */
  function withUnknownOccupant(): HubSwarm {
    const swarm = new HubSwarm({ robots: 2 });
    swarm.island = [swarm.hub];
    swarm.dock(R1).island = [R1];
    swarm.loses = ({ message }, to) => message.kind === 'docking' && to === swarm.hub;
    return swarm;
  }

  it('a robot keeps the guard hub while it knows of a lease', () => {
    const swarm = withUnknownOccupant().start(R2, { guard: 'controller' });
    expect(swarm.admits(R2, K - 1000)).toBe(false);
    expect([guardOf(swarm, R2), swarm.admitted]).toEqual(['hub', [R1]]);
  });

  it('a robot keeps the guard hub while it knows of an occupant', () => {
    const swarm = withUnknownOccupant().stop(R1).start(R2, { guard: 'controller' });
    expect(swarm.admits(R2, 3 * K)).toBe(false);
    swarm.island = [];
    expect(swarm.start(R1).admissionMs(R2, K)).not.toBeNull();
    expect(guardOf(swarm.leave(R2).wait(1000), R2)).toBe('controller');
  });

  it('a robot no longer admits without the hub', () => {
    const swarm = new HubSwarm({ robots: 2 }).dock(R2);
    swarm.start(R1, { guard: 'controller' }).wait(5000);
    expect(swarm.sent(R1, 'admit').at(-1)!.message.needsController).toBe(true);
    expect(admitsWithoutHub(swarm.leave(R2))).toBe(false);
  });

  it('a robot relies on the hub alone once the pad is free', () => {
    const swarm = new HubSwarm({ robots: 2 }).start(R1, { guard: 'controller' });
    swarm
      .wait(2 * LAN.leaseMs)
      .stop(R2)
      .dock(R1);
    expect(swarm.sent(R1, 'enter').map(({ message }) => message.roster)).not.toContain(1);
    expect(swarm.sent(R1, 'admit')).toEqual([]);
  });

  it('the hub keeps the guard hub until a robot has confirmed its recall', () => {
    const swarm = new HubSwarm({ robots: 2 });
    swarm.island = [swarm.hub];
    swarm.start(swarm.hub, { guard: 'controller' }).wait(K);
    expect(guardOf(swarm.start(swarm.hub).wait(K), swarm.hub)).toBe('hub');
    swarm.island = [];
    expect(guardOf(swarm.wait(K), swarm.hub)).toBe('controller');
    expect(admitsWithoutHub(swarm)).toBe(false);
  });
});

describe('a robot with the guard controller waits for a lease that the hub does not know of', () => {
  it.each([
    ['a new disk', () => freshDurable(7)],
    [
      'notes that an earlier release has voided',
      (disk: Durable) => ({ ...disk, boot: disk.boot + 1 }),
    ],
  ])('although it has %s', (_, change) => {
    const swarm = new HubSwarm({ robots: 2 });
    swarm.island = [swarm.hub];
    swarm.dock(R1).island = [R1];
    swarm.start(R2, { disk: change(swarm.disks[R2]!), guard: 'controller' });
    expect(swarm.admits(R2, K - 5000)).toBe(false);
    expect(swarm.admissionMs(R2, K)).not.toBeNull();
  });
});
