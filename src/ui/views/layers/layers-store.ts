/** Selection state of the Layers view. Whatever the user hasn't chosen follows the lab and the latest command. */
import { create } from 'zustand';

export interface Target {
  readonly kind: 'image' | 'container';
  readonly id: string;
}

export interface ChosenFile {
  readonly path: string;
  /** The image and the layer that it was clicked in. Without them, it is the file that a container sees. */
  readonly image?: string | undefined;
  readonly layer?: number | undefined;
}

/** The `other` image that stands for all images that share layers with the shown one. */
export const RELATED = 'related';

interface LayersState {
  readonly node: string | undefined;
  readonly target: Target | undefined;
  /** The latest build stays in the picture, whichever commands follow it. */
  readonly followsBuilds: boolean;
  /** The second image of a comparison. */
  readonly other: string | undefined;
  readonly file: ChosenFile | undefined;
  /** The key of the row that the caption describes. */
  readonly row: string | undefined;
  /** The open list of files. Its owner is a row, a container or the comparison. */
  readonly list: { readonly owner: string; readonly folder?: string } | undefined;
  readonly pane: 'contents' | 'edit' | undefined;
  /** Every layer has its own row, even if the picture has to scroll. */
  readonly isUnfolded: boolean;
}

const CLOSED = { file: undefined, row: undefined, list: undefined, pane: undefined };
const START = {
  ...CLOSED,
  node: undefined,
  target: undefined,
  followsBuilds: false,
  other: undefined,
  isUnfolded: false,
};

export const useLayers = create<LayersState>(() => START);

export const lookAtNode = (node: string | undefined): void =>
  useLayers.setState({ ...START, node });
export const lookAt = (target: Target | undefined): void =>
  useLayers.setState({ ...CLOSED, target, isUnfolded: false });
/** Keeps what is open if the container is shown already. */
export function lookAtContainer(node: string, id: string | undefined): void {
  const shown = useLayers.getState();
  if (id !== undefined && shown.target?.id === id) return useLayers.setState({ node });
  lookAtNode(node);
  if (id !== undefined) lookAt({ kind: 'container', id });
}
export const lookAtFile = (file: ChosenFile | undefined): void =>
  useLayers.setState({ file, row: undefined, pane: undefined });
export const lookAtRow = (row: string | undefined): void => useLayers.setState({ ...CLOSED, row });
export const openList = (list: LayersState['list']): void => useLayers.setState({ list });
export const openPane = (pane: LayersState['pane']): void => useLayers.setState({ pane });
export const unfold = (isUnfolded: boolean): void => useLayers.setState({ isUnfolded });
export const compareWith = (other: string | undefined): void =>
  useLayers.setState({ ...CLOSED, other });

/** Shows the subject of one of the names that labs have for this view. */
export const showSubject = (subject: 'layers' | 'build' | 'sharing'): void =>
  useLayers.setState({
    followsBuilds: subject === 'build',
    other: subject === 'sharing' ? RELATED : undefined,
    ...(subject === 'build' && { ...CLOSED, target: undefined }),
  });

/** Keeps the selected file. */
export const switchContainer = (id: string): void =>
  useLayers.setState({ target: { kind: 'container', id }, pane: undefined });
