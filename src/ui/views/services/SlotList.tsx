/** A service's tasks by slot, or by node for a global service, each with its history. */
import { rich } from '../../kit/language.ts';
import { t } from '../../../i18n/index.ts';
import { groupBy, type ServiceFacts, type TaskFacts } from '../../../model/index.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { select } from '../../state/page-store.ts';
import { lookOf } from '../swarm/tiles.ts';
import './services.css';
import { Track } from './Track.tsx';

const MAX_SLOTS = 100;

const isPresent = ({ isWanted, phase }: TaskFacts) => isWanted || phase === 'stale';
const open = (task: TaskFacts) => () => select({ kind: 'task', task: task.id });

export function SlotList({ service }: { readonly service: ServiceFacts }) {
  const hasReasons = useHelp('reasons');
  const errorOf = ({ record }: TaskFacts) => hasReasons && record.Status.Err;
  const place = (task: TaskFacts) => {
    const { state } = lookOf(task, service);
    if (!task.record.NodeID) return state;
    return task.node ? t`${state} on ${task.node}` : t`${state} on a removed node`;
  };
  const describe = (task: TaskFacts) =>
    [place(task), task.image, errorOf(task)].filter(Boolean).join(', ');
  const slots = [
    ...groupBy(service.history, ({ record }) => record.Slot || record.NodeID?.slice(0, 5)),
  ].sort(([a], [b]) => Number(a) - Number(b) || 0);
  return (
    <ol className="slots">
      {slots.slice(0, MAX_SLOTS).map(([slot = '', tasks]) => (
        <li key={slot}>
          <b translate="no">{slot}</b>
          {tasks.filter(isPresent).map((task) => (
            <button
              key={task.id}
              type="button"
              className="slot-task"
              data-disc={lookOf(task, service).disc}
              onClick={open(task)}
            >
              <Track state={task.believed} /> {place(task)}{' '}
              <small translate="no">{task.image}</small>
              {errorOf(task) && task.record.NodeID && (
                <span className="slot-why" translate="no">
                  {errorOf(task)}
                </span>
              )}
            </button>
          ))}
          <span className="slot-past">
            {tasks
              .filter((task) => !isPresent(task))
              .toReversed()
              .map((task) => (
                <button
                  key={task.id}
                  type="button"
                  data-disc={lookOf(task, service).disc}
                  aria-label={t`Earlier task: ${describe(task)}`}
                  title={t`Earlier task: ${describe(task)}`}
                  onClick={open(task)}
                />
              ))}
          </span>
        </li>
      ))}
      {slots.length > MAX_SLOTS && (
        <li className="slots-more">{rich`To see all ${slots.length}, run ${<code>docker service ps</code>}.`}</li>
      )}
    </ol>
  );
}
