/** The selected entry of the More menu. */
import { create } from 'zustand';

export type BeyondPart = 'runtimes' | 'loops' | 'linuxkit' | 'elections' | 'rumors';

export const useBeyond = create<{ readonly part: BeyondPart }>(() => ({ part: 'runtimes' }));

export const setPart = (part: BeyondPart): void => useBeyond.setState({ part });
