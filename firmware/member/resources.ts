/** Opens and closes a member's resources: identity lock, durable state, trace and body. */

import type { ProgramBody } from '../../hardware/program/link.ts';
import type { EndReason } from '../../hardware/program/messages.ts';
import {
  atNewSlot,
  type Durable,
  freshDurable,
  isRobot,
  type MemberIndex,
  memberId,
  notesOf,
} from '../../src/protocol/index.ts';
import type { LevelOverrides } from '../../src/roles/charging/index.ts';
import type { BodyReport, Calendar, PadReport, RoleInput } from '../../src/roles/index.ts';
import { hideCredentials } from '../../src/runtime/credentials.ts';
import { DiskWatch } from '../../src/runtime/disk-watch.ts';
import { decodeDurable, isIntactState, stateStore } from '../../src/runtime/durable-file.ts';
import type { Body, PadBody, Random } from '../../src/runtime/ports.ts';
import { type MakeBody, openBody } from '../body/open-body.ts';
import { openPadMemory } from '../body/pad-memory.ts';
import { nodeCrypto } from '../platform/crypto.ts';
import type { Log } from '../platform/log.ts';
import { clockTimer } from '../platform/timer.ts';
import type { LinkMemory } from '../radio/link-watch.ts';
import { MemberService } from '../service/member-service.ts';
import type { ServiceStatus } from '../service/status.ts';
import { memoryFolder } from '../settings/shared-id.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { type FileStore, openFileStore } from '../store/file-store.ts';
import { laterVersionError, StoreError } from '../store/store-error.ts';
import { OutputBuffer } from '../telemetry/output/buffer.ts';
import { PositionFilter } from '../telemetry/position-filter.ts';
import { watchDeployment } from './deployment.ts';
import { type BatteryMemory, openBatteryMemory, openLinkMemory } from './learned.ts';
import type { MemberGroup } from './member-group.ts';
import { MemberSettings, type Settings } from './member-settings.ts';
import { type Platform, systemPlatform } from './platform.ts';
import { awaitsTimeServer, followSchedule } from './schedule-clock.ts';
import { withNumbering } from './stored-members.ts';
import type { Trace } from './trace.ts';

export interface ResourceOptions {
  readonly config: SwarmConfig;
  readonly self: MemberIndex;
  /** Loads the swarm file again, after flashing has changed its levels, schedule or names. */
  readonly reload?: () => Promise<SwarmConfig>;
  /** The robot has just acquired this slot. */
  readonly isNewSlot?: boolean;
  readonly log: Log;
  /** The version of Roost, for the trace. */
  readonly version: string;
  /** Path of the trace, or null. */
  readonly trace: string | null;
  /** Replaces the configured body, for the bench. */
  readonly makeBody?: MakeBody;
  /** Present if the process runs several members. */
  readonly group?: MemberGroup | undefined;
  /** Defaults to the system's. */
  readonly platform?: Platform;
}

/** The member that uses the resources. */
export interface ResourceListener {
  /** Receives the body's reports. */
  feed(input: RoleInput): void;
  /** The robot's position has changed. */
  moved(): void;
  describe(): ServiceStatus;
  /** The member's program asks it to leave the swarm. */
  closeForProgram(): void;
  readonly endReason: EndReason | undefined;
}

type BodyInput =
  | { readonly type: 'body'; readonly report: BodyReport }
  | { readonly type: 'pad-body'; readonly report: PadReport };

export interface MemberResources {
  readonly platform: Platform;
  readonly service: MemberService;
  readonly settings: Settings;
  readonly store: DiskWatch;
  /** The state loaded at the start. */
  readonly durable: Durable;
  /** Null for a pad. */
  readonly battery: BatteryMemory | null;
  /** Null unless the swarm has a hub and several links. */
  readonly links: LinkMemory | null;
  readonly trace: Trace | null;
  readonly body: Body | PadBody;
  readonly spot: PositionFilter;
  /** Null unless Roost starts a program for this member. */
  readonly output: OutputBuffer | null;
  /** Returns the body's current report. */
  report(): BodyInput;
  /** The role has made its first decision, so a body without a command may work. */
  noteRoleStarted(): void;
  /** Sends all later reports to this listener. Use `report` to catch up on earlier ones. */
  attach(listener: ResourceListener): void;
  /** Returns the schedule's current inputs, and sends later ones to the listener. Call it once. */
  startSchedule(): { readonly levels?: LevelOverrides; readonly calendar?: Calendar };
  close(): Promise<void>;
}

