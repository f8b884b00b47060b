/**
 * Check sentences about a service's settings and tasks, and a swarm's members. Only labs of format 2 have them.
 * Untranslated: check sentences are lab syntax, which `goalOf` words.
 */
import { familiarImage, withoutDigest, type Service, type Task } from '../../api/index.ts';
import {
  aboutService,
  count,
  leaderOf,
  NOT_YET,
  serviceNamed,
  tasksOf,
  unless,
  yes,
  type CheckResult,
  type LabView,
  type SENTENCES,
} from '../../sim/conditions/index.ts';

function forwards({ Endpoint: { Ports = [] } }: Service, [, port, target]: readonly string[]) {
  const own = Ports.filter(({ PublishedPort }) => PublishedPort === Number(port));
  if (own.length === 0) {
    const ports = Ports.flatMap(({ PublishedPort }) => PublishedPort ?? []);
    return unless(false, { kind: 'ports', ports });
  }
  return unless(
    own.some(({ TargetPort }) => TargetPort === Number(target)),
    { kind: 'other-port', port: own[0]!.TargetPort! },
  );
}

function usesImage({ Spec }: Service, [, wanted = '']: readonly string[]) {
  const value = withoutDigest(Spec.TaskTemplate.ContainerSpec?.Image);
  const image = familiarImage(value);
  const isIt = image === wanted || image.replace(/:[^/]*$/, '') === wanted;
  return unless(isIt, { kind: 'service-image', value });
}

function mounts({ Spec }: Service, [, source = '', target]: readonly string[]) {
  const all = Spec.TaskTemplate.ContainerSpec?.Mounts ?? [];
  const targets = all.flatMap(({ Source, Target }) => (Source === source ? (Target ?? '') : []));
  if (targets.length === 0) return unless(false, { kind: 'not-mounted', name: source });
  return unless(targets.includes(target!), { kind: 'mounted-at', value: targets[0]! });
}

function updates({ Spec }: Service, [, n, wanted]: readonly string[]) {
  const { Parallelism = 1, Order: order = 'stop-first' } = Spec.UpdateConfig ?? {};
  const isSo = Parallelism === Number(n) && order === wanted;
  return unless(isSo, { kind: 'update-settings', count: Parallelism, order });
}

/** A rollback restores the earlier settings, so only the tasks show what the update did. */
function stoppedByUpdate({ UpdateStatus }: Service, [name, n]: readonly string[], view: LabView) {
  if (!UpdateStatus?.StartedAt) return unless(false, { kind: 'no-update' });
  const start = Date.parse(UpdateStatus.StartedAt);
  const stopped = tasksOf(view, name!).filter(
    ({ CreatedAt, Status: { State, Timestamp } }) =>
      State === 'shutdown' && Date.parse(CreatedAt) < start && Date.parse(Timestamp) >= start,
  );
  return count(stopped.length, Number(n));
}

const slotOf = ({ Slot, NodeID }: Task) => Slot ?? NodeID;

function replacedTask(_: Service, [name]: readonly string[], view: LabView) {
  const tasks = tasksOf(view, name!);
  const hasFailed = ({ Status }: Task) => Status.State === 'failed';
  const slots = new Set(tasks.filter(hasFailed).map(slotOf));
  const isReplacement = (task: Task) =>
    slots.has(slotOf(task)) && !hasFailed(task) && /^(ready|running)$/.test(task.DesiredState);
  return count(Number(tasks.some(isReplacement)), 1);
}

/** Whether the running managers are a quorum, and all follow one leader in its term. */
function managersAgree({ screens }: LabView): CheckResult {
  const raft = leaderOf(screens)?.raft;
  if (!raft) return unless(false, { kind: 'no-leader' });
  const running = raft.members.flatMap(({ name }) =>
    screens[name]?.power === 'on' ? screens[name] : [],
  );
  const have = running.filter(
    (each) => each.raft?.leader === raft.leader && each.raft.term === raft.term,
  ).length;
  const want = Math.max(running.length, Math.floor(raft.members.length / 2) + 1);
  return unless(have >= want, { kind: 'too-few', have, want });
}

const containersOf = (tasks: readonly Task[]) =>
  tasks.flatMap(({ Status }) => Status.ContainerStatus?.ContainerID ?? []);

/** Real engines record no calls, so there it is enough that both services run. */
function callsService(_: Service, [name = '', other = '']: readonly string[], view: LabView) {
  if (!serviceNamed(view, other)) return unless(false, { kind: 'no-service', name: other });
  const [callers, called] = [name, other].map((each) =>
    containersOf(tasksOf(view, each).filter(({ Status }) => Status.State === 'running')),
  ) as [string[], string[]];
  const screens = Object.values(view.screens);
  const pairs = new Set(screens.flatMap((screen) => screen.callers ?? []));
  const isRecorded = screens.some(({ load }) => load);
  const hasCalled = callers.some((a) => called.some((b) => !isRecorded || pairs.has(`${a}>${b}`)));
  return hasCalled ? yes(true) : { ...NOT_YET, reason: { kind: 'no-request' } as const };
}

export const SWARM_SENTENCES: typeof SENTENCES = [
  [
    'service web calls service db',
    /^service (\S+) calls service (\S+)$/,
    aboutService(callsService),
  ],
  [
    'service web forwards port 8080 to port 80',
    /^service (\S+) forwards port (\d+) to port (\d+)$/,
    aboutService(forwards),
  ],
  ['service web uses image nginx', /^service (\S+) uses image (\S+)$/, aboutService(usesImage)],
  [
    'service web mounts /etc/hostname at /srv/name',
    /^service (\S+) mounts (\S+) at (\S+)$/,
    aboutService(mounts),
  ],
  [
    'service web updates 2 tasks at a time, stop-first',
    /^service (\S+) updates (\d+) tasks? at a time, (stop-first|start-first)$/,
    aboutService(updates),
  ],
  [
    'the last update of web stopped 2 tasks',
    /^the last update of (\S+) stopped (\d+) tasks?$/,
    aboutService(stoppedByUpdate),
  ],
  [
    'service web replaced a failed task',
    /^service (\S+) replaced a failed task$/,
    aboutService(replacedTask),
  ],
  [
    'the managers agree on a leader',
    /^the managers agree on a leader$/,
    (_, view) => managersAgree(view),
  ],
  [
    'node3 is not in a swarm',
    /^(\w+) is not in a swarm$/,
    ([name], { screens }) => {
      const { power, info } = screens[name!] ?? {};
      if (power === 'off') return unless(false, { kind: 'state', value: 'off' });
      return unless(info?.Swarm.LocalNodeState === 'inactive', { kind: 'in-swarm' });
    },
  ],
];
