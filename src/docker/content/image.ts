/**
 * An image in the image store: an immutable record of its config, history and layers (image-spec `Image`,
 * moby `image.Image`).
 */
import type { HealthConfig, Labels } from '../../api/index.ts';
import type { LayerNode } from './layer.ts';

/**
 * The error for too many layers. overlay2 allows 125 (moby's `maxLayerDepth`). The containerd image store allows
 * as many as fit into a page of mount options, which is about 500, the kernel's own limit.
 */
export function layerCountError(
  { length }: readonly unknown[],
  usesSnapshots: boolean,
): string | undefined {
  if (usesSnapshots) return length > 500 ? 'mount options is too long' : undefined;
  return length > 125 ? 'max depth exceeded' : undefined;
}

/** The config of an image or container (the API's `container.Config`), with keys in Go's order. */
export interface ContainerConfig {
  Hostname: string;
  Domainname: string;
  User: string;
  AttachStdin: boolean;
  AttachStdout: boolean;
  AttachStderr: boolean;
  ExposedPorts?: Record<string, Record<string, never>>;
  Tty: boolean;
  OpenStdin: boolean;
  StdinOnce: boolean;
  Env: string[] | null;
  Cmd: string[] | null;
  Healthcheck?: HealthConfig;
  ArgsEscaped?: boolean;
  Image: string;
  Volumes: Record<string, Record<string, never>> | null;
  WorkingDir: string;
  Entrypoint: string[] | null;
  NetworkDisabled?: boolean;
  MacAddress?: string;
  OnBuild: string[] | null;
  Labels: Labels | null;
  StopSignal?: string;
  StopTimeout?: number;
  Shell?: string[];
}

export interface HistoryEntry {
  /** The creation time, in RFC 3339 format. */
  readonly created: string;
  readonly createdBy: string;
  readonly comment: string;
  readonly emptyLayer: boolean;
  /** Set by MAINTAINER or `docker commit --author`. */
  readonly author?: string;
}

export interface Layer {
  readonly diffId: string;
  /** Unpacked size in bytes, as `docker history` shows it. */
  readonly size: number;
  /** Digest and size of the compressed blob in the registry. */
  readonly blobDigest: string;
  readonly blobSize: number;
  readonly tree: LayerNode;
  /** The layer's original archive, byte for byte. If absent, one is generated from the tree on demand. */
  readonly tar?: Uint8Array;
  /** The layer's original compressed archive. */
  readonly blob?: Uint8Array;
  /**
   * The size declaration from the compressed archive's header. Set for a simulated layer that reports a
   * larger size than its files really have.
   */
  readonly statement?: string;
}

export interface Image {
  /**
   * The image ID (`sha256:...`): the config's digest or, with the containerd image store, the manifest's digest.
   */
  readonly id: string;
  /** The digest of the image's config, if it differs from the image ID. */
  readonly configId?: string;
  readonly created: string;
  readonly author: string;
  readonly architecture: string;
  readonly os: string;
  readonly dockerVersion: string;
  readonly comment: string;
  readonly container: string;
  readonly config: ContainerConfig;
  readonly containerConfig: ContainerConfig;
  /** The image's history, oldest entry first. */
  readonly history: readonly HistoryEntry[];
  /** The image's layers, bottom layer first. */
  readonly layers: readonly Layer[];
  /** The local image that this one was built from; '' for pulled images. */
  readonly parent: string;
  /** The image's config as JSON text. The config's digest is the SHA-256 of this text. */
  readonly configText?: string;
  /** The image's original manifest, which only the containerd image store and registries keep. */
  readonly manifestText?: string;
}

/** An image index (manifest list), with the parts of it that are present. */
export interface ImageIndex {
  readonly text: string;
  /** One image for each platform. */
  readonly images: readonly Image[];
  /** The manifests, configs and statements of the images' attestations. */
  readonly blobs: readonly string[];
}

/** Digest of an image's configuration. */
export function configIdOf({ id, configId }: Pick<Image, 'id' | 'configId'>): string {
  return configId ?? id;
}

/** An image manifest, as a registry serves it for a tag or a digest. */
export interface Manifest {
  readonly digest: string;
  readonly size: number;
  readonly mediaType: string;
  readonly image: Image;
  /** The text of the manifest list through which this manifest was found, for a multi-platform image. */
  readonly list?: string;
  /** The content of that list, if it was pushed from the containerd image store. */
  readonly index?: ImageIndex;
}

export const MANIFEST_TYPE = 'application/vnd.docker.distribution.manifest.v2+json';
export const LIST_TYPE = 'application/vnd.docker.distribution.manifest.list.v2+json';

export function emptyConfig(): ContainerConfig {
  return {
    Hostname: '',
    Domainname: '',
    User: '',
    AttachStdin: false,
    AttachStdout: false,
    AttachStderr: false,
    Tty: false,
    OpenStdin: false,
    StdinOnce: false,
    Env: null,
    Cmd: null,
    Image: '',
    Volumes: null,
    WorkingDir: '',
    Entrypoint: null,
    OnBuild: null,
    Labels: null,
  };
}

/** Total size of all layers in bytes. */
export function imageSize(image: Image): number {
  return image.layers.reduce((sum, layer) => sum + layer.size, 0);
}
