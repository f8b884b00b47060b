/** Why a task waits: every node against the scheduler's filters, and one thing that would help. */
import { useEffect, useState } from 'react';
import { jsonRequest, type FilterName, type PlacementXray, type Task } from '../../../api';
import { decodeUtf8 } from '../../../lib/base';
import { runCommand } from '../../guide/run-command';
import { host } from '../../state/cluster';
import { leaderName } from '../../state/session';
import { pendingBecause } from './pending-words';
import { remedyOf } from './remedy';

/** Wall time between two questions; who looks here waits for a change. */
const ASK_MS = 700;

const MEANINGS: Readonly<Record<FilterName, string>> = {
  ready: 'Ready and active: not down, drained or paused.',
  resources: 'Has left what the task reserves of processors and memory.',
  plugins: 'Has the volume, network and log plugins.',
  constraints: 'Fulfils each --constraint.',
  platform: 'Of an architecture that the image exists for.',
  'host ports': 'Its host ports are free there.',
  'max replicas': 'Runs fewer of its tasks than --replicas-max-per-node.',
};

interface Props {
  readonly task: Task;
  readonly service: string;
}

export function WhyPending({ task, service }: Props) {
  const placement = usePlacement(task.ID);
  if (!placement) return null;
  const remedy = remedyOf(placement, service);
  const node = leaderName();
  return (
    <div className="why">
      <table>
        <caption>Why pending? {sentence(pendingBecause(task.Status.Err ?? ''))}</caption>
        <thead>
          <tr>
            <td />
            {placement.filters.map((name) => (
              <th key={name} scope="col" title={MEANINGS[name]}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {placement.nodes.map(({ name, objections }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {objections.map((objection, i) => (
                <td key={placement.filters[i]} data-fails={objection !== null}>
                  {objection?.text ?? 'yes'}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {remedy && (
        <p>
          {remedy.why} <code>{remedy.command}</code>{' '}
          {node !== undefined && (
            <button type="button" onClick={() => void runCommand({ node, text: remedy.command })}>
              Run on {node}
            </button>
          )}
        </p>
      )}
    </div>
  );
}

function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

function usePlacement(task: string): PlacementXray | undefined {
  const [placement, setPlacement] = useState<PlacementXray>();
  useEffect(() => {
    let wanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ask = async () => {
      const leader = leaderName();
      const path = `/xray/tasks/${task}`;
      const answer = leader && (await host().look(leader, jsonRequest('GET', path)));
      if (!wanted) return;
      const found = answer && answer.status === 200 ? decodeUtf8(answer.body) : undefined;
      setPlacement(found === undefined ? undefined : (JSON.parse(found) as PlacementXray));
      timer = setTimeout(() => void ask(), ASK_MS);
    };
    void ask();
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [task]);
  return placement;
}
