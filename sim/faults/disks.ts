/** Disk faults: slow, read-only and full disks. */

import { formatDuration } from '../../src/common/format.ts';
import type { Disk } from '../world/disk.ts';
import { type FaultContext, inject, randomBeats, randomHost } from './context.ts';
import { everybody, lasting, late, member } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';

const by = late('The duration of one save.');

function slowDown(disk: Disk, byMs: number): () => void {
  disk.slowMs = byMs;
  return () => {
    disk.slowMs = null;
  };
}

const failure = (state: string) =>
  event({
    target: member(`The disk of this member is ${state}, so every save fails.`),
    fields: { for: lasting },
    describe: (it) => `the disk of ${it.member} is ${state}`,
    apply: (it, effects) =>
      effects.applyToMember(it, ({ disk }) => disk.fail(`the disk is ${state}`)),
  });

export const DISK_EVENTS = {
  'slow-disk': event({
    target: member('The disk writes of this member are slow.'),
    fields: { by, for: lasting },
    describe: (it) => `each disk write of ${it.member} takes ${formatDuration(it.byMs)}`,
    validate: (it, scriptState) => scriptState.begin(it, 'writing slowly to its disk'),
    apply: (it, effects) => effects.applyToMember(it, ({ disk }) => slowDown(disk, it.byMs)),
  }),
  'slow-disks': event({
    target: everybody('The disk writes of all members are slow.'),
    fields: { by, for: lasting },
    describe: (it) => `each disk write takes ${formatDuration(it.byMs)}`,
    apply(it, effects) {
      for (const { disk } of effects.swarm.processes)
        effects.endAfter(slowDown(disk, it.byMs), it.forMs);
    },
  }),
  'read-only-disk': failure('read-only'),
  'full-disk': failure('full'),
};

type Injected = EventOf<typeof DISK_EVENTS>;

export const DISK_FAULTS = {
  disks: {
    description: 'all disks become slow, or one becomes read-only or full',
    trigger: harmDisks,
    isOptIn: true,
    share: 0.2,
  },
} satisfies FaultTable<Injected>;

function harmDisks(context: FaultContext<Injected>): void {
  const forMs = randomBeats(context, 5, 200);
  const name = context.random.pick(['slow-disks', 'read-only-disk', 'full-disk'] as const);
  if (name === 'slow-disks')
    inject(context, { do: name, byMs: randomBeats(context, 1, 35), forMs });
  else inject(context, { do: name, member: randomHost(context).name, forMs });
}
