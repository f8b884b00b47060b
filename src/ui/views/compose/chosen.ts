/** Which project the Compose lens shows. */
import { create } from 'zustand';

export interface Wanted {
  readonly name: string;
  readonly folder: string;
}

interface Chosen {
  /** Machine; undefined: the one whose terminal is in front. */
  readonly node: string | undefined;
  readonly project: Wanted | undefined;
}

export const useChosen = create<Chosen>(() => ({ node: undefined, project: undefined }));

/** Brings a project to the front that has just come. */
export function showProject(node: string, folder: string): void {
  useChosen.setState({ node, project: { name: '', folder } });
}
