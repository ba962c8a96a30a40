/** One pass of `roost flash --all`: checks every board, sets up the hub, and flashes the boards in turn. */

import { loadSwarm } from '../../../firmware/config/index.ts';
import { mainBroker } from '../../../tools/broker/hub-settings.ts';
import { type BoardChange, planLines } from '../../../tools/flash/board-change.ts';
import type { Etc } from '../../../tools/flash/etc-files.ts';
import { checkFacts, type PreservedSettings } from '../../../tools/flash/facts.ts';
import { flashAll, type SurveyedBoard } from '../../../tools/flash/flash-all.ts';
import { type FlashReport, flashBoard } from '../../../tools/flash/flash-board.ts';
import { shippedGuard } from '../../../tools/flash/guard-files.ts';
import { readBoardStatus } from '../../../tools/flash/installed-board.ts';
import type { ReleaseSource } from '../../../tools/flash/release-source.ts';
import { startMonitor } from '../../../tools/hub/monitor.ts';
import type { NewSecrets } from '../../../tools/hub/secrets.ts';
import { DeploymentBase } from './base.ts';
import { type HubPlan, hubPlanLines, planHub, plannedCommand, withMonitor } from './hub-plan.ts';
import { keepSecrets } from './hub-secrets.ts';
import { retireOldBrokers, setUpHub } from './hub-set-up.ts';
import { type FlashRun, planMembers } from './members.ts';
import { etcOf } from './one-board.ts';
import { openShell } from './open-shell.ts';
import { planBoards } from './plan.ts';

export interface PassRequest extends FlashRun {
  readonly ids: readonly string[];
  /** Null if the swarm has no hub, or the hub is skipped. */
  readonly hubId: string | null;
  readonly packages: ReleaseSource;
  readonly secrets: NewSecrets;
  /** Removed members whose accounts the hub must delete. */
  readonly lockedOut: readonly string[];
}

export interface PassResult {
  readonly reports: readonly FlashReport[];
  /** The monitor's links. Empty unless the hub's board was part of the pass. */
  readonly links: readonly string[];
  /** The members whose boards now run another member. */
  readonly replaced: readonly string[];
}

export async function flashPass(request: PassRequest): Promise<PassResult> {
  const { command, reporter, signal, ids, hubId, packages } = request;
  const { without = [], waitMs, dryRun = false, force = false } = command;
  const config = loadSwarm(command.config, { set: command.set });
  const guard = shippedGuard();
  const base = new DeploymentBase(request, config);
  await using opened = new AsyncDisposableStack();
  let hub: HubPlan | null = null;
  let effective = command;
  let links: readonly string[] = [];
  let replaced: readonly string[] = [];
  const etcFor = (id: string, kept: PreservedSettings): Etc =>
    etcOf(effective, id, hub ? withMonitor(hub, id, kept) : kept);

  async function plan(boards: readonly SurveyedBoard[]): Promise<string[]> {
    for (const { id, shell, facts, atMs } of boards)
      checkFacts(facts, { shell, id, nowMs: atMs, force });
    replaced = boards.flatMap(({ id, facts }) => (facts.id === id ? [] : (facts.id ?? [])));
    await base.check(boards, etcFor);
    const shells = boards.map(({ shell }) => shell);
    await planMembers(request, [config], shells);
    if (hubId !== null) {
      const shell =
        shells[ids.indexOf(hubId)] ??
        opened.adopt(await openShell(command, hubId, signal), (one) => one.close());
      hub = await planHub({ ...request, id: hubId, shell, boards });
      effective = plannedCommand(hub);
    }
    const changes = await planBoards({ command, packages, etcFor }, boards);
    for (const line of [...(hub ? hubPlanLines(hub) : []), ...planLines(changes)])
      reporter.log(`plan: ${line}`);
    const having = (...wanted: BoardChange[]): SurveyedBoard[] =>
      boards.filter(({ id }) => changes.get(id)!.some((change) => wanted.includes(change)));
    if (hub && !dryRun) {
      await setUpHub(hub, hub.facts.accounts === null ? boards : having('install', 'link'));
      effective = command;
    }
    keepSecrets(request.secrets, request);
    const moving = having('key', 'link').map(({ id }) => id);
    if (moving.length > 0 && without.length > 0)
      reporter.warn(
        `flash ${without.join(', ')} too: a member with the previous link or key cannot reach the others`,
      );
    return moving;
  }

  const reports = await flashAll({
    ids,
    open: (id) => openShell(command, id, signal),
    facts: async (shell) => (await readBoardStatus(shell, guard)).facts,
    plan,
    hasOthers: without.length > 0 || config.anonymous,
    async flash(id, shell, mayBeAlone) {
      const report = await flashBoard({
        shell,
        id,
        etcFor: (kept) => base.recordEtc(etcFor(id, kept)),
        guard,
        release: packages.of,
        waitMs,
        dryRun,
        force,
        isHeld: true,
        mayBeAlone,
        ...reporter,
      });
      base.recordSuccess(id);
      return report;
    },
    async finish() {
      if (hub === null || dryRun) return;
      await retireOldBrokers(hub);
      if (ids.includes(hub.id))
        links = await startMonitor(hub.shell, mainBroker(hub.zones[0]!)!.host);
    },
    waitMs,
    dryRun,
    log: reporter.log,
  });
  return { reports, links, replaced };
}
