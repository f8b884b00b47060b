/** One machine in the picture: rank, name, tasks, one line of facts. */
import { Handle, Position, type NodeProps, type Node as FlowNode } from '@xyflow/react';
import { Crown } from 'lucide-react';
import { memo } from 'react';
import { publishedPorts, type Task } from '../../../api';
import { SwitchOn } from '../../faults/Crash';
import { TRAIL_MS } from '../../state/causes';
import { lastChange } from '../../state/command-store';
import { clusterRecords } from '../../state/session';
import { useCluster, type ClusterState } from '../../state/cluster-store';
import { select } from '../../state/page-store';
import { swarmNumber } from '../../state/swarms';
import { PortLink } from '../../web/PortLink';
import { ContainerChip } from './ContainerChip';
import type { Detail } from './layout';
import { MEANINGS, factsOf, ledByNobody, recordOf } from './machine-facts';
import { discOf, hueOf, rankOf, taskLabel, tasksOn } from './facts';
import { RankGlyph } from './RankGlyph';

interface MachineData extends Record<string, unknown> {
  readonly name: string;
  /** How many rows of tasks there is room for. */
  readonly rows: number;
  /** By hand, so it stays where it is. */
  readonly moved: boolean;
}
export type MachineNode = FlowNode<MachineData, Detail>;

const PORTS_SHOWN = 3;

export const MachineCard = memo(function MachineCard({ data, selected }: NodeProps<MachineNode>) {
  const { name, rows } = data;
  const state = useCluster((s) => s.nodes.find((n) => n.name === name));
  const screen = useCluster((s) => s.screens[name]);
  const records = useCluster((s) => clusterRecords(s.screens));
  const nodeId = useCluster((s) => recordOf(s, name)?.ID);
  const facts = useCluster((s) => factsOf(s, name));
  const touched = useCluster((s) => isTouched(s, name));
  const swarm = useCluster((s) => swarmNumber(s.screens, name));
  const cut = useCluster((s) => ledByNobody(s, name) !== undefined);
  if (!state) return null;
  const isCrashed = screen?.crashed !== undefined;
  const isOff = isCrashed || state.power === 'off';
  const rank = isOff ? 'alone' : rankOf(screen);
  const tasks = tasksOn(records?.tasks ?? [], nodeId);
  const chips = [
    ...tasks.map((task) => <TaskChip key={task.ID} task={task} />),
    ...(screen?.containers ?? [])
      .filter(({ Labels }) => Labels['com.docker.swarm.task.id'] === undefined)
      .toSorted((a, b) => Number(b.State === 'running') - Number(a.State === 'running'))
      .map((container) => <ContainerChip key={container.Id} node={name} container={container} />),
  ];
  const places = rows * 2;
  return (
    <div
      className="machine"
      data-object={`node:${name}`}
      data-rank={rank}
      data-power={isOff ? 'off' : 'on'}
      data-crashed={isCrashed}
      data-frozen={state.frozen}
      data-selected={selected}
      data-touched={touched}
      data-cut={cut}
      data-swarm={swarm}
    >
      <Handle type="source" position={Position.Top} className="machine-handle" />
      <Handle type="target" position={Position.Top} className="machine-handle" />
      <div className="machine-head">
        <RankGlyph rank={rank} off={isOff} />
        <div className="machine-name">
          <strong>
            {name}
            {rank === 'leader' && <Crown size={13} aria-label="leader" />}
          </strong>
          <Ports node={name} />
          {isCrashed ? (
            <SwitchOn node={name} />
          ) : (
            <span className="machine-address">{state.address}</span>
          )}
        </div>
        <p className="machine-facts" title={isCrashed ? facts : `${facts}. ${MEANINGS[rank]}`}>
          {facts}
        </p>
      </div>
      {chips.length > 0 && (
        <ul className="machine-tasks">
          {chips.slice(0, chips.length > places ? places - 1 : places)}
          {chips.length > places && (
            <li className="machine-more">{chips.length - places + 1} more</li>
          )}
        </ul>
      )}
    </div>
  );
});

function Ports({ node }: { readonly node: string }) {
  const ports = useCluster((s) =>
    publishedPorts(Object.values(s.screens), node).slice(0, PORTS_SHOWN).join(' '),
  );
  if (ports === '') return null;
  return (
    <nav className="machine-ports" aria-label={`Published ports of ${node}`}>
      {ports.split(' ').map((port) => (
        <PortLink key={port} node={node} port={Number(port)}>
          :{port}
        </PortLink>
      ))}
    </nav>
  );
}

function TaskChip({ task }: { readonly task: Task }) {
  const services = useCluster((s) => clusterRecords(s.screens)?.services);
  const touched = useCluster(
    (s) =>
      s.xray.findLast((e) => e.record.kind === 'task' && e.record.task === task.ID)?.cause ===
      (freshCause() ?? -1),
  );
  const spec = services?.find((s) => s.ID === task.ServiceID)?.Spec;
  const name = spec?.Name ?? 'task';
  const [label = '', ...rest] = taskLabel(task, name);
  const prefix = `${spec?.Labels?.['com.docker.stack.namespace']}_`;
  const stack = label.startsWith(prefix) ? prefix : '';
  const hue = hueOf(services?.map((s) => s.ID) ?? [], task.ServiceID ?? '');
  const disc = task.DesiredState === 'shutdown' ? 'stopped' : discOf(task);
  return (
    <li style={{ borderColor: hue }} data-disc={disc} data-touched={touched}>
      <button
        type="button"
        className="nodrag"
        data-object={`task:${name}.${task.Slot ?? task.NodeID}`}
        title={`${name}: ${task.Status.State}${task.Status.Err ? `, ${task.Status.Err}` : ''}`}
        onClick={(event) => {
          event.stopPropagation();
          select({ kind: 'task', task: task.ID });
        }}
      >
        <i aria-hidden />
        <b>
          {stack !== '' && <span data-part="stack">{stack}</span>}
          <span data-part="name">{label.slice(stack.length)}</span>
          <span>{rest}</span>
        </b>
        <span className="visually-hidden">, {task.Status.State}</span>
      </button>
    </li>
  );
}

/** The learner's last action while its trail is to be seen. */
function freshCause(): number | undefined {
  const last = lastChange();
  return last && performance.now() - last.wallAt < TRAIL_MS * 2 ? last.id : undefined;
}

/** Whether a message that the learner's last action caused has just reached this machine. */
function isTouched(state: ClusterState, name: string): boolean {
  const cause = freshCause();
  return cause !== undefined && state.flights.some((f) => f.to === name && f.cause === cause);
}
