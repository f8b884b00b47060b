/**
 * Privileges of a container's processes: capabilities, supplementary groups, resource limits and seccomp
 * (moby `oci/caps/utils.go: TweakCapabilities`, `daemon/oci_linux.go`, `daemon/exec_linux.go`).
 */
import {
  CAPABILITIES,
  type Capability,
  type Confinement,
  type ResourceLimit,
  type ResourceName,
  type StartOptions,
} from '../../../linux/kernel/index.ts';
import { OPEN_FILES, PRIVATE_TIME_NAMESPACE } from '../../../api/versions/index.ts';
import type { UnionFs } from '../files/union-fs.ts';
import type { HostConfig } from './host-config.ts';
import { refusedCalls } from './seccomp.ts';
import { resolveGroup, type ContainerUser } from './users.ts';
import type { EngineCore } from '../core.ts';

/** Docker's default capabilities for root in a container (`oci/caps/defaults.go`). */
export const DEFAULT_CAPABILITIES: readonly Capability[] = Object.freeze([
  'CHOWN',
  'DAC_OVERRIDE',
  'FSETID',
  'FOWNER',
  'MKNOD',
  'NET_RAW',
  'SETGID',
  'SETUID',
  'SETFCAP',
  'SETPCAP',
  'NET_BIND_SERVICE',
  'SYS_CHROOT',
  'KILL',
  'AUDIT_WRITE',
]);

/**
 * The resource limits that containers inherit from dockerd (LimitCORE in its systemd unit).
 */
const DAEMON_LIMITS: Readonly<Partial<Record<ResourceName, ResourceLimit>>> = Object.freeze({
  core: Object.freeze([Infinity, Infinity] as const),
});

type Privileges = Required<
  Pick<StartOptions, 'uid' | 'gid' | 'groups' | 'capabilities' | 'confinement'>
>;

/** The privileges of a container process. `privileged` is the `docker exec` option. */
export function privilegesOf(
  core: EngineCore,
  fs: UnionFs,
  host: HostConfig,
  user: ContainerUser,
  privileged = host.Privileged,
): Privileges {
  const added = (host.GroupAdd ?? []).map((group) => resolveGroup(fs, group) ?? 0);
  const groups = [...new Set([...user.groups, ...added])].sort((a, b) => a - b);
  return {
    uid: user.uid,
    gid: user.gid,
    groups: Object.freeze(groups),
    capabilities: privileged ? CAPABILITIES : capabilitiesOf(host),
    confinement: confinementOf(core, host, privileged),
  };
}

function capabilitiesOf(host: HostConfig): readonly Capability[] {
  const add = namesOf(host.CapAdd);
  const drop = namesOf(host.CapDrop);
  const isKept = (capability: Capability) => !drop.has(capability);
  if (add.has('ALL')) return CAPABILITIES.filter(isKept);
  const wanted = CAPABILITIES.filter((capability) => add.has(capability));
  if (drop.has('ALL')) return wanted;
  return [...new Set([...DEFAULT_CAPABILITIES.filter(isKept), ...wanted])];
}

function namesOf(list: readonly string[] | null): ReadonlySet<string> {
  return new Set((list ?? []).map((name) => name.toUpperCase().replace(/^CAP_/, '')));
}

function confinementOf(core: EngineCore, host: HostConfig, privileged: boolean): Confinement {
  const options = (host.SecurityOpt ?? []).map((option) => option.replace(':', '='));
  const limits: Partial<Record<ResourceName, ResourceLimit>> = {
    ...DAEMON_LIMITS,
    nofile: core.inRelease(OPEN_FILES),
  };
  const bound = (value: number) => (value < 0 ? Infinity : value);
  for (const { Name, Soft, Hard } of host.Ulimits ?? [])
    limits[Name as ResourceName] = [bound(Soft), bound(Hard)];
  const refused = privileged ? undefined : refusedCalls(host.SecurityOpt);
  return Object.freeze({
    ...(refused ? { refused } : {}),
    limits: Object.freeze(limits),
    noNewPrivileges: options.some((o) => /^no-new-privileges(=(1|t|true))?$/i.test(o)),
    filtered: !privileged && !options.includes('seccomp=unconfined'),
    hasTimeNamespace: core.inRelease(PRIVATE_TIME_NAMESPACE),
    oomScoreAdjust: host.OomScoreAdj,
  });
}
