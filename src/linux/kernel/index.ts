/** The kernel's only entry point. A node holds a `Kernel`; programs use `sys`. */
export * as sys from './sys';
export { attempt } from './attempt';
export { sized, SMALL_MEMORY_BYTES } from './costs';
export * from './syscalls';
export { CAPABILITIES, type Capability } from './capabilities';
export { computeOutside, type Computed } from './computation';
export { Cgroup, countCpus, CPU_PERIOD_US } from './cgroup';
export { allowedCpus, installedCpus, onlineCpus } from './cpu-counts';
export { LoadMeter, type MeteredSecond } from './load-meter';
export { isEnforced } from './confinement';
export type { Confinement, Refusals, ResourceLimit, ResourceName } from './confinement';
export { rehearseReplays } from './continuation';
export {
  ELF_HEADER_BYTES,
  LOADERS,
  elfHeader,
  elfKind,
  linkageOf,
  programNames,
  type Linkage,
} from './elf';
export { errnoText } from './errno-text';
export { FileContent } from './files/content';
export { atDepth, deeper, onDeepStack } from './deep-stack';
export { DEVICE_LINKS, DEVICE_NODES, deviceNumber } from './files/devices';
export { DevPts } from './files/devpts';
export { Disk } from './files/disk';
export type { Attributes, FileSystem, Inode, NewInode } from './files/filesystem';
export type { PageCache } from './files/page-cache';
export { MemoryFileSystem, type SharedFiles } from './files/memory';
export { Mount, MountNamespace, type VfsPath } from './files/mounts';
export { InputPipe, type OutputListener } from './files/outside-pipe';
export { askRemote } from './files/remote-calls';
export { removeTree } from './files/trees';
export { Watches } from './files/watches';
export { find, pathOf, walk, type Walker } from './files/walk';
export type { NamespaceFiles } from './namespace-files';
export { memoryCounters, pidsMax } from './proc/cgroup2-files';
export { killForMemory } from './oom';
export { closeUnix, listenUnix, mountCgroups } from './host-files';
export { Kernel } from './kernel';
export type { KernelOutside, ProcessInfo, StartOptions } from './kernel-options';
export { IpcNamespace, type Namespaces, PidNamespace } from './namespaces';
export type { KernelMessage } from './kernel-log';
export * from './net';
export type * from './network-calls';
export type { OpenFile, Readiness } from './open-file';
export { GeneratedTree, type TreeNode, type TreeSource } from './proc/generated-tree';
export { presetSysctl } from './proc/sysctl';
export { type ExitStatus, type Process, type ProcessListener } from './process';
export { SIGNALS, signalByName, signalNumber, signalOfNumber } from './signals';
export {
  Terminal,
  type TerminalListener,
  type TerminalOptions,
  TerminalRegistry,
} from './terminal/terminal';
export type { TraceEvent } from './tracing';
export { NO_STRAND, onStrand, withStrand } from './strands';
export { UnixListener } from './unix-socket';
export { UNAME } from './uname';
export { type Waiter, WaitQueue } from './wait-queue';
export { WallClock } from './wall-clock';
export type * from './host-services';
export { mayBlock, polled, pollingCall, within } from './polling';
export { offerPlaceholder } from './offer';
export { joinCommand, recordEvent } from './commands';
export { describeExec, hasRemoteMount } from './path-facts';
export { zoneOf, zoneOfLocal, zoneRule, type LocalZone } from './time-zone';
