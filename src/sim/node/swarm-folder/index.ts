export { loadSwarmFolder, noteSwarmFault, swarmFolderOf } from './load.ts';
