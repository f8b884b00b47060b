/** The nodes' records of calls. They are read only while a view uses them. */
import { useMemo } from 'react';
import { CallRecords } from '../../model/waterfall/index.ts';
import { useCluster } from './cluster-store.ts';
import { currentReport } from './host-report.ts';
import { useTopic } from './use-topic.ts';

export function useCallRecords(): CallRecords {
  useTopic('call-log');
  const model = useCluster((s) => s.model);
  // The report is new with every update.
  const report = useCluster(currentReport);
  return useMemo(() => new CallRecords(report, model), [report, model]);
}
