/** Details of one node: its role, containers and links, and the actions on it. */
import { stateWord, roleWord } from '../words/terms.ts';
import { rich } from '../../kit/language.ts';
import { formatNumber, localized, t } from '../../../i18n/index.ts';
import {
  managerNamed,
  activeRole,
  imageName,
  type NodeFacts as Node,
  type ManagerFacts,
} from '../../../model/index.ts';
import { useModel, useNode, useCluster } from '../../state/cluster-store.ts';
import { useTopic } from '../../state/use-topic.ts';
import { lookInside, select } from '../../state/page-store.ts';
import { MEANINGS, lastHeartbeat } from '../words/node-words.ts';
import { otherActionsOn } from '../menu/object-actions.ts';
import { SelectionWhy } from './SelectionWhy.tsx';
import { Actions, Facts, type Fact } from '../parts/Facts.tsx';
import { Faults } from './Faults.tsx';
import { PortLinks } from './PortLinks.tsx';
import { RaftFacts } from './RaftFacts.tsx';

const UNKNOWN = localized(() => ({
  off: t`This node is powered off. Its disk keeps its images, containers and volumes.`,
  'daemon-stopped': t`This node's Docker daemon isn't running, so its containers and images are unknown.`,
  unreported: t`This node hasn't reported its containers and images.`,
}));

export function NodeFacts({ name }: { readonly name: string }) {
  useTopic('gossip');
  const node = useNode(name);
  const manager = useModel((model) => managerNamed(model, name));
  const heartbeat = useCluster((s) => lastHeartbeat(s, name));
  const isOneOfSeveral = useModel((model) => model.nodes.length > 1);
  if (!node) return <p>{t`${name} is starting…`}</p>;
  const { engine, record, unknown } = node;
  const facts = factsOf(node, manager);
  const target = { kind: 'node', node: name } as const;
  // The first action is about the node's power, and stands above the fold.
  const actions = otherActionsOn(target);
  if (heartbeat !== undefined && record) facts.push([t`Heartbeat`, heartbeat]);
  return (
    <>
      <h2 translate="no">{name}</h2>
      <Faults target={target} />
      <p>
        {unknown ? UNKNOWN[unknown] : MEANINGS[activeRole(node) ?? 'alone']}{' '}
        <SelectionWhy selection={target} />
      </p>
      <Actions actions={actions.slice(0, 1)} />
      {manager && <RaftFacts name={name} />}
      <Facts facts={facts} />
      {isOneOfSeveral && engine && (
        <div className="inspector-actions">
          <button type="button" onClick={() => lookInside(name)}>{t`Look inside`}</button>
        </div>
      )}
      <PortLinks nodes={[name]} />
      {engine && <Containers node={node} />}
      <Actions actions={actions.slice(1)} />
      {isOneOfSeveral && <Links from={name} />}
    </>
  );
}

function Links({ from }: { readonly from: string }) {
  const nodes = useModel((model) => model.detailed);
  return (
    <>
      <h3>{t`Links`}</h3>
      <div className="inspector-actions">
        {nodes
          .filter(({ name }) => name !== from)
          .map(({ name: to }) => (
            <button key={to} type="button" onClick={() => select({ kind: 'link', from, to })}>
              {t`To ${to}`}
            </button>
          ))}
      </div>
    </>
  );
}

function Containers({ node: { name, engine, tasks } }: { readonly node: Node }) {
  const { containers } = engine!;
  return (
    <>
      <h3>{t`Containers`}</h3>
      {containers.length === 0 ? (
        <p>{rich`None. To start one, run ${<code>docker run -d nginx</code>} on ${name}.`}</p>
      ) : (
        <ul className="inspector-list">
          {containers.map((container) => (
            <li key={container.id} translate="no">
              <button
                type="button"
                onClick={() => {
                  const task = tasks.find(({ id }) => id === container.taskId)?.id;
                  if (task !== undefined) select({ kind: 'task', task });
                  else select({ kind: 'container', node: name, id: container.id });
                }}
              >
                {container.name}
              </button>{' '}
              {container.record.Status}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function factsOf(node: Node, manager: ManagerFacts | undefined): Fact[] {
  const { engine, record, power, crashed, gossip } = node;
  const info = engine?.info;
  const facts: Fact[] = [
    [t`Address`, node.address],
    [
      t`Power`,
      crashed !== undefined
        ? t`off after an internal error in Drydock (${crashed})`
        : power === 'frozen'
          ? t`on, frozen`
          : stateWord(power),
    ],
  ];
  if (info) {
    facts.push(
      [t`Engine`, t`Docker ${info.ServerVersion}, ${info.NCPU} CPUs, ${gib(info.MemTotal)}`],
      [t`Swarm`, info.Swarm.LocalNodeState, 'verbatim'],
    );
    if (info.Swarm.NodeID !== '') facts.push([t`Node ID`, info.Swarm.NodeID, 'id']);
  }
  if (record) {
    facts.push(
      [t`Role`, record.Spec.Role, 'verbatim'],
      [t`Availability`, record.Spec.Availability, 'verbatim'],
      [t`Status`, `${record.Status.State}${reason(record.Status.Message)}`, 'verbatim'],
    );
    const labels = Object.entries(record.Spec.Labels ?? {}).map((pair) => pair.join('='));
    if (labels.length > 0) facts.push([t`Labels`, labels.join(', '), 'verbatim']);
  }
  if (!engine) return facts;
  const { images, networks } = engine;
  if (manager && manager.state !== 'stopped') {
    const { raft } = manager;
    const role = roleWord(raft.role);
    facts.push([
      t`Raft`,
      !raft.lastIndex
        ? raft.term === 0
          ? role
          : t`${role}, term ${raft.term}`
        : t`${role}, term ${raft.term}, log ${raft.lastIndex}, commit ${raft.commit}`,
    ]);
  }
  if (gossip && gossip.length > 0) {
    const alive = gossip.filter((m) => m.state === 'alive').length;
    facts.push([t`Gossip`, t`${alive} of ${gossip.length} members alive`]);
  }
  facts.push(
    [t`Images`, images.map(imageName).join(', ') || t`none`, 'verbatim'],
    [t`Networks`, networks.map((n) => n.Name).join(', ') || t`none`, 'verbatim'],
  );
  return facts;
}

function reason(message: string | undefined): string {
  return message === undefined || message === '' ? '' : `: ${message}`;
}

function gib(bytes: number): string {
  return `${formatNumber(bytes / 2 ** 30, 1)} GiB`;
}
