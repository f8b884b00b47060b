/** The timers that the page may show now. Every drawing gets its timers through this file. */
import { useShallow } from 'zustand/react/shallow';
import { NO_TIMERS, timersOn, type TimerFacts } from '../../../model/index.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { useModel } from '../../state/cluster-store.ts';

/** False while a timer would give away a prediction, or a fault that the lab hides. */
export const useShowsTimers = (): boolean => useHelp('timers');

/** All timers, or those of one node (by name), task, container or service. The next to act comes first. */
export function useTimers(id?: string): readonly TimerFacts[] {
  const isShown = useShowsTimers();
  return useModel(
    useShallow(({ timers }) => {
      if (!isShown) return NO_TIMERS;
      return id === undefined ? timers : timersOn(timers, id);
    }),
  );
}
