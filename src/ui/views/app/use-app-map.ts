/** The map of the page's cluster. */
import { useMemo, useState } from 'react';
import { appMapOf, type AppMap } from '../../../model/app-map/index.ts';
import type { CallRecords } from '../../../model/waterfall/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import { useCallRecords } from '../../state/use-call-records.ts';
import { useTopic } from '../../state/use-topic.ts';
import { useFaults } from '../faults/use-faults.ts';

/** Each map remembers what the earlier ones knew. */
class Maps {
  private last: AppMap | undefined;

  next(cluster: Parameters<typeof appMapOf>[0], records: CallRecords): AppMap {
    return (this.last = appMapOf(cluster, records, this.last));
  }
}

export function useAppMap(): AppMap {
  useTopic('calls');
  const model = useModel((all) => all);
  const records = useCallRecords();
  const faults = useFaults();
  const [maps] = useState(() => new Maps());
  return useMemo(() => maps.next({ ...model, faults }, records), [maps, model, faults, records]);
}
