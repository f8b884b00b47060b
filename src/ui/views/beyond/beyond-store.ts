/** Which of the three parts of the Beyond view is in front. */
import { create } from 'zustand';

export type BeyondPart = 'runtimes' | 'loops' | 'linuxkit';

export const useBeyond = create<{ readonly part: BeyondPart }>(() => ({ part: 'runtimes' }));

export const setPart = (part: BeyondPart): void => useBeyond.setState({ part });
