/** The kernel's only entry point. A node holds a `Kernel`; programs use `sys`. */
export * as sys from './sys.ts';
export { attempt } from './attempt.ts';
export { sized, SMALL_MEMORY_BYTES } from './costs.ts';
export * from './syscalls.ts';
export { CAPABILITIES, type Capability } from './capabilities.ts';
export { computeOutside, type Computed } from './computation.ts';
export { Cgroup, countCpus, CPU_PERIOD_US } from './cgroup.ts';
export { allowedCpus, installedCpus, onlineCpus } from './cpu-counts.ts';
export { LoadMeter, type MeteredSecond } from './load-meter.ts';
export { isEnforced } from './confinement.ts';
export type { Confinement, Refusals, ResourceLimit, ResourceName } from './confinement.ts';
export { rehearseReplays } from './continuation.ts';
export {
  ELF_HEADER_BYTES,
  LOADERS,
  elfHeader,
  elfKind,
  linkageOf,
  programNames,
  type Linkage,
} from './elf.ts';
export { errnoText } from './errno-text.ts';
export { FileContent } from './files/content.ts';
export { atDepth, deeper, onDeepStack } from './deep-stack.ts';
export { DEVICE_LINKS, DEVICE_NODES, deviceNumber } from './files/devices.ts';
export { DevPts } from './files/devpts.ts';
export { Disk } from './files/disk.ts';
export type { Attributes, FileSystem, Inode, NewInode } from './files/filesystem.ts';
export type { PageCache } from './files/page-cache.ts';
export { MemoryFileSystem, type SharedFiles } from './files/memory.ts';
export { applyMode, newFolderMode } from './files/mode-change.ts';
export { Mount, MountNamespace, type VfsPath } from './files/mounts.ts';
export { InputPipe, type OutputListener } from './files/outside-pipe.ts';
export { askRemote } from './files/remote-calls.ts';
export { removeTree } from './files/trees.ts';
export { Watches } from './files/watches.ts';
export { find, pathOf, walk, type Walker } from './files/walk.ts';
export type { NamespaceFiles } from './namespace-files.ts';
export { memoryCounters, pidsMax } from './proc/cgroup2-files.ts';
export { killForMemory } from './oom.ts';
export { closeUnix, listenUnix, mountCgroups } from './host-files.ts';
export { Kernel } from './kernel.ts';
export type { KernelOutside, ProcessInfo, StartOptions } from './kernel-options.ts';
export { IpcNamespace, type Namespaces, PidNamespace } from './namespaces.ts';
export type { KernelMessage } from './kernel-log.ts';
export * from './net/index.ts';
export type * from './network-calls.ts';
export type { OpenFile, Readiness } from './open-file.ts';
export { GeneratedTree, type TreeNode, type TreeSource } from './proc/generated-tree.ts';
export { presetSysctl } from './proc/sysctl.ts';
export { type ExitStatus, type Process, type ProcessListener } from './process.ts';
export { SIGNALS, signalByName, signalNumber, signalOfNumber } from './signals.ts';
export {
  Terminal,
  type TerminalListener,
  type TerminalOptions,
  TerminalRegistry,
} from './terminal/terminal.ts';
export type { TraceEvent } from './tracing.ts';
export { NO_STRAND, onStrand, withStrand } from './strands.ts';
export { UnixListener } from './unix-socket.ts';
export { UNAME } from './uname.ts';
export { type Waiter, WaitQueue } from './wait-queue.ts';
export { WallClock } from './wall-clock.ts';
export type * from './host-services.ts';
export { mayBlock, polled, pollingCall, within } from './polling.ts';
export { offerPlaceholder } from './offer.ts';
export { joinCommand, recordEvent } from './commands.ts';
export { describeExec, hasRemoteMount } from './path-facts.ts';
export { zoneOf, zoneOfLocal, zoneRule, type LocalZone } from './time-zone.ts';