/**
 * Rejects with IdentityTaken if another process is this member, with StoreError if its state cannot
 * be read, with ConfigError if the swarm file cannot work with that state, and with BoardError if
 * its board cannot be driven from this machine.
 */
export async function openResources(options: ResourceOptions): Promise<MemberResources> {
  const { config, self, log, version, group, platform = systemPlatform() } = options;
  const id = memberId(config.roster, self);
  const robot = isRobot(config.roster, self);
  const { clock, timers, random, disk, acquireIdentity, openTrace } = platform;
  let listener: ResourceListener | null = null;
  // Resources are closed in reverse order of opening.
  const closers: (() => unknown)[] = [];
  const close = async (): Promise<void> => {
    for (let closer = closers.pop(); closer; closer = closers.pop()) await closer();
  };
  try {
    const identity = await acquireIdentity(config.state, id);
    closers.push(() => identity.release());

    const service = new MemberService({
      role: robot ? 'robot' : 'pad',
      id,
      version,
      log,
      clock,
      describe: () => listener?.describe() ?? {},
      outputs: group?.service.outputsOf(id),
      isHosted: group !== undefined && group.ids[0] !== id,
    });
    closers.push(() => service.close());

    const settings = group?.openSettings() ?? new MemberSettings({ ...options, disk, timers });
    closers.push(() => settings.close());
    service.setSettings(settings.source);
    settings.onChange(() => service.setSettings(settings.source));

    const folder = memoryFolder(config, self);
    const where = { folder, id, files: disk, timers };
    const store = openFileStore({
      ...where,
      isIntact: (bytes) => isIntactState(nodeCrypto, bytes),
      onError: (message) => {
        watch.setError('state', message);
        if (message === null) return log.info('the state can be saved again');
        service.storeFails();
        log.error(message);
      },
    });
    const watch: DiskWatch = new DiskWatch({
      clock,
      store: stateStore(service.watchStore(store), nodeCrypto),
      makeTimer: (fire) => clockTimer(clock, fire, timers),
      onReport: (report) => listener?.feed({ type: 'disk', report }),
    });
    closers.push(
      () => watch.close(),
      () => store.close(),
    );
    const { durable: loaded, warning } = loadDurable(store, id, random);
    if (warning) log.error(warning);
    const { durable, contradiction } = withNumbering(config, id, loaded, disk);
    if (contradiction) log.error(contradiction);

    const trace = options.trace
      ? openTrace(options.trace, (text) => log.warn(text ?? 'the trace can be written again'))
      : null;
    closers.push(() => trace?.close());

    const memory = openPadMemory(config, self, log, platform, (message) =>
      watch.setError('pad', message),
    );
    closers.push(() => memory?.store.close());

    const isVirtual = config.boards.get(id)?.kind === 'virtual';
    const battery = robot ? openBatteryMemory(where, log, { isVirtual }) : null;
    closers.push(() => battery?.close());

    const learnsLinks = config.hub !== undefined && config.links.length > 1;
    const links = learnsLinks ? openLinkMemory(where, log) : null;
    closers.push(() => links?.close());

    const hasLanes = config.places.some(([, , lane]) => lane);
    const spot = new PositionFilter(() => listener?.moved(), hasLanes);
    const roleStarted = Promise.withResolvers<void>();
    const startsProgram = config.boards.get(id)?.kind === 'program' && !options.makeBody;
    const output = startsProgram ? new OutputBuffer(clock) : null;
    let isProgramNew = false;
    const body = await openBody(
      {
        config,
        self,
        clock,
        timers,
        makeBody: options.makeBody,
        ...(memory ? { memory } : {}),
        roleStarted: roleStarted.promise,
        keptCharge: notesOf(durable).charge,
        onNotice: (text) => log.warn(`board: ${text}`),
        onStderr: (line) => log.info(`program: ${line}`),
        onOutput: (line, kind) => output?.add(line, kind),
        onBoard(answers) {
          service.setBoard(answers);
          // An earlier retry would find no program to drive the robot.
          if (answers && isProgramNew) listener?.feed({ type: 'new-program' });
          isProgramNew &&= !answers;
        },
        onSpot: (at) => spot.hear(at),
        onCloseRequest: () => listener?.closeForProgram(),
        endReason: () => listener?.endReason,
      },
      (input) => listener?.feed(withoutCredentials(input)),
    );
    closers.push(() => body.close());

    const replaceProgram = async (deployment: number): Promise<void> => {
      // A new program could not undock. The guard restarts a member that misses a switch.
      if ((body as Body).mustUndock && (body as Body).report().place !== 'away') return;
      log.info(`switching to the program of deployment ${deployment}`);
      await (body as typeof body & ProgramBody).replaceProgram();
      isProgramNew = true;
      service.setDeployment(deployment);
      settings.notifyListeners();
    };
    const deployments = startsProgram ? watchDeployment(config.file, replaceProgram) : null;
    closers.push(() => deployments?.close());
    if (deployments) service.setDeployment(deployments.first);

    return {
      platform,
      service,
      settings,
      store: watch,
      battery,
      links,
      trace,
      body,
      spot,
      close,
      output,
      durable: options.isNewSlot ? atNewSlot(durable) : durable,
      noteRoleStarted: roleStarted.resolve,
      report: () =>
        withoutCredentials<BodyInput>(
          robot
            ? { type: 'body', report: (body as Body).report() }
            : { type: 'pad-body', report: (body as PadBody).report() },
        ),
      attach(given) {
        listener = given;
      },
      startSchedule() {
        if (!robot || closers.length === 0) return {};
        let levels: LevelOverrides | null = null;
        const onLevels = (next: LevelOverrides | null): void => {
          levels = next;
          listener?.feed({ type: 'levels', levels });
        };
        let calendar!: Calendar;
        const onCalendar = (next: Calendar): void => {
          calendar = next;
          listener?.feed({ type: 'calendar', calendar });
        };
        const follow = (): (() => void) =>
          followSchedule(
            settings.current,
            { wallMs: platform.wallMs, awaitsTimeServer, timers, log, onLevels, onCalendar },
            levels,
          );
        let stop = follow();
        closers.push(() => stop());
        settings.onChange(() => {
          stop();
          stop = follow();
        });
        return { calendar, ...(levels !== null && { levels }) };
      },
    };
  } catch (error) {
    await close();
    throw error;
  }
}

