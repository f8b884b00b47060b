/** Tools at the edge of the picture: add a machine, cut links, mend all. */
import { ArrowLeft, Plus, Scissors, Workflow, Wrench } from 'lucide-react';
import { host } from '../../state/cluster';
import { canJoinAll, joinAll } from '../../state/join-all';
import { addNode, chaos } from '../../state/session';
import { useCluster } from '../../state/cluster-store';
import { lookInside, setCutting, usePage } from '../../state/page-store';
import { isChanged } from './actions';

const MANY = 5;

/** `isInside`: the picture shows one of several nodes from inside. */
export function ClusterTools({ isInside }: { readonly isInside: boolean }) {
  const cutting = usePage((s) => s.cutting);
  const several = useCluster((s) => s.nodes.length > 1);
  const broken = useCluster((s) => s.links.some(isChanged));
  const ready = useCluster((s) => s.ready);
  // With as many as a lab has, joining them by hand is the lesson.
  const many = useCluster((s) => s.nodes.length > MANY && canJoinAll());
  if (isInside)
    return (
      <div className="room-tools">
        <button type="button" onClick={() => lookInside(undefined)}>
          <ArrowLeft size={14} aria-hidden /> All nodes
        </button>
      </div>
    );
  if (!host().can.own) return null;
  return (
    <div className="room-tools" role="toolbar" aria-label="Machines and links">
      <button
        type="button"
        disabled={!ready}
        onClick={() => void addNode()}
        title="Add a machine to the room"
      >
        <Plus size={14} aria-hidden /> Machine
      </button>
      {many && (
        <button
          type="button"
          title="One swarm of all machines: three managers, the others workers"
          onClick={() => void joinAll()}
        >
          <Workflow size={14} aria-hidden /> Join all
        </button>
      )}
      <button
        type="button"
        aria-pressed={cutting}
        disabled={!several}
        onClick={() => setCutting(!cutting)}
        title="Draw a line across links to cut them"
      >
        <Scissors size={14} aria-hidden /> Cut links
      </button>
      {broken && (
        <button type="button" onClick={() => void chaos('heal')} title="chaos heal">
          <Wrench size={14} aria-hidden /> Heal all
        </button>
      )}
    </div>
  );
}
