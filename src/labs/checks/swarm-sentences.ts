/**
 * Check sentences about a service's settings and a swarm's members. Only labs of format 2 have them.
 * Untranslated: check sentences are lab syntax, which `goalOf` words.
 */
import { familiarImage, withoutDigest, type Service } from '../../api';
import {
  aboutService,
  leaderOf,
  unless,
  type CheckResult,
  type LabView,
  type SENTENCES,
} from '../../sim/conditions';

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

export const SWARM_SENTENCES: typeof SENTENCES = [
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
