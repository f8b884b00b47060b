/** A container, image, network or mount of one node, with the docker commands that act on it. */
import { kindText } from '../words/terms.ts';
import { t } from '../../../i18n/index.ts';
import { withoutDigest, type ContainerSummary } from '../../../api/index.ts';
import {
  containerName,
  imageName,
  type SwarmRecords,
  type ContainerFacts,
  type EngineFacts,
} from '../../../model/index.ts';
import { sizeText, SECRETS_DIRECTORY } from '../../../model/host/index.ts';
import { useModel, useNode } from '../../state/cluster-store.ts';
import { setView, type ObjectSelection } from '../../state/page-store.ts';
import { otherActionsOn } from '../menu/object-actions.ts';
import { stateText } from '../host/host-words.ts';
import { lookAt, lookAtNode } from '../layers/layers-store.ts';
import { PortLink } from '../../terminal/web/PortLink.tsx';
import { Actions, Facts, type Fact } from '../parts/Facts.tsx';
import { ContainerLinks } from './ContainerLinks.tsx';
import { Faults } from './Faults.tsx';
import { useContainerState } from './use-container-state.ts';

interface Description {
  readonly title: string;
  readonly facts: readonly Fact[];
  /** Published TCP ports. */
  readonly ports?: readonly number[];
}

const PORTS_SHOWN = 4;

const GONE: Readonly<Record<ObjectSelection['kind'], (node: string) => string>> = {
  container: (node) => t`This container is no longer on ${node}.`,
  image: (node) => t`This image is no longer on ${node}.`,
  network: (node) => t`This network is no longer on ${node}.`,
  volume: (node) => t`This volume is no longer on ${node}.`,
  bind: (node) => t`This bind mount is no longer on ${node}.`,
  secret: (node) => t`This secret is no longer on ${node}.`,
  config: (node) => t`This config is no longer on ${node}.`,
};

const list = (items: readonly string[]) => [...new Set(items)].join(', ') || t`none`;
const nameOf = ({ Names }: ContainerSummary) => containerName(Names[0]);

function describeContainer(facts: ContainerFacts): Description {
  const { record: container, ports } = facts;
  const { Id, Mounts, NetworkSettings } = container;
  const networks = Object.entries(NetworkSettings.Networks ?? {});
  return {
    title: nameOf(container),
    facts: [
      ['ID', Id.slice(0, 12), 'id'],
      [t`Image`, withoutDigest(container.Image), 'id'],
      [t`Command`, container.Command, 'id'],
      [
        t`Ports`,
        list(ports.map((p) => `${p.PublicPort} → ${p.PrivatePort}/${p.Type}`)),
        'verbatim',
      ],
      [
        t`Networks`,
        list(networks.map(([name, { IPAddress }]) => `${name} ${IPAddress}`.trim())),
        'verbatim',
      ],
      [t`Mounts`, list((Mounts ?? []).map(({ Destination }) => Destination)), 'verbatim'],
    ],
    ports: [...new Set(ports.filter(({ Type }) => Type === 'tcp').map((p) => p.PublicPort!))],
  };
}

/** A swarm's secret or config, or a secret of a Compose project. */
function describeFile(
  kind: 'secret' | 'config',
  name: string,
  engine: EngineFacts,
  swarm: SwarmRecords | undefined,
): Description | undefined {
  const record = swarm?.[`${kind}s`].find(({ Spec }) => Spec.Name === name);
  const users = engine.containers.filter(({ taskId, record: { Mounts } }) => {
    const spec = swarm?.tasks.find(({ ID }) => ID === taskId)?.Spec.ContainerSpec;
    if (kind === 'config') return spec?.Configs?.some(({ ConfigName }) => ConfigName === name);
    const isMounted = Mounts?.some(({ Destination }) => Destination === SECRETS_DIRECTORY + name);
    return isMounted || spec?.Secrets?.some(({ SecretName }) => SecretName === name);
  });
  if (!record && users.length === 0) return undefined;
  return {
    title: name,
    facts: [
      [t`Type`, kindText(kind)],
      [t`Containers`, list(users.map((user) => user.name)), 'verbatim'],
    ],
  };
}

function describe(
  { kind, id }: ObjectSelection,
  engine: EngineFacts,
  swarm: SwarmRecords | undefined,
): Description | undefined {
  if (kind === 'secret' || kind === 'config') return describeFile(kind, id, engine, swarm);
  const users = (uses: (container: ContainerSummary) => unknown): Fact => [
    t`Containers`,
    list(
      engine.containers
        .map((each) => each.record)
        .filter(uses)
        .map(nameOf),
    ),
    'verbatim',
  ];
  if (kind === 'container') {
    const container = engine.containers.find((each) => each.id === id);
    return container && describeContainer(container);
  }
  if (kind === 'image') {
    const image = engine.images.find(({ Id }) => Id === id);
    if (!image) return undefined;
    const shortId = id.replace('sha256:', '').slice(0, 12);
    const facts: Fact[] = [
      ['ID', shortId, 'id'],
      [t`Tags`, list(image.RepoTags ?? []), 'verbatim'],
      [t`Disk usage`, sizeText(image.Size)],
      users(({ ImageID }) => ImageID === id),
    ];
    return { title: imageName(image), facts };
  }
  if (kind === 'network') {
    const network = engine.networks.find(({ Name }) => Name === id);
    if (!network) return undefined;
    const facts: Fact[] = [
      [t`Driver`, network.Driver, 'verbatim'],
      [
        t`Subnets`,
        list((network.IPAM.Config ?? []).flatMap(({ Subnet }) => Subnet ?? [])),
        'verbatim',
      ],
      users(({ NetworkSettings }) => NetworkSettings.Networks?.[id]?.EndpointID),
    ];
    return { title: id, facts };
  }
  const facts: Fact[] = [
    [t`Type`, kind === 'volume' ? t`volume` : t`bind mount`],
    users(({ Mounts }) => Mounts?.some(({ Name, Source }) => Name === id || Source === id)),
  ];
  return { title: id, facts };
}

function showLayers(node: string, id: string): void {
  lookAtNode(node);
  lookAt({ kind: 'image', id });
  setView('layers');
}

export function ObjectFacts({ selection }: { readonly selection: ObjectSelection }) {
  const { kind, node, id } = selection;
  const { engine, swarm = 0 } = useNode(node) ?? {};
  const records = useModel((model) => model.swarms[swarm]?.records);
  const state = useContainerState(
    node,
    engine?.containers.find((each) => kind === 'container' && each.id === id),
  );
  if (!engine)
    // translators: the kind is a noun of any gender, such as "container" or "network"
    return (
      <p>{t`The state of this ${kindText(kind)} is unknown, because ${node} isn't responding.`}</p>
    );
  const found = describe(selection, engine, records);
  if (!found) return <p>{GONE[kind](node)}</p>;
  return (
    <>
      <h2 translate="no">{found.title}</h2>
      <Faults target={selection} />
      {kind === 'container' && <ContainerLinks node={node} id={id} />}
      <Facts facts={state ? [[t`State`, stateText(state)], ...found.facts] : found.facts} />
      {found.ports?.slice(0, PORTS_SHOWN).map((port) => (
        <div key={port} className="inspector-actions">
          <PortLink node={node} port={port}>
            {t`Open port ${port}`}
          </PortLink>
        </div>
      ))}
      {kind === 'image' && (
        <div className="inspector-actions">
          <button type="button" onClick={() => showLayers(node, id)}>{t`Show layers`}</button>
        </div>
      )}
      <Actions actions={otherActionsOn(selection)} />
    </>
  );
}
