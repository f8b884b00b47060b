/** The project that the Compose panel shows. */
import { create } from 'zustand';
import type { ProjectView } from '../../../model/host/index.ts';

/** Either field may be ''. */
export interface ProjectChoice {
  readonly name: string;
  readonly folder: string;
}

interface Chosen {
  /** If undefined, the panel picks a node that has a project, preferably that of the active terminal. */
  readonly node: string | undefined;
  readonly project: ProjectChoice | undefined;
}

export const useChosen = create<Chosen>(() => ({ node: undefined, project: undefined }));

/** Selects the project in a folder. */
export function showProject(node: string, folder: string): void {
  useChosen.setState({ node, project: { name: '', folder } });
}

/** Set while the panel is open, so that the scene can draw the services that have no container yet. */
export const useShownProject = create<{
  readonly node: string | undefined;
  readonly project: ProjectView | undefined;
}>(() => ({ node: undefined, project: undefined }));

/** Without a project, the panel picks one of the node's. */
export const chooseProject = (node: string, project?: ProjectChoice): void =>
  useChosen.setState({ node, project });

/** Has the scene draw a project, until the returned function is called. */
export function drawProject(node: string, project: ProjectView | undefined): () => void {
  useShownProject.setState({ node, project });
  return () => useShownProject.setState({ node: undefined, project: undefined });
}
