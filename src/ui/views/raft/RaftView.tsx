/** The Raft view: every manager with what it believes, the logs side by side, and the arithmetic. */
import { useMemo, useState } from 'react';
import { useCluster } from '../../state/cluster-store';
import {
  majorityOf,
  managersOf,
  membersOf,
  sidesOf,
  stepsDownIn,
  type Manager,
} from '../../state/sides';
import { usePage } from '../../state/page-store';
import { useIsPhone } from '../../phone/use-is-phone';
import { OnlySimulated } from '../../canvas/OnlySimulated';
import { currentMode, host } from '../../state/cluster';
import { Elections } from '../../experiments/Elections';
import { LogStrip } from './LogStrip';
import { ManagerCard } from './ManagerCard';
import { Messages } from './Messages';
import { Promises } from './Promises';
import { Quorum } from './Quorum';
import { columnsOf } from './columns';
import { Story } from './Story';
import './raft.css';

/** On a narrower page fewer entries stand side by side. */
const SMALL_DESK = 1100;
/** With more managers than these, cards and cells say less, so that all logs are in sight. */
const MANY = { wide: 3, narrow: 1 } as const;

export function RaftView() {
  const nodes = useCluster((s) => s.nodes);
  const links = useCluster((s) => s.links);
  const managers = useManagers();
  const narrow = useIsNarrow();
  if (managers.length === 0) return <NoManagers />;
  const leader = managers
    .filter((m) => m.raft.role === 'leader' && m.screen.power === 'on')
    .sort((a, b) => b.raft.term - a.raft.term)[0];
  const members = membersOf(leader ?? managers[0]!);
  const sides = sidesOf(managers, nodes, links);
  const sideOf = (name: string) => sides.find((side) => side.names.includes(name));
  return (
    <div
      className="raft"
      data-many={managers.length > (narrow ? MANY.narrow : MANY.wide)}
      data-crowded={managers.length > MANY.wide}
      tabIndex={0}
      role="region"
      aria-label="Raft"
    >
      <div className="raft-main">
        <div className="raft-cards">
          {managers.map((manager) => (
            <ManagerCard
              key={manager.screen.name}
              manager={manager}
              leader={leader}
              all={managers}
              stepsDown={stepsDownIn(manager, sideOf(manager.screen.name))}
              side={sides.length > 1 ? sides.indexOf(sideOf(manager.screen.name)!) : 0}
            />
          ))}
        </div>
        {currentMode() === 'real' ? (
          <SealedLog />
        ) : (
          <LogsOrMessages managers={managers} leader={leader} members={members} />
        )}
      </div>
      <aside className="raft-side" aria-label="Quorum">
        <Quorum managers={managers} leader={leader} sides={sides} />
        {host().can.own && <Promises />}
        <Story />
        <Elections />
      </aside>
    </div>
  );
}

function useIsNarrow(): boolean {
  return usePage((s) => s.selection !== undefined) || innerWidth < SMALL_DESK;
}

/** All managers; what one without power had in its log is still on its disk. */
function useManagers(): readonly Manager[] {
  const screens = useCluster((s) => s.screens);
  const rafts = useCluster((s) => s.rafts);
  return useMemo(() => {
    const shown = Object.values(screens).map((screen) => {
      const onDisk = screen.power === 'off' ? rafts[screen.name] : undefined;
      return [screen.name, { ...screen, raft: screen.raft ?? onDisk }] as const;
    });
    return managersOf(Object.fromEntries(shown));
  }, [screens, rafts]);
}

interface PartProps {
  readonly managers: readonly Manager[];
  readonly leader: Manager | undefined;
  readonly members: number;
}

function LogsOrMessages({ managers, leader, members }: PartProps) {
  const [part, showPart] = useState<'Logs' | 'Messages'>('Logs');
  return (
    <>
      <div className="raft-tabs" role="tablist" aria-label="Logs or messages">
        {(['Logs', 'Messages'] as const).map((name) => (
          <button
            key={name}
            type="button"
            role="tab"
            aria-selected={name === part}
            onClick={() => showPart(name)}
          >
            {name}
          </button>
        ))}
        {part === 'Logs' && (
          <small>
            an entry counts once {majorityOf(members)} of {members} hold it
          </small>
        )}
      </div>
      {part === 'Logs' ? (
        <Logs managers={managers} leader={leader} />
      ) : (
        <Messages names={managers.map((m) => m.screen.name)} />
      )}
    </>
  );
}

function Logs({ managers, leader }: Pick<PartProps, 'managers' | 'leader'>) {
  const [told, tell] = useState('');
  const phone = useIsPhone();
  const narrow = useIsNarrow();
  const columns = columnsOf(
    managers.map((m) => m.raft.lastIndex),
    phone ? 3 : narrow ? 4 : 6,
  );
  return (
    <>
      <div className="raft-logs">
        {managers.map((manager) => (
          <LogStrip
            key={manager.screen.name}
            manager={manager}
            columns={columns}
            leader={leader}
            onTell={tell}
          />
        ))}
      </div>
      <p className="raft-told" aria-live="off">
        {told ||
          'Dashed: not committed. The gold bar: up to here committed, as that manager knows.'}
      </p>
    </>
  );
}

function SealedLog() {
  return (
    <OnlySimulated>
      A real engine keeps its log to itself, encrypted on its disk.{' '}
      {host().can.own ? (
        <>
          Roles, terms and votes are what <code>/var/log/dockerd.log</code> of each machine tells.
        </>
      ) : (
        <>
          Who leads is what the managers answer; terms and votes are in their engines' logs, mostly{' '}
          <code>journalctl -u docker</code>.
        </>
      )}
    </OnlySimulated>
  );
}

function NoManagers() {
  return (
    <div className="raft-empty">
      <p>
        Raft begins with the first manager. Type{' '}
        <code>docker swarm init --advertise-addr eth0</code> on node1, and this view shows its log.
      </p>
    </div>
  );
}
