/** The effects of the last command on a host, found by comparing the node's state before and after it. */
import type { ImageSummary, NodeScreen } from '../../../api';
import { containerName, imageName } from '../../state/words';
import { listedImages, stateOf } from './model';

/** An image that came from a registry or went to one. */
export interface Transfer {
  readonly kind: 'pull' | 'push';
  readonly image: string;
  readonly registry: string;
}

export interface Changes {
  /** What happened to an object, by its ID, or by its name for a network: "started", "built". */
  readonly verbs: Readonly<Record<string, string>>;
  /** "container web", "image nginx:latest". */
  readonly removed: readonly string[];
  readonly transfer?: Transfer;
}

export const NO_CHANGES: Changes = { verbs: {}, removed: [] };

const digestsOf = ({ RepoDigests }: ImageSummary) =>
  RepoDigests?.filter((digest) => !digest.startsWith('<none>')) ?? [];

/** The first part of a reference is a registry only if it looks like a host name. */
const registryOf = (reference: string) =>
  /^(localhost|[^/]*[.:][^/]*)\//.exec(reference)?.[1] ?? 'Docker Hub';

/** `isBuild`: the command built an image. In the containerd image store, that has a digest like a pulled one. */
export function changesBetween(before: NodeScreen, now: NodeScreen, isBuild: boolean): Changes {
  const verbs: Record<string, string> = {};
  let transfer: Transfer | undefined;
  for (const image of listedImages(now)) {
    const old = before.images.find(({ Id }) => Id === image.Id);
    const gained = (list: readonly string[] | null, had: readonly string[] | null | undefined) =>
      list?.find((each) => !each.startsWith('<none>') && !had?.includes(each));
    const digest = gained(digestsOf(image), old?.RepoDigests);
    if (old && gained(image.RepoTags, old.RepoTags)) verbs[image.Id] = 'tagged';
    else if (digest !== undefined && !isBuild) {
      transfer = { kind: old ? 'push' : 'pull', image: image.Id, registry: registryOf(digest) };
      verbs[image.Id] = old ? 'pushed' : 'pulled';
    } else if (!old) verbs[image.Id] = 'new';
  }
  for (const container of now.containers) {
    const old = before.containers.find(({ Id }) => Id === container.Id);
    const networks = ({ NetworkSettings }: typeof container) =>
      Object.keys(NetworkSettings.Networks ?? {}).length;
    const { state } = stateOf(container);
    if (!old) verbs[container.Id] = 'new';
    else if (stateOf(old).state !== state) verbs[container.Id] = `was ${stateOf(old).state}`;
    else if (old.Names[0] !== container.Names[0]) verbs[container.Id] = 'renamed';
    else if (networks(old) !== networks(container))
      verbs[container.Id] = networks(old) < networks(container) ? 'connected' : 'disconnected';
  }
  for (const { Id, Name } of now.networks)
    if (!before.networks.some((old) => old.Id === Id)) verbs[Name] = 'new';
  const gone = <T extends { readonly Id: string }>(was: readonly T[], is: readonly T[]) =>
    was.filter((old) => !is.some(({ Id }) => Id === old.Id));
  const removed = [
    ...gone(before.containers, now.containers).map((c) => `container ${containerName(c.Names[0])}`),
    ...gone(listedImages(before), now.images).map((image) => `image ${imageName(image)}`),
    ...gone(before.networks, now.networks).map(({ Name }) => `network ${Name}`),
  ];
  return { verbs, removed, ...(transfer && { transfer }) };
}
