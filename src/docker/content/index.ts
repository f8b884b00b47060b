/** The public exports for image content: layers, blobs, digests and archives. */
export { blobOf, layerFromBlob, statementOf, withStatement } from './blob';
export { chainIdOf, digestOf, sha256Hex } from './digest';
export { plainArchive } from './gunzip';
export { namer, withNames } from './host-names';
export { type ReadConfig, configInOrder, configTextOf, readConfig } from './image-config';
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
} from './image';
export { type HashesTaker, type LayersTaker, hashSoon, sealSoon } from './large-hashes';
export { entryOf, layerEntries } from './layer-tar';
export { LayerBuilder, type LayerNode } from './layer';
export {
  STAND_IN_GROUP,
  STAND_IN_PASSWD,
  alpineRoot,
  busyboxRoot,
  standInTree,
} from './rootfs/busybox';
export { addUbuntuUser, debianRoot, redhatRoot } from './rootfs/gnu';
export { initScript } from './rootfs/debian-scripts';
export { rulesIn, zoneFiles, ZONES } from './rootfs/zones';
export { type Distribution, groupOf, passwdOf } from './rootfs/users';
export {
  layerFromTar,
  layerTar,
  sealImage,
  sealLayer,
  treeBytes,
  treeParts,
  treeTar,
} from './seal';
export { ArchiveError, type ReadEntry, type TarEntry, writeTar } from '../../lib/go-compat';
export { readTar } from './archive';
export { refuseLongName, safePath, unpackLayer } from './unpack';
export { hashHere, hashLargeWith } from './digest';
