/** The buttons that park or resume all robots of the robot table. */

import { useRef, useState } from 'preact/hooks';
import { formatList, plural } from '../../view/format.ts';
import { COMMAND_LIMIT } from '../../view/wire.ts';
import { access } from '../access.ts';
import { lookup } from '../lookup.ts';
import { store } from '../store.ts';
import { type FleetCommand, fleetCommands } from './command-options.ts';
import { Confirm, type Outcome } from './commands.tsx';

/** This pace leaves room for the operator's other commands, and for jitter. */
const BURST = COMMAND_LIMIT.burst / 2;
const INTERVAL_MS = 1100 / COMMAND_LIMIT.perSecond;

export function FleetCommands({ ids }: { readonly ids: readonly string[] }) {
  const [chosen, setChosen] = useState<FleetCommand | null>(null);
  const [busy, setBusy] = useState(false);
  const [outcome, setOutcome] = useState<Outcome>(null);
  const opener = useRef<HTMLElement | null>(null);
  if (!store.commands.value || !access.hasToken.value) return null;
  const commands = fleetCommands(ids.flatMap((id) => lookup(store.view.peek()?.robots, id) ?? []));
  // The robots may have changed since the form was opened.
  const current = busy
    ? chosen
    : commands.find(({ verb, ids }) => verb === chosen?.verb && ids.length > 0);
  const close = () => {
    setChosen(null);
    opener.current?.focus();
  };
  const send = async (command: FleetCommand, reason: string | null) => {
    setChosen(command);
    setBusy(true);
    setOutcome({ ok: true, text: 'Sending. Keep this page open...' });
    setOutcome(await sendToAll(command, reason));
    setBusy(false);
    close();
  };
  return (
    <div class="fleet-commands">
      <p class="buttons">
        {commands
          .filter(({ ids }) => ids.length > 0)
          .map((command) => (
            <button
              key={command.verb}
              type="button"
              aria-expanded={current?.verb === command.verb}
              onClick={({ currentTarget }) => {
                if (busy) return;
                opener.current = currentTarget;
                setOutcome(null);
                setChosen(current?.verb === command.verb ? null : command);
              }}
            >
              {command.title}
            </button>
          ))}
      </p>
      {current && (
        <Confirm
          key={current.verb}
          commandText={current}
          busy={busy}
          confirm={(reason) => void send(current, reason)}
          cancel={close}
        />
      )}
      <p aria-live="polite" class="fleet-outcome" data-ok={outcome?.ok === false ? 'no' : 'yes'}>
        {outcome?.text}
      </p>
    </div>
  );
}

async function sendToAll(
  { verb, ids, title }: FleetCommand,
  reason: string | null,
): Promise<Outcome> {
  const sent = [];
  for (const member of ids) {
    if (sent.length >= BURST) await new Promise((resolve) => setTimeout(resolve, INTERVAL_MS));
    sent.push(access.command({ verb, member, reason }));
  }
  const answers = await Promise.all(sent);
  const failed = answers.flatMap(({ ok, error }, at) => (ok ? [] : `${ids[at]} (${error})`));
  const text = `${title}: accepted by ${plural(ids.length - failed.length, 'robot')}`;
  const refused = failed.length === 0 ? '' : `, but not by ${formatList(failed)}`;
  const warnings = answers.flatMap(({ warning }) => warning ?? []).join(' ');
  return { ok: !refused && !warnings, text: text + refused + (warnings && `. ${warnings}`) };
}
