export { bunzip2, isBzip2 } from './bunzip2';
export { bzip2 } from './bzip2';
export { readGitBundle, type GitBundle, type GitObject } from './git-bundle';
export { crc32 } from './checks';
export { TooLarge } from './growing';
export { PackingError } from './packing-error';
export { unxz } from './unxz';
export { xz } from './xz';
export { isXz } from './xz-format';
