/** One machine among many: its rank, its name and a disc for each task; among hundreds only its sign. */
import { Handle, Position, type NodeProps } from '@xyflow/react';
import { memo } from 'react';
import { clusterRecords } from '../../state/session';
import { useCluster } from '../../state/cluster-store';
import { discOf, hueOf, rankOf, tasksOn } from './facts';
import type { MachineNode } from './MachineCard';
import { RankGlyph } from './RankGlyph';

const DISCS_SHOWN = 10;

export const MachineChip = memo(function MachineChip({ data, selected }: NodeProps<MachineNode>) {
  const { name } = data;
  const state = useCluster((s) => s.nodes.find((n) => n.name === name));
  const screen = useCluster((s) => s.screens[name]);
  const records = useCluster((s) => clusterRecords(s.screens));
  if (!state) return null;
  const isCrashed = screen?.crashed !== undefined;
  const off = isCrashed || state.power === 'off';
  const rank = off ? 'alone' : rankOf(screen);
  const tasks = tasksOn(records?.tasks ?? [], screen?.info?.Swarm.NodeID);
  const services = records?.services.map((service) => service.ID) ?? [];
  const told = `${name}: ${isCrashed ? 'crashed' : off ? 'no power' : rank}, ${tasks.length} tasks`;
  return (
    <div
      className="chip"
      title={told}
      data-rank={rank}
      data-power={off ? 'off' : 'on'}
      data-crashed={isCrashed}
      data-frozen={state.frozen}
      data-selected={selected}
    >
      <Handle type="source" position={Position.Top} className="machine-handle" />
      <Handle type="target" position={Position.Top} className="machine-handle" />
      <RankGlyph rank={rank} off={off} />
      <strong>{name}</strong>
      <span className="chip-tasks" aria-label={`${tasks.length} tasks`}>
        {tasks.slice(0, DISCS_SHOWN).map((task) => (
          <i
            key={task.ID}
            data-disc={discOf(task)}
            style={{ color: hueOf(services, task.ServiceID ?? '') }}
          />
        ))}
        {tasks.length > DISCS_SHOWN && `+${tasks.length - DISCS_SHOWN}`}
      </span>
    </div>
  );
});
