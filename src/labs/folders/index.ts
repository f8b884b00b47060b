/**
 * The one rule for what Drydock takes from a user's folder, for a drop, `--image`, `--repo` and `drydock break`:
 * only what is plainly public, until the user adds more. It has two steps.
 *
 *     const choice = readSync(chooseFiles({ filesMax, include }), folder);
 *     const safe = withoutSecrets(read(choice.files), { ...choice, standIns, restore });
 *
 * `chooseFiles` decides which files to read. Ignored files stay out, except the env files and secret files that
 * Docker's files name, and `needed` lists those that the project would use. `withoutSecrets` then leaves out
 * private keys, replaces every value that isn't plainly harmless, and names the variables in `replaced`. It
 * needs the choice's `added` and `beside`, with paths in the same form as the files' paths.
 */
export {
  bulkiestFolder,
  chooseFiles,
  TooManyFiles,
  type Choice,
  type ChoiceOptions,
} from './choose.ts';
export { isClassFolder, isTeacherCopy } from './class-files.ts';
export { folderOfFiles, readAsync, readSync, type Folder, type FolderFile } from './folder.ts';
export { IgnoreRules } from './ignored.ts';
export { removeSecrets, withoutSecrets } from './secrets.ts';
export { containsStandIn, StandIns } from './stand-ins.ts';
