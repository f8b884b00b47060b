/** Which container the Container lens shows; other lenses lead there. */
import { create } from 'zustand';
import { setView } from '../../state/page-store';

interface Chosen {
  /** Machine; undefined: the one whose terminal is in front. */
  readonly node: string | undefined;
  readonly container: string | undefined;
}

export const useChosen = create<Chosen>(() => ({ node: undefined, container: undefined }));

export function showContainer(node: string, container: string): void {
  useChosen.setState({ node, container });
  setView('containers');
}
