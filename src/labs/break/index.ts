/** The search for a store that is still a folder, for `drydock break` and for a drop on the page. */
export { breakFolder, type FolderProgress, type StoreFile } from './break-folder.ts';
export * from './settings.ts';
