/** Details of one task: its state, node, container and history. */
import { localized, t } from '../../../i18n/index.ts';
import {
  taskWithId,
  serviceWithId,
  type TaskFacts as Task,
  type TaskPhase,
} from '../../../model/index.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { useModel, useCluster } from '../../state/cluster-store.ts';
import { select } from '../../state/page-store.ts';
import { formatClock } from '../../state/virtual-time.ts';
import { otherActionsOn } from '../menu/object-actions.ts';
import { ContainerLinks } from './ContainerLinks.tsx';
import { Faults, useFaultsOn } from './Faults.tsx';
import { useContainerState } from './use-container-state.ts';
import { SelectionWhy } from './SelectionWhy.tsx';
import { WhyPending } from '../services/WhyPending.tsx';
import { Actions, Cause, Facts, type Fact } from '../parts/Facts.tsx';

/** What each state means, in one sentence. */
const MEANINGS: Readonly<Record<string, string>> = localized(() => ({
  new: t`The task was just created.`,
  pending: t`The task is waiting for the scheduler to choose a node.`,
  assigned: t`The scheduler assigned the task to a node, which hasn't received it yet.`,
  accepted: t`The node accepted the task.`,
  preparing: t`The node is pulling the image and creating the container.`,
  ready: t`The container is created and waiting to start.`,
  starting: t`The container is starting, or waiting for its first health check to pass.`,
  running: t`The container is running.`,
  complete: t`The container exited without an error.`,
  shutdown: t`Swarm stopped the task because it is no longer part of the desired state.`,
  failed: t`The container exited with an error.`,
  rejected: t`The node couldn't prepare the task.`,
  orphaned: t`The node has been down for so long that Swarm gave up on the task.`,
}));

/** The phases in which the managers' record of the task is misleading. */
const DISAGREEMENTS: Partial<Record<TaskPhase, string>> = localized(() => ({
  stale: t`The container is still running, because its node hasn't received the order to stop it.`,
  lost: t`The container isn't running. The managers still list the last state that its node reported.`,
  unknown: t`The container's state is unknown. The managers list the last state that its node reported.`,
}));

function meaningOf(
  { phase, record, isFrozen }: Task,
  isHung: boolean,
  ending: 'oom' | 'unhealthy' | undefined,
): string {
  if (isHung) return t`The container hangs and answers nothing. Docker still lists it as running.`;
  if (isFrozen)
    return t`The container is frozen with its node. The managers list the last state that its node reported.`;
  if (ending === 'unhealthy' && (phase === 'failed' || phase === 'complete'))
    return t`The container failed its health check, so Swarm stopped it.`;
  if (ending === 'oom') return t`The container ran out of memory, so the kernel killed it.`;
  return DISAGREEMENTS[phase] ?? MEANINGS[record.Status.State] ?? '';
}

export function TaskFacts({ id }: { readonly id: string }) {
  const found = useModel((model) => taskWithId(model, id));
  const service = useModel((model) => found && serviceWithId(model, found.serviceId));
  const xray = useCluster((s) => s.xray);
  const hasReasons = useHelp('reasons');
  const target = { kind: 'task', task: id } as const;
  const isHung = useFaultsOn(target).some(({ detail }) => detail.kind === 'hang');
  const state = useContainerState(found?.node, found?.container);
  if (!found || !service)
    return (
      <p>{t`No running manager lists this task. Swarm keeps only the last few tasks of each slot.`}</p>
    );
  const { record: task, node } = found;
  const events = xray.filter((e) => e.record.kind === 'task' && e.record.task === id);
  const { Status } = task;
  const ending = state?.kind === 'oom' ? 'oom' : hasReasons ? found.container?.endedAs : undefined;
  const { name } = service;
  const facts: Fact[] = [
    [t`State`, Status.State, 'verbatim'],
    [t`Desired state`, task.DesiredState, 'verbatim'],
    [t`Node`, node ?? task.NodeID ?? t`none yet`],
    [t`Image`, found.image, 'verbatim'],
  ];
  if (hasReasons) facts.push([t`Message`, Status.Err || Status.Message, 'verbatim']);
  const container = Status.ContainerStatus?.ContainerID;
  if (container) facts.push([t`Container`, container.slice(0, 12), 'id']);
  const addresses = (task.NetworksAttachments ?? []).flatMap((a) => a.Addresses ?? []);
  if (addresses.length > 0) facts.push([t`Addresses`, addresses.join(', ')]);
  facts.push([t`Task ID`, task.ID, 'id']);
  return (
    <>
      <h2 translate="no">
        {name}.{task.Slot ?? node ?? ''}
      </h2>
      <Faults target={target} />
      <p>
        {meaningOf(found, isHung, ending)} <SelectionWhy selection={target} />
      </p>
      {node && found.container && <ContainerLinks node={node} id={found.container.id} />}
      <Facts facts={facts} />
      {!task.NodeID && Status.Err && <WhyPending task={id} />}
      <Cause id={events[0]?.cause} />
      {events.length > 0 && (
        <>
          <h3>{t`History`}</h3>
          <ol className="inspector-list" translate="no">
            {events.map((event, i) => (
              <li key={`${event.at}-${i}`}>
                <time>{formatClock(event.at).slice(3)}</time>{' '}
                {event.record.kind === 'task' &&
                  event.record.state + (hasReasons ? `: ${event.record.text}` : '')}
              </li>
            ))}
          </ol>
        </>
      )}
      <Actions actions={otherActionsOn(target)} />
      <div className="inspector-actions">
        <button type="button" onClick={() => select({ kind: 'service', service: service.id })}>
          {t`Service ${name}`}
        </button>
      </div>
    </>
  );
}
