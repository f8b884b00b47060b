/** The reason that a task is pending: the scheduler's filters that reject each node. */
import { useCallback } from 'react';
import { formatList, inContext, localized, t, translated } from '../../../i18n/index.ts';
import type { Objection, FilterName, PlacementXray } from '../../../api/index.ts';
import { groupBy } from '../../../model/index.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { useModel } from '../../state/cluster-store.ts';
import { readJson } from '../../state/look.ts';
import { useReading } from '../../state/use-reading.ts';
import './services.css';

const MEANINGS: Readonly<Record<FilterName, string>> = localized(() => ({
  ready: t`The node must be ready and active: not down, drained or paused.`,
  resources: t`The node must have the CPU and memory that the task reserves.`,
  plugins: t`The node must have the volume, network and log plugins.`,
  constraints: t`The node must match every --constraint.`,
  platform: t`The image must exist for the node's platform.`,
  'host ports': t`The task's host ports must be free on the node.`,
  'max replicas': t`The node must run fewer replicas than --replicas-max-per-node.`,
}));

const FILTERS: Readonly<Record<FilterName, string>> = localized(() => ({
  ready: inContext('a node')`ready`,
  resources: t`resources`,
  plugins: t`plugins`,
  constraints: t`constraints`,
  platform: t`platform`,
  'host ports': t`host ports`,
  'max replicas': t`max replicas`,
}));
const MAX_NAMES = 3;

function objectionText({ text, constraint: unmet }: Objection): string {
  if (!unmet) return translated(text);
  const constraint = unmet.key + unmet.operator + unmet.value;
  return t`not ${constraint}`;
}

interface Props {
  /** The task's ID. */
  readonly task: string;
}

export function WhyPending({ task }: Props) {
  const placement = usePlacement(task);
  const hasReasons = useHelp('reasons');
  if (!placement || !hasReasons) return null;
  const groups = groupBy(placement.nodes, ({ objections }) => JSON.stringify(objections));
  return (
    <div className="why">
      <table>
        <caption>{t`Why pending?`}</caption>
        <tbody>
          {[...groups.values()].map((nodes) => (
            <Rejections key={nodes[0]!.name} filters={placement.filters} nodes={nodes} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** One row for each filter that rejects these nodes. */
function Rejections({ filters, nodes }: Pick<PlacementXray, 'filters' | 'nodes'>) {
  const names = nodes.map(({ name }) => name);
  const failed = filters.flatMap((filter, i) => {
    const objection = nodes[0]!.objections[i];
    return objection ? [{ filter, text: objectionText(objection) }] : [];
  });
  const rows = failed.length > 0 ? failed : [undefined];
  return rows.map((row, i) => (
    <tr key={row?.filter ?? ''}>
      {i === 0 && (
        <th scope="row" rowSpan={rows.length} title={names.join(', ')}>
          {names.length > MAX_NAMES ? t`${names.length} nodes` : formatList(names)}
        </th>
      )}
      <td title={row && MEANINGS[row.filter]}>{row && FILTERS[row.filter]}</td>
      <td data-fails={row !== undefined}>{row?.text ?? t`passes all filters`}</td>
    </tr>
  ));
}

/** Asks the leader again whenever a node or a task changes. */
function usePlacement(task: string): PlacementXray | undefined {
  const version = useModel(({ records }) => {
    const { nodes = [], tasks = [] } = records ?? {};
    return [...nodes, ...tasks].reduce((sum, { Version }) => sum + Version.Index, 0);
  });
  const leader = useModel((model) => model.leader);
  const read = useCallback(
    async (last?: PlacementXray & { version: number }) => {
      if (!leader) return undefined;
      if (last?.version === version) return last;
      const placement = await readJson<PlacementXray>(leader, `/xray/tasks/${task}`);
      return placement && { ...placement, version };
    },
    [task, version, leader],
  );
  return useReading(`${leader} ${task}`, read);
}
