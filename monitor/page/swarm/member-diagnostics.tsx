/** The protocol diagnostics at the end of a member's panel. */

import { useState } from 'preact/hooks';
import { formatWholeSeconds } from '../../view/format.ts';
import type { PadView, RobotView } from '../../view/view.ts';
import { access } from '../access.ts';
import { MemberLink } from '../member-name.tsx';
import { store } from '../store.ts';
import { Heard } from './ages.tsx';
import { protocolCommands } from './command-options.ts';
import { CommandButtons } from './commands.tsx';
import { Fact, PanelFacts } from './facts.tsx';

export function Diagnostics({ member }: { readonly member: RobotView | PadView }) {
  const [isOpen, setOpen] = useState(false);
  const mayCommand = isOpen && store.commands.value && access.hasToken.value;
  return (
    <details class="panel-more" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Protocol diagnostics</summary>
      {'queue' in member ? <PadDetails pad={member} /> : <RobotDetails robot={member} />}
      <MemberDetails member={member} />
      {mayCommand && !('queue' in member) && (
        <div class="commands">
          <CommandButtons member={member} choices={protocolCommands(member)} />
        </div>
      )}
    </details>
  );
}

function RobotDetails({ robot }: { readonly robot: RobotView }) {
  const { place: dockState, wait, entries } = robot;
  return (
    <PanelFacts>
      <Fact name="Dock state">{dockState ?? 'unknown'}</Fact>
      {wait !== null && (
        <Fact name="Urgency">
          <Urgency urgency={wait.urgency} />
        </Fact>
      )}
      <Fact name="Admissions">{entries}</Fact>
    </PanelFacts>
  );
}

function PadDetails({ pad }: { readonly pad: PadView }) {
  const { power, contact, fence, holder, guard, entries } = pad;
  return (
    <PanelFacts>
      <Fact name="Power">{power === null ? 'unknown' : power ? 'on' : 'off'}</Fact>
      <Fact name="Contact">{contact === null ? 'not reported' : contact ? 'closed' : 'open'}</Fact>
      <Fact name="Fence">{fence?.join('.') ?? 'none'}</Fact>
      <Fact name="Token holder">{holder ?? 'unknown'}</Fact>
      <Fact name="Guarded by">{guard ?? 'unknown'}</Fact>
      <Fact name="Admissions">{entries}</Fact>
    </PanelFacts>
  );
}

function MemberDetails({ member }: { readonly member: RobotView | PadView }) {
  const { health, clock, leader, epoch, heardAtMs, zone, standing, boot, via } = member;
  const dropped = Object.entries(health.dropped);
  return (
    <PanelFacts>
      <Fact name="Last update">
        <Heard sinceMs={heardAtMs} />
      </Fact>
      <Fact name="ID">{member.id}</Fact>
      <Fact name="Zone">{zone ?? 'unknown'}</Fact>
      <Fact name="Leader">
        {leader ?? 'unknown'}
        {epoch !== null && `, epoch ${epoch}`}
      </Fact>
      <Fact name="Membership">{standing ?? 'unknown'}</Fact>
      <Fact name="Boot number">{boot ?? 'unknown'}</Fact>
      {via !== null && (
        <Fact name="Gateway">
          <MemberLink id={via} />
        </Fact>
      )}
      <Fact name="Frames sent">{health.sent ?? 'not reported'}</Fact>
      <Fact name="Frames received">{health.heard ?? 'not reported'}</Fact>
      <Fact name="Frames dropped">
        {dropped.map(([why, count]) => `${count} ${why}`).join(', ') || 'none reported'}
      </Fact>
      <Fact name="Retransmissions">{health.retries ?? 'not reported'}</Fact>
      <Fact name="Round trip">
        {health.roundTripMs === null ? 'not reported' : `${Math.round(health.roundTripMs)} ms`}
      </Fact>
      {Object.entries(health.tokenAgeMs).map(([pad, ageMs]) => (
        <Fact key={pad} name={`Token age (${pad})`}>
          {formatWholeSeconds(ageMs)} at the last update
        </Fact>
      ))}
      <Fact name="Clock offset">
        {clock === null
          ? 'not reported'
          : `${signed(clock.offsetMs)} ms from the monitor${clock.driftPpm === null ? '' : `, ${signed(clock.driftPpm)} ppm`}`}
      </Fact>
    </PanelFacts>
  );
}

function signed(value: number): string {
  const rounded = Math.round(value * 10) / 10;
  return rounded > 0 ? `+${rounded}` : `${rounded}`;
}

const URGENCY_LABELS = ['routine', 'low', 'high', 'critical'];
const MAX_URGENCY = 3;

/** A request's urgency as pips and a label, from 0 (routine) to 3 (parked and waiting). */
function Urgency({ urgency }: { readonly urgency: number | null }) {
  if (urgency === null) return <span class="unknown">unknown</span>;
  return (
    <span class="urgency" data-urgency={urgency}>
      <svg viewBox="0 0 17 8" aria-hidden="true">
        {[1, 2, MAX_URGENCY].map((step) => (
          <rect
            key={step}
            class={step <= urgency ? 'pip-on' : 'pip-off'}
            x={(step - 1) * 6 + 0.5}
            y={0.5}
            width="4"
            height="7"
          />
        ))}
      </svg>
      {URGENCY_LABELS[urgency] ?? `urgency ${urgency}`}
    </span>
  );
}
