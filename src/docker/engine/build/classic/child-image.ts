/**
 * The image that a step produces (moby `image.NewChildImage`): the parent's layers and history plus one
 * entry. Its ID is the digest of its config, with keys sorted as Go sorts them.
 */
import {
  type ContainerConfig,
  type HistoryEntry,
  type Image,
  type Layer,
  sealImage,
} from '../../../content/index.ts';
import { copyConfig } from '../dockerfile/state.ts';

export interface ChildImage {
  /** The creation time, in RFC 3339 format. */
  readonly created: string;
  readonly author: string;
  readonly containerId: string;
  readonly config: ContainerConfig;
  readonly containerConfig: ContainerConfig;
  /** The layer that the step added; undefined if no files changed. */
  readonly layer: Layer | undefined;
  readonly dockerVersion: string;
  /** The command to record in the history entry. Used when the container's config is unknown. */
  readonly createdBy?: string;
}

export function childImage(parent: Image | undefined, child: ChildImage): Image {
  const entry: HistoryEntry = {
    created: child.created,
    createdBy: child.createdBy ?? (child.containerConfig.Cmd ?? []).join(' '),
    comment: '',
    emptyLayer: child.layer === undefined,
    ...(child.author === '' ? {} : { author: child.author }),
  };
  const image = {
    created: child.created,
    author: child.author,
    architecture: parent?.architecture ?? 'amd64',
    os: parent?.os ?? 'linux',
    dockerVersion: child.dockerVersion,
    comment: '',
    container: child.containerId,
    config: copyConfig(child.config),
    containerConfig: copyConfig(child.containerConfig),
    history: [...(parent?.history ?? []), entry],
    layers: [...(parent?.layers ?? []), ...(child.layer ? [child.layer] : [])],
    parent: parent?.id ?? '',
  };
  return sealImage(image);
}
