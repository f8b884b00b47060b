/**
 * `docker import` of an archive in the request body (moby daemon/images/image_import.go). The result has a
 * single layer.
 */
import {
  plainArchive,
  emptyConfig,
  type ContainerConfig,
  type Image,
  type Layer,
  layerFromTar,
  sealImage,
  ArchiveError,
  readTar,
  unpackLayer,
} from '../../content/index.ts';

export interface ImportOptions {
  /** Source of the archive; '-' for the request body. */
  readonly source: string;
  readonly message: string;
  readonly created: string;
  readonly engineVersion: string;
  readonly config: ContainerConfig;
}

/** Creates a single-layer image from an archive. Throws ArchiveError if the archive is invalid. */
export function importImage(archive: Uint8Array, options: ImportOptions): Image {
  const layer = untar(plainArchive(archive));
  const comment = options.message === '' ? `Imported from ${options.source}` : options.message;
  const { created, config, engineVersion } = options;
  return sealImage({
    created,
    author: '',
    architecture: 'amd64',
    os: 'linux',
    dockerVersion: engineVersion,
    comment,
    container: '',
    config,
    containerConfig: emptyConfig(),
    history: [{ created, createdBy: '', comment, emptyLayer: false }],
    layers: [layer],
    parent: '',
  });
}

/** Real Docker unpacks in a separate process, and the daemon quotes that process's error. */
function untar(tar: Uint8Array): Layer {
  try {
    return layerFromTar(tar, unpackLayer(readTar(tar)));
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    throw new ArchiveError(`Error processing tar file(exit status 1): ${error.message}`);
  }
}
