/**
 * The one rule for what Drydock takes from a user's folder, for a drop, `--image` and `--repo`. `chooseFiles`
 * decides which files to read, and `withoutSecrets` then removes private keys and replaces secrets.
 */
export {
  bulkiestFolder,
  chooseFiles,
  TooManyFiles,
  type Choice,
  type ChoiceOptions,
} from './choose';
export { folderOfFiles, readAsync, readSync, type Folder } from './folder';
export { removeSecrets, withoutSecrets, type FolderFile } from './secrets';
export { containsStandIn, StandIns } from './stand-ins';
