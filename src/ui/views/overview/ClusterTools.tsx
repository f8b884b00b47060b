/** The scene's toolbar: add a node, join all nodes, cut links, and end all faults. */
import { ArrowLeft, Plus, Scissors, Workflow, Wrench } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { host } from '../../state/cluster.ts';
import { canJoinAll, joinAll } from '../../state/join-all.ts';
import { addNode, chaos } from '../../state/session.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { lookInside, setCutting, usePage } from '../../state/page-store.ts';
import { useOffers } from '../../state/screen-store.ts';
import { useFaults } from '../faults/use-faults.ts';

const MANY = 5;

/** `isInside`: the scene shows one of several nodes from inside. */
export function ClusterTools({ isInside }: { readonly isInside: boolean }) {
  const cutting = usePage((s) => s.cutting);
  const several = useCluster((s) => s.model.nodes.length > 1);
  const mayHeal = useHelp('heal');
  const broken = useFaults().length > 0 && mayHeal;
  const ready = useCluster((s) => s.ready);
  // In a lab's small cluster, joining the nodes by hand is part of the lesson.
  const many = useCluster((s) => s.model.nodes.length > MANY && canJoinAll());
  const canAdd = useOffers('nodes');
  const canCut = (useOffers('faults') && several) || cutting;
  if (isInside)
    return (
      <div className="room-tools">
        <button type="button" onClick={() => lookInside(undefined)}>
          <ArrowLeft size={14} aria-hidden /> {t`All nodes`}
        </button>
      </div>
    );
  if (!host().can.own || !(canAdd || many || canCut || broken)) return null;
  return (
    <div className="room-tools" role="toolbar" aria-label={t`Nodes and links`}>
      {canAdd && (
        <button
          type="button"
          disabled={!ready}
          onClick={() => void addNode()}
          title={t`Add a node`}
        >
          <Plus size={14} aria-hidden /> <span>{t`Add node`}</span>
        </button>
      )}
      {many && (
        <button
          type="button"
          title={t`Join all nodes into one swarm with three managers`}
          onClick={() => void joinAll()}
        >
          <Workflow size={14} aria-hidden /> <span>{t`Join all`}</span>
        </button>
      )}
      {canCut && (
        <button
          type="button"
          aria-pressed={cutting}
          onClick={() => setCutting(!cutting)}
          title={t`Draw a wall between nodes, or drag from one node to another`}
        >
          <Scissors size={14} aria-hidden /> <span>{t`Cut links`}</span>
        </button>
      )}
      {broken && (
        <button
          type="button"
          className="room-heal"
          onClick={() => void chaos('mend')}
          title="chaos mend"
        >
          <Wrench size={14} aria-hidden /> <span>{t`Heal all`}</span>
        </button>
      )}
    </div>
  );
}
