/**
 * The texts of the notices for Docker's options. docs/reference/support.md lists the options that raise each
 * one.
 */
import { english } from '../lib/base/index.ts';
export const NOTICES = {
  annotations: english`The image gets no annotations.`,
  apiSocket: english`The socket is mounted, but your registry credentials aren't copied into the container.`,
  attestations: english`The build creates no attestations.`,
  builtInArg: english`BuildKit treats this as an ordinary build argument.`,
  cacheImport: english`The cache isn't read from a registry. Pull the image first to use it as a cache.`,
  capability: english`The simulated kernel never checks this capability.`,
  classicPlatform: english`The classic builder uses the local base image's architecture, or the node's.`,
  clientLog: english`The client's own log messages don't change.`,
  clusterVolume: english`The volume is local to this node. A real cluster volume needs a CSI plugin.`,
  contentTrust: english`The signatures of base images aren't checked.`,
  deviceAccess: english`Device permissions aren't enforced, and devices appear only under /dev.`,
  diskRate: english`Disk I/O isn't throttled.`,
  entitlements: english`Build steps get no extra privileges.`,
  externalCa: english`The swarm's own CA still signs every certificate.`,
  gateway: english`The priority doesn't change the container's default gateway.`,
  initialSync: english`Only files that change after the watch starts are copied.`,
  ipv4: english`Every network has IPv4 addresses.`,
  kernelMemory: english`Kernel memory isn't counted or limited.`,
  linkLocal: english`The address isn't added to the container's interface.`,
  logDriver: english`Logs aren't sent to this driver's destination.`,
  oomKiller: english`The OOM killer still kills a process that exceeds the memory limit.`,
  option: english`The option is accepted, but has no effect.`,
  parallel: english`Compose doesn't limit how many operations run at once.`,
  privateCache: english`Build steps that run at the same time share the cache.`,
  provenance: english`The provenance attestation names only the build and its result.`,
  runHooks: english`\`post_start\` hooks don't run in the container of \`docker compose run\`.`,
  sbom: english`The build creates no SBOM.`,
  platformVariant: english`The command applies to the stored image, whatever its platform.`,
  propagation: english`Mounts below a bind mount don't follow its propagation and recursion options.`,
  realtime: english`The simulated kernel has no real-time scheduling.`,
  seccomp: english`Only rules for common system calls apply, and their conditions are ignored.`,
  securityModule: english`Nodes have no AppArmor or SELinux, so nothing is confined.`,
  snapshots: english`Managers keep only their latest Raft snapshot, and it doesn't appear as a file.`,
  sshAgent: english`Build steps get no SSH agent socket.`,
  swap: english`Nodes have no swap, so a container is killed at its memory limit.`,
  sysctl: english`The value appears in /proc/sys, but doesn't change the kernel's behavior.`,
  ulimit: english`The limit is reported, but isn't enforced.`,
} as const;

export type NoticeName = keyof typeof NOTICES;

/** The nodes' default for `insecure-registries`, and the subject of the notice when a request needs it. */
export const NODE_SUBNET = '192.168.0.0/24';
export const INSECURE_NOTICE = 'insecure-registries';

/** The subject of the notice that a package or a library has another version than the one that was asked for. */
export const VERSION_NOTICE = 'version';
/** The subject of the notice that a package's size is unknown. */
export const SIZE_NOTICE = 'package size';

/** Whether a notice can't change a result, so that only `chaos limits` lists it. */
export const isMinorNotice = ({ subject, text }: { subject: string; text: string }): boolean =>
  subject === SIZE_NOTICE || text === NOTICES.clientLog || text === NOTICES.parallel;
