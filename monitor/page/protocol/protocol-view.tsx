/** The protocol view, for developers: leaders, epochs, tokens, radio usage and the monitor's status. */
import { compareIds } from '../../view/format.ts';
import type { FiguresView, MonitorView } from '../../view/view.ts';
import { memberHash } from '../route.ts';
import { useView } from '../store.ts';
import { Age } from '../swarm/ages.tsx';
import { type FactList, Facts } from '../swarm/facts.tsx';
import { Table } from '../table.tsx';

export function ProtocolView() {
  const figures = useView((view) => view?.figures ?? null);
  const monitor = useView((view) => view?.hub ?? null);
  return (
    <>
      <h1 class="view-title">Protocol diagnostics</h1>
      <section>
        <p>
          The <a href="#events">protocol timeline</a> shows elections, tokens, events and frames.
        </p>
      </section>
      <Zones />
      <Tokens />
      {figures !== null && (
        <section aria-labelledby="radio-title">
          <h2 id="radio-title">Radio, last 10 minutes</h2>
          <Facts facts={radioFacts(figures)} />
        </section>
      )}
      {monitor !== null && (
        <section aria-labelledby="monitor-title">
          <h2 id="monitor-title">Monitor</h2>
          <Facts facts={monitorFacts(monitor)} />
        </section>
      )}
    </>
  );
}

function Zones() {
  const zones = useView((view) => view?.zones) ?? {};
  return (
    <section aria-labelledby="zones-title">
      <h2 id="zones-title">Zones</h2>
      <Table
        class="zones"
        heads={['Zone', 'Leader', 'Leader for', 'Epoch', 'Online']}
        numeric={['Epoch', 'Online']}
      >
        {sorted(zones).map(({ id, leader, leaderSinceMs, epoch, online, members }) => (
          <tr key={id}>
            <th scope="row">{id}</th>
            <td>{leader === null ? 'none' : <a href={memberHash(leader)}>{leader}</a>}</td>
            <td>{leader !== null && <Age sinceMs={leaderSinceMs} />}</td>
            <td class="numeric">{epoch}</td>
            <td class="numeric">
              {online} of {members}
            </td>
          </tr>
        ))}
      </Table>
    </section>
  );
}

function Tokens() {
  const pads = useView((view) => view?.pads) ?? {};
  return (
    <section aria-labelledby="tokens-title">
      <h2 id="tokens-title">Tokens</h2>
      <Table
        class="tokens"
        heads={['Pad', 'Fencing token', 'Holder', 'Occupant', 'Queue', 'Guarded by']}
      >
        {sorted(pads).map(({ id, fence, holder, occupant, queue, guard }) => (
          <tr key={id}>
            <th scope="row">
              <a href={memberHash(id)}>{id}</a>
            </th>
            <td>{fence?.join('.') ?? 'none'}</td>
            <td>{holder ?? 'unknown'}</td>
            <td>{occupant === null ? 'none' : occupant.robot}</td>
            <td>
              {queue.map(({ robot, place }) => (place === null ? `(${robot})` : robot)).join(', ')}
            </td>
            <td>{guard ?? 'unknown'}</td>
          </tr>
        ))}
      </Table>
    </section>
  );
}

function sorted<One extends { readonly id: string }>(all: Readonly<Record<string, One>>): One[] {
  return Object.values(all).sort((a, b) => compareIds(a.id, b.id));
}

function radioFacts(figures: FiguresView): FactList {
  const { entries, framesPerEntry, framesPerSecond, radioShare } = figures;
  const shares = Object.entries(radioShare).map(([kind, share]): [string, string] => [
    kind,
    `${(share * 100).toFixed(1)} %`,
  ]);
  return [
    ['Admissions', `${entries}`],
    ['Frames per admission', framesPerEntry?.toFixed(1) ?? 'unknown'],
    ['Frames per second', framesPerSecond?.toFixed(1) ?? 'unknown'],
    ...shares,
  ];
}

function monitorFacts(monitor: MonitorView): FactList {
  const { version, messages, dropped, lost = 0, historyBytes } = monitor;
  const reasons = Object.entries(dropped).filter(([, count]) => count > 0);
  return [
    ['Version', version],
    ['Messages received', `${messages}`],
    ['Messages dropped', reasons.map(([why, count]) => `${count} ${why}`).join(', ') || 'none'],
    ['Events lost', `${lost}`],
    ['History size', historyBytes === null ? 'unknown' : `${(historyBytes / 1e6).toFixed(1)} MB`],
  ];
}
