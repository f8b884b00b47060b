/** A host's objects together with those that a lab's goals still ask for, so that both share one layout. */
import { t } from '../../../i18n/index.ts';
import type { GoalObject, HostGoal } from '../../../labs/index.ts';
import { isAlive, isRemoved } from '../../../model/host/index.ts';
import type { Attachment, HostContainer, HostModel, Item } from '../../../model/host/index.ts';

/** More dashed cards than this would crowd out the real ones. */
const MAX_CARDS = 6;

const itemOf = (kind: string, name: string) => ({
  key: `${kind}:goal ${name}`,
  id: name,
  name,
  isGoal: true,
});

const cardOf = (name: string, label = name, networks: string[] = []): HostContainer => ({
  ...itemOf('container', name),
  kind: 'container',
  label,
  tone: 'stopped',
  state: { kind: 'absent' },
  imageId: undefined,
  image: '',
  command: '',
  networks,
  needs: [],
});

const named = <T extends Item>(items: readonly T[], name: string | undefined) =>
  items.find((item) => item.name === name && !isRemoved(item));

/** Only a kind of mount that could be listed can be missing. */
const listedKinds = ({ hasUnknownVolumes }: HostModel) =>
  (['volume', 'bind', 'secret', 'config'] as const).filter(
    (kind) => kind !== 'volume' || !hasUnknownVolumes,
  );

/** `isAlone`: the cluster has no other node, so the swarm's goals are this host's too. */
export function withGoals(
  model: HostModel,
  all: readonly GoalObject[],
  node: string,
  isAlone: boolean,
): HostModel {
  const goals = all.filter((goal) => ('node' in goal ? goal.node === node : isAlone));
  if (goals.length === 0) return model;
  const missing = (items: readonly Item[], ...kinds: GoalObject['kind'][]) => [
    ...new Set(
      goals.flatMap(({ kind, name }) => (kinds.includes(kind) && !named(items, name) ? name : [])),
    ),
  ];
  const uses = (kind: string) =>
    goals.filter((goal): goal is HostGoal => goal.kind === kind && 'user' in goal);
  const byName = missing(model.containers, 'container').map((name) =>
    cardOf(
      name,
      name,
      uses('network').flatMap((goal) => (goal.user === name ? goal.name : [])),
    ),
  );
  const byCount = goals.flatMap((goal) => countedCards(goal, model, byName.length));
  const cards = new Map(
    [...byName, ...byCount].slice(0, MAX_CARDS).map((card) => [card.key, card]),
  );
  const containers = [...model.containers, ...cards.values()];
  // Only a dashed end marks a connection as a goal, and a region can't be dashed for just one of its members.
  const join = <T extends Attachment>(kind: string, item: T): T => {
    const users = uses(kind)
      .flatMap((goal) => (named([item], goal.name) && named(containers, goal.user)) ?? [])
      .filter((user) => user.isGoal || (item.isGoal && kind !== 'network'));
    return { ...item, members: [...new Set([...item.members, ...users.map(({ key }) => key)])] };
  };
  const empty = (kind: string, name: string) => ({ ...itemOf(kind, name), members: [] });
  const ports = missing(model.ports, 'port', 'mesh-port').map((name) =>
    join('port', {
      ...empty('port', name),
      port: Number(name),
      protocol: 'tcp',
      target: undefined,
    }),
  );
  const networks = missing(model.networks, 'network', 'overlay').map((name) => ({
    ...empty('network', name),
    index: 0,
  }));
  const mounts = listedKinds(model).flatMap((kind) =>
    missing(
      model.mounts.filter((mount) => mount.kind === kind),
      kind,
    ).map((name) => ({ ...empty(kind, name), kind })),
  );
  const tags = model.images.flatMap((image) => image.tags.map((name) => ({ ...image, name })));
  const images = missing(tags, 'image').map((name) => ({
    ...itemOf('image', name),
    tags: [name],
    digests: [],
    layers: [],
    shared: 0,
  }));
  return {
    ...model,
    containers,
    images: [...model.images, ...images],
    ports: [...model.ports, ...ports],
    networks: [...model.networks, ...networks].map((network) => join('network', network)),
    mounts: [...model.mounts, ...mounts].map((mount) => join(mount.kind, mount)),
  };
}

/** `planned`: the number of containers that are already drawn as goals. */
function countedCards(
  goal: GoalObject,
  { containers }: HostModel,
  planned: number,
): HostContainer[] {
  const { kind, name } = goal;
  if (kind !== 'containers' && kind !== 'tasks' && kind !== 'service') return [];
  const isCounted = (card: HostContainer) =>
    kind === 'containers'
      ? isAlive(card) && (name === '' || [name, `${name}:latest`].includes(card.image))
      : card.kind === 'task' && card.tone !== 'stopped' && card.name.startsWith(`${name}.`);
  const have = containers.filter((card) => !isRemoved(card) && isCounted(card)).length;
  const lacking = ('count' in goal ? goal.count : 1) - have - (kind === 'containers' ? planned : 0);
  return Array.from({ length: Math.min(MAX_CARDS, lacking) }, (_, i) =>
    cardOf(`${name} ${have + i}`, name || t`container`),
  );
}
