/** The faults that the page may mark now. Every view gets its faults through this file. */
import { useMemo } from 'react';
import type { ActiveFault } from '../../../api/index.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { useModel } from '../../state/cluster-store.ts';

/** A fault inside containers is a reason for their errors, which a lab may withhold longer than the views. */
const isInContainers = ({ place: { kind } }: ActiveFault) =>
  kind === 'service' || kind === 'task' || kind === 'container' || kind === 'placeholders';

export const shownFaults = (
  faults: readonly ActiveFault[],
  hasViews: boolean,
  hasReasons: boolean,
) => faults.filter((fault) => hasViews && (hasReasons || !isInContainers(fault)));

export function useFaults(): readonly ActiveFault[] {
  const faults = useModel((model) => model.faults);
  const hasViews = useHelp('views');
  const hasReasons = useHelp('reasons');
  return useMemo(() => shownFaults(faults, hasViews, hasReasons), [faults, hasViews, hasReasons]);
}
