/** The public exports for image content: layers, blobs, digests and archives. */
export { blobOf, layerFromBlob, statementOf, withStatement } from './blob.ts';
export { chainIdOf, digestOf, sha256Hex } from './digest.ts';
export { plainArchive } from './gunzip.ts';
export { namer, withNames } from './host-names.ts';
export { type ReadConfig, configInOrder, configTextOf, readConfig } from './image-config.ts';
export {
  type ContainerConfig,
  type HistoryEntry,
  type Image,
  type ImageIndex,
  LIST_TYPE,
  type Layer,
  MANIFEST_TYPE,
  type Manifest,
  emptyConfig,
  configIdOf,
  imageSize,
  layerCountError,
} from './image.ts';
export { type HashesTaker, type LayersTaker, hashSoon, sealSoon } from './large-hashes.ts';
export { entryOf, layerEntries } from './layer-tar.ts';
export { LayerBuilder, type LayerNode } from './layer.ts';
export {
  STAND_IN_GROUP,
  STAND_IN_PASSWD,
  alpineRoot,
  busyboxRoot,
  standInTree,
} from './rootfs/busybox.ts';
export { addUbuntuUser, debianRoot, redhatRoot } from './rootfs/gnu.ts';
export { initScript } from './rootfs/debian-scripts.ts';
export { rulesIn, zoneFiles, ZONES } from './rootfs/zones.ts';
export { type Distribution, groupOf, passwdOf } from './rootfs/users.ts';
export {
  layerFromTar,
  layerTar,
  sealImage,
  sealLayer,
  treeBytes,
  treeParts,
  treeTar,
} from './seal.ts';
export {
  ArchiveError,
  type ReadEntry,
  type TarEntry,
  writeTar,
} from '../../lib/go-compat/index.ts';
export { readTar } from './archive.ts';
export { refuseLongName, safePath, unpackLayer } from './unpack.ts';
export { hashHere, hashLargeWith } from './digest.ts';
