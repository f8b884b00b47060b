/** Links to practice tasks, and the tasks of the placement round. */
import { LAB_CATALOG } from '../../../labs/index.ts';
import type { LabRecords } from '../../lab-state/lab-records.ts';
import { hasBackend } from '../../state/mode.ts';
import { practiceIn } from './schedule.ts';

/** From easy to hard. The round ends at the first task that needs help. */
export const PLACEMENT = [
  'publish-a-port',
  'keep-data-in-a-volume',
  'write-a-dockerfile',
  'create-a-service',
  'tolerate-a-manager-failure',
];

/** The task in the variation after the learner's last one. It needs new nodes, so it always uses the simulator. */
export function taskUrl(id: string, records: LabRecords): string {
  const { variations = 1 } = LAB_CATALOG.find((lab) => lab.id === id) ?? {};
  const last = practiceIn(records[id])?.variation ?? 0;
  const query = new URLSearchParams({ lab: id, variation: String((last % variations) + 1) });
  const current = new URLSearchParams(location.search);
  for (const name of ['host', 'lang']) if (current.has(name)) query.set(name, current.get(name)!);
  if (hasBackend()) query.set('host', 'simulated');
  return `?${query}`;
}

export const placementUrl = (records: LabRecords, id = PLACEMENT[0]!): string =>
  `${taskUrl(id, records)}&placement`;
