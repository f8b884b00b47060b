/** One machine: who it is, what it runs, what it believes. */
import type { Node, NodeScreen } from '../../api';
import type { NodeState } from '../../host';
import { clusterRecords } from '../state/session';
import { useCluster } from '../state/cluster-store';
import { lookInside, select } from '../state/page-store';
import { nodeActions } from '../views/overview/actions';
import { Actions, Facts, type Fact } from './Facts';
import { PortLinks } from './PortLinks';
import { containerName, imageName } from '../state/words';

export function NodeFacts({ name }: { readonly name: string }) {
  const screen = useCluster((s) => s.screens[name]);
  const state = useCluster((s) => s.nodes.find((n) => n.name === name));
  const records = useCluster((s) => clusterRecords(s.screens));
  const isOneOfSeveral = useCluster((s) => s.nodes.length > 1);
  if (!screen || !state) return <p>{name} has shown nothing yet.</p>;
  const { containers } = screen;
  const record = records?.nodes.find((n) => n.ID === screen.info?.Swarm.NodeID);
  const facts = factsOf(screen, state, record);
  return (
    <>
      <h2>{name}</h2>
      <Facts facts={facts} />
      {isOneOfSeveral && screen.power === 'on' && (
        <div className="inspector-actions">
          <button type="button" onClick={() => lookInside(name)}>
            Look inside
          </button>
        </div>
      )}
      <PortLinks nodes={[name]} />
      <h3>Containers</h3>
      {containers.length === 0 ? (
        <p>
          None. <code>docker run -d nginx</code> on {name} starts one.
        </p>
      ) : (
        <ul className="inspector-list">
          {containers.map((container) => (
            <li key={container.Id}>
              <button
                type="button"
                onClick={() => {
                  const task = container.Labels['com.docker.swarm.task.id'];
                  if (task !== undefined) select({ kind: 'task', task });
                  else select({ kind: 'container', node: name, id: container.Id });
                }}
              >
                {containerName(container.Names[0])}
              </button>{' '}
              {container.Status}
            </li>
          ))}
        </ul>
      )}
      <Actions actions={nodeActions(state)} />
    </>
  );
}

function factsOf(screen: NodeScreen, state: NodeState, record: Node | undefined): Fact[] {
  const { info, raft, images, networks, gossip } = screen;
  const facts: Fact[] = [
    ['Address', screen.address],
    [
      'Power',
      screen.crashed !== undefined
        ? `off: crashed by a fault of Drydock's own (${screen.crashed})`
        : state.power === 'off'
          ? 'off'
          : state.frozen
            ? 'on, frozen'
            : 'on',
    ],
  ];
  if (info) {
    facts.push(
      ['Engine', `Docker ${info.ServerVersion}, ${info.NCPU} CPUs, ${gib(info.MemTotal)}`],
      ['Swarm', info.Swarm.LocalNodeState],
    );
    if (info.Swarm.NodeID !== '') facts.push(['Node id', info.Swarm.NodeID, 'id']);
  }
  if (record) {
    facts.push(
      ['Role', `${record.Spec.Role}, ${record.Spec.Availability}`],
      ['Managers say', `${record.Status.State}${reason(record.Status.Message)}`],
    );
  }
  if (raft) {
    facts.push([
      'Raft',
      raft.lastIndex === 0
        ? `${raft.role}${raft.term === 0 ? '' : `, term ${raft.term}`}`
        : `${raft.role}, term ${raft.term}, log ${raft.lastIndex}, commit ${raft.commit}`,
    ]);
  }
  if (gossip && gossip.members.length > 0) {
    const alive = gossip.members.filter((m) => m.state === 'alive').length;
    facts.push(['Gossip', `hears ${alive} of ${gossip.members.length} engines`]);
  }
  facts.push(
    ['Images', images.map(imageName).join(', ') || 'none'],
    ['Networks', networks.map((n) => n.Name).join(', ') || 'none'],
  );
  return facts;
}

function reason(message: string | undefined): string {
  return message === undefined || message === '' ? '' : `: ${message}`;
}

function gib(bytes: number): string {
  return `${(bytes / 2 ** 30).toFixed(1)} GiB`;
}