/** A body's texts are published, and may quote an exception, a command line or an address. */
function withoutCredentials<Input extends RoleInput>(input: Input): Input {
  if (input.type !== 'body' && input.type !== 'pad-body') return input;
  const { fault, alarm } = input.report;
  const report = {
    ...input.report,
    ...(fault && { fault: hideCredentials(fault) }),
    ...(alarm && { alarm: hideCredentials(alarm) }),
  };
  return { ...input, report };
}

interface StartState {
  readonly durable: Durable;
  /** A warning for the operator, or null. */
  readonly warning: string | null;
}

/**
 * Loads the durable state that a member starts with, or creates a fresh one.
 *
 * A damaged file counts as a lost disk (S5): the member continues as one that has forgotten its
 * votes and leases. The file is renamed, not overwritten, so that it can be inspected. A file from
 * a later version is not damaged, and the member refuses to start. That throws a StoreError, as does a
 * file that cannot be read.
 */
export function loadDurable(store: FileStore, id: string, random: Random): StartState {
  const { path } = store;
  const bytes = store.load();
  const fresh = freshDurable(random.uint32() || 1);
  if (bytes === null) return { durable: fresh, warning: null };
  const loaded = decodeDurable(nodeCrypto, bytes);
  if (loaded.state === 'intact') {
    if (loaded.durable.boot < MAX_BOOT) return { durable: loaded.durable, warning: null };
    throw new StoreError(
      `${path}: ${id} has reached the limit of ${MAX_BOOT} starts; ` +
        'give it a new ID, or give the swarm a new key and new state',
    );
  }
  if (loaded.state === 'newer') throw laterVersionError(path, loaded.reason);
  const keptPath = store.keepDamaged();
  return {
    durable: { ...fresh, standing: 'outsider' },
    warning:
      `${path} is damaged (${loaded.reason}) and was saved as ${keptPath}. ` +
      `${id} is starting as a non-voting member: it has lost its state, so it can charge ` +
      'but cannot vote or admit robots',
  };
}

/** Frames carry the boot number in 16 bits. */
const MAX_BOOT = 0xffff;
