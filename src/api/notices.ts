/** The texts of the notices for Docker's options. docs/support.md lists the options that raise each one. */
export const NOTICES = {
  annotations: 'The image gets no annotations.',
  apiSocket:
    "The socket is mounted, but your registry credentials aren't copied into the container.",
  attestations: 'The build creates no attestations.',
  cacheImport: "The cache isn't read from a registry. Pull the image first to use it as a cache.",
  capability: 'The simulated kernel never checks this capability.',
  cgroupNamespace: "The container always shares the host's cgroup namespace.",
  clientLog: "The client's own log messages don't change.",
  contentTrust: "The signatures of base images aren't checked.",
  cpuContention:
    "Containers don't compete for CPUs and aren't pinned to them. Use --cpus to limit one.",
  dataPath: "Overlay traffic always uses the node's advertised address.",
  deviceAccess: "Device permissions aren't enforced, and devices appear only under /dev.",
  diskRate: "Disk I/O isn't throttled.",
  entitlements: 'Build steps get no extra privileges.',
  externalCa: "The swarm's own CA still signs every certificate.",
  gateway: "The priority doesn't change the container's default gateway.",
  initialSync: 'Only files that change after the watch starts are copied.',
  ipv4: 'Every network has IPv4 addresses.',
  kernelMemory: "Kernel memory isn't counted or limited.",
  linkLocal: "The address isn't added to the container's interface.",
  logDriver: "Logs aren't sent to this driver's destination.",
  oomKiller: 'The OOM killer still kills a process that exceeds the memory limit.',
  option: 'The option is accepted, but has no effect.',
  parallel: "Compose doesn't limit how many operations run at once.",
  platformVariant: 'The command applies to the stored image, whatever its platform.',
  propagation: "Mounts below a bind mount don't follow its propagation and recursion options.",
  realtime: 'The simulated kernel has no real-time scheduling.',
  seccomp: 'Only rules for common system calls apply, and their conditions are ignored.',
  securityModule: 'Nodes have no AppArmor or SELinux, so nothing is confined.',
  snapshots: "Managers keep only their latest Raft snapshot, and it doesn't appear as a file.",
  swap: 'Nodes have no swap, so a container is killed at its memory limit.',
  sysctl: "The value appears in /proc/sys, but doesn't change the kernel's behavior.",
  ulimit: "The limit is reported, but isn't enforced.",
} as const;

export type NoticeName = keyof typeof NOTICES;
