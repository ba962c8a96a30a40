/** Gives a robot its VDA 5050 feed, whose actions run as commands without a signature. */

import { FLEET_MANAGER } from '../../../src/runtime/logbook-text.ts';
import { replyOf } from '../command.ts';
import type { Publish, TelemetryExtension } from '../extension.ts';
import type { ExtensionContext } from '../open-telemetry.ts';
import type { Telemetry } from '../telemetry.ts';
import { commandTopic } from '../topics.ts';
import { createVdaFeed } from './feed.ts';
import type { CommandRunner } from './handle-instant-actions.ts';

const SENDER = { pad: null, reason: null, by: FLEET_MANAGER, transaction: null };

export function createExtension(context: ExtensionContext): TelemetryExtension | null {
  const { vda5050: version, vda5050SerialNumber: serialTemplate } = context.config.telemetry ?? {};
  // VDA 5050 covers only vehicles, so pads have no feed.
  if (!version || !context.hasConnection || context.kind !== 'robots') return null;
  let feed: Telemetry | null = null;
  let publish: Publish | null = null;
  const onCommand: CommandRunner = async (verb) => {
    const outcome = await context.onCommand({ ...SENDER, verb });
    // Monitors cannot read the feed, so the result also goes to the command's reply topic.
    const reply = JSON.stringify(replyOf(outcome, FLEET_MANAGER));
    publish?.(`${commandTopic(context, verb)}/reply`, reply, false);
    return outcome;
  };
  return {
    start() {
      const wallMs = context.platform?.wallMs ?? Date.now;
      feed = createVdaFeed({ ...context, version, serialTemplate, onCommand, wallMs });
    },
    onUp(now) {
      publish = now;
    },
    onState: (state) => feed?.state(state),
    close() {
      publish = null;
      return feed?.close();
    },
  };
}
