/** Tasks that were rejected, or ended from outside. Real nodes report only an error's text. */
import type { Mount } from '../../../api/index.ts';
import type { ServiceFacts, TaskFacts } from '../../cluster/facts.ts';
import { because, cause, disruptive, fixBy, link, type Finding } from '../finding.ts';
import { callText, messageOf } from '../host/site.ts';
import type { Inquiry } from '../inquiry.ts';
import { commandLine } from '../recreate.ts';
import { showEvents } from '../removed.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import type { Fact } from '../words.ts';
import { containerIdOf, type Examined } from './examined.ts';
import { updateFix } from './fixes.ts';
import { managerOf } from './nodes.ts';

/** An error of Swarm's own checks, which says more than the task's container does. */
export const statedError = (examined: Examined): Answer =>
  firstOf([deletedContainer, failedCheck, invalidMount], examined);

/** The task's error says that its container no longer exists. */
const deletedContainer = rule(
  'container of a task deleted',
  ({ task: { name, node = '', record } }: Examined) =>
    record.Status.Err?.startsWith('No such container')
      ? cause(link({ kind: 'container-deleted', name }, node, 'docker ps -a'))
      : undefined,
);

const STATED = [
  [/^assigned node no longer meets constraints/, 'node-no-longer-fits'],
  [/^node is missing network attachments/, 'node-lacks-address'],
  [/connected to host network|sharing network namespace/, 'host-network-mixed'],
] as const;

/** The task's error is that of a check of its constraints or networks. */
const failedCheck = rule(
  'task fails a node check',
  ({ q, service, task: { node = '', record } }: Examined) => {
    const kind = STATED.find(([pattern]) => pattern.test(record.Status.Err ?? ''))?.[1];
    return kind && cause(inSpec(q, service, { kind, node }));
  },
);

const inSpec = (q: Inquiry, { name }: ServiceFacts, fact: Fact) =>
  link(fact, managerOf(q), `docker service inspect --pretty ${name}`, { type: 'service', name });

/** The task's error quotes the source or target of one of its mounts. */
const invalidMount = rule(
  'invalid mount in a spec',
  ({ q, service, task }: Examined): Finding | undefined => {
    const { node = '', record } = task;
    const error = record.Status.Err ?? '';
    const remount = ({ Type, Source, Target, ReadOnly }: Mount, ...flags: string[]) => {
      const parts = [`type=${Type}`, Source && `src=${Source}`, `dst=${Target}`, ReadOnly && 'ro'];
      return updateFix(q, service, ...flags, '--mount-add', parts.filter(Boolean).join(','));
    };
    for (const mount of record.Spec.ContainerSpec?.Mounts ?? []) {
      const { Type, Source: path = '', Target: target = '' } = mount;
      if (error === `invalid mount target, must be an absolute path: ${target}`)
        return cause(
          inSpec(q, service, { kind: 'mount-path-relative', path: target }),
          remount({ ...mount, Target: `/${target}` }, '--mount-rm', target),
        );
      if (error === `invalid bind mount source, must be an absolute path: ${path}`)
        return cause(inSpec(q, service, { kind: 'mount-path-relative', path }));
      if (error === `invalid volume mount source, must not be an absolute path: ${path}`) {
        const fixes = remount({ ...mount, Type: 'bind' });
        const mkdir = { node, command: commandLine(['mkdir', '-p', path]) };
        return cause(inSpec(q, service, { kind: 'mount-needs-bind', path }), [
          ...fixes,
          ...fixes.map((fix) => ({ ...fix, commands: [mkdir, ...fix.commands] })),
        ]);
      }
      if (error.startsWith('invalid tmpfs source') && Type === 'tmpfs' && path)
        return cause(
          inSpec(q, service, { kind: 'tmpfs-has-source', path }),
          remount({ ...mount, Source: '' }),
        );
    }
    return undefined;
  },
);

/** These errors follow from an earlier failure, such as that of a pull. */
const SECONDARY =
  /No such image|pull access|resolve reference|manifest|Pool overlaps|^task: non-zero/i;

/** The engine's own error kept the task's container from being created or started. */
export const refusedTask = rule(
  'engine refused a task',
  async ({ q, service, task }: Examined): Answer => {
    const { node = '', believed, record } = task;
    const error = record.Status.Err ?? '';
    const reason = error.replace(
      /^starting container failed: (.*OCI runtime create failed: )?/,
      '',
    );
    if (!error || (believed !== 'rejected' && reason === error) || SECONDARY.test(error))
      return undefined;
    const kind = /error while mounting volume|failed to mount local volume/.test(error)
      ? 'task-volume-unmountable'
      : 'task-refused';
    // A real engine also fails for reasons of its own.
    if (kind === 'task-refused' && !(await q.isRecorded(node))) return undefined;
    return cause(inSpec(q, service, { kind, node, error: messageOf(reason) }));
  },
);

/** The container's first exit came from a `docker` command that stops or removes containers. */
export const stoppedByHand = rule(
  'task container stopped by hand',
  async ({ q, task }: Examined): Answer => {
    const { name, node = '' } = task;
    const id = containerIdOf(task);
    const exit =
      id && (await q.evidenceOf(node, 'container-exited')).find((each) => each.container === id);
    if (!exit) return undefined;
    const call = q
      .commandWith(exit.cause)
      ?.docker.findLast(
        ({ at, command }) => at <= exit.at && /^container (restart|stop|kill|rm)$/.test(command),
      );
    if (!call) return undefined;
    const container = await q.container(node, id);
    const about = { type: 'container', name, node } as const;
    const shows = container ? showEvents(container) : 'docker events --since 24h --until 0s';
    return because(
      link({ kind: 'exited', name, status: exit.fact.status }, node, 'docker ps -a', about),
      cause(link({ kind: 'stopped-by-command', command: callText(call) }, node, shows, about)),
    );
  },
);

/** The swarm lists the task as ended, but its container is running. */
export const strayContainer = rule(
  'container of an ended task runs',
  ({ name, node = '', believed, actual, container }: TaskFacts) => {
    const isEnded = believed === 'complete' || believed === 'failed' || believed === 'shutdown';
    if (!container || actual !== 'running' || !isEnded) return undefined;
    const id = container.id.slice(0, 12);
    const probe = { node, command: `! docker ps -q | grep -q ${id}` };
    return cause(
      link({ kind: 'container-outside-service', task: name, id }, node, 'docker ps'),
      disruptive(fixBy(probe, node, `docker stop ${id}`)),
    );
  },
);
