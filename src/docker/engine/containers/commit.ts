/**
 * `POST /commit` (moby daemon/commit.go): creates an image whose top layer is a container's writable layer.
 */
import {
  familiarString,
  isApiError,
  isReferenceError,
  isTag,
  parseReference,
  withDefaultTag,
  type ApiCall,
  type ApiError,
  type ImageReference,
  type ReferenceReader,
} from '../../../api/index.ts';
import {
  layerCountError,
  type Image,
  type Layer,
  sealSoon,
  type LayersTaker,
  sealImage,
} from '../../content/index.ts';
import { formatTime } from '../../../lib/go-compat/index.ts';
import { TAGS_STRICTLY, REPORTS_IMAGE_CREATION } from '../../../api/versions/index.ts';
import type { EngineCore } from '../core.ts';
import { noSpaceError } from '../images/disk-space.ts';
import { writtenIn } from '../files/upper-tree.ts';
import type { Container } from './container.ts';
import { withOciManifest } from '../containerd/content.ts'; // deferred
import { recordCopy } from './evidence.ts';

interface CommitOptions {
  /**
   * The new image's name, or the error from parsing it. Most names are validated up front, but some Docker
   * releases report the error only after creating the image.
   */
  readonly reference: ImageReference | ApiError | undefined;
  readonly author: string;
  readonly comment: string;
  /** The image's config: the container's, with the requested changes. */
  readonly config: Image['config'];
}

/** A `docker commit` in progress. The response is sent once the new layer's digest is ready. */
export class Commit implements LayersTaker {
  private readonly core: EngineCore;
  private readonly call: ApiCall;
  private readonly container: Container;
  private readonly options: CommitOptions;
  private readonly pauses: boolean;

  constructor(
    core: EngineCore,
    call: ApiCall,
    container: Container,
    options: CommitOptions,
    pauses: boolean,
  ) {
    this.core = core;
    this.call = call;
    this.container = container;
    this.options = options;
    this.pauses = pauses;
  }

  begin(): void {
    const tree = writtenIn(this.container.fs.root.upper);
    sealSoon(this.core.kernel, tree ? [tree] : [], this);
  }

  layersSealed([layer]: readonly Layer[]): void {
    const { core, call, container } = this;
    const image = commitContainer(core, container, this.options, layer);
    if (this.pauses) core.containerEvent(container, 'unpause');
    if (isApiError(image)) return call.fail(image);
    recordCopy(core, container, image.id);
    call.json(201, { Id: image.id });
  }
}

function commitContainer(
  core: EngineCore,
  container: Container,
  options: CommitOptions,
  layer: Layer | undefined,
): Image | ApiError {
  const { reference } = options;
  const parent = core.disk.imageOf(container);
  const created = formatTime(core.unixUs);
  const { author, comment } = options;
  const { config } = container;
  const entry = {
    created,
    createdBy: (config.Cmd ?? []).join(' '),
    comment,
    emptyLayer: layer === undefined,
    ...(author === '' ? {} : { author }),
  };
  const sealed = sealImage({
    created,
    author,
    architecture: parent?.architecture ?? 'amd64',
    os: parent?.os ?? 'linux',
    dockerVersion: core.engineVersion,
    comment,
    container: container.id,
    config: structuredConfig(options.config),
    containerConfig: structuredConfig(config),
    history: [...(parent?.history ?? []), entry],
    layers: [...(parent?.layers ?? []), ...(layer ? [layer] : [])],
    parent: parent?.id ?? '',
  });
  const message =
    layerCountError(sealed.layers, core.disk.usesSnapshots) ?? noSpaceError(core, [sealed]);
  if (message) return { status: 500, message };
  const image = addCommitted(core, sealed);
  // An invalid name is rejected only after the image has been created. The error is a plain Go error with no
  // HTTP status, hence 500.
  if (reference && 'message' in reference) return { ...reference, status: 500 };
  if (reference) giveName(core, image, reference);
  core.containerEvent(container, 'commit', {
    comment,
    imageID: image.id,
    ...(reference ? { imageRef: familiarString(reference) } : {}),
  });
  return image;
}

/** Stores the image of a `docker commit` or of a step of the legacy builder. */
export function addCommitted(core: EngineCore, sealed: Image): Image {
  const { images } = core.disk;
  const image = images.add(images.keepsContent ? withOciManifest(sealed, 4) : sealed);
  if (images.keepsContent) images.noteTagged(image.id, core.unixUs);
  if (core.inRelease(REPORTS_IMAGE_CREATION))
    core.events.publish('image', 'create', image.id, { ...image.config.Labels, name: image.id });
  return image;
}

/** Copies the config, because an image is frozen and a container's config is not. */
function structuredConfig(config: Container['config']): Image['config'] {
  return JSON.parse(JSON.stringify(config)) as Image['config'];
}

/** The name for the new image; undefined for none. */
export function nameOf(
  repository: string,
  tag: string,
  reader: ReferenceReader,
): ImageReference | ApiError | undefined {
  if (repository === '') return undefined;
  const refuse = (message: string) => ({ status: 400, message });
  const reference = parseReference(repository, reader);
  if (isReferenceError(reference)) return refuse(reference.referenceError);
  if (!reader.inRelease(TAGS_STRICTLY)) return tag === '' ? reference : { ...reference, tag };
  if (reference.digest !== undefined) return refuse('cannot import digest reference');
  if (tag !== '' && !isTag(tag)) return refuse('invalid tag format');
  return withDefaultTag(tag === '' ? reference : { ...reference, tag });
}

export function giveName(core: EngineCore, image: Image, reference: ImageReference): void {
  const { images } = core.disk;
  images.setName(withDefaultTag(reference), image.id);
  images.noteTagged(image.id, core.unixUs);
  const attributes = { ...image.config.Labels, name: familiarString(reference) };
  core.events.publish('image', 'tag', image.id, attributes);
}
