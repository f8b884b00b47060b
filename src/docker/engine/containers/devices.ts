/** Devices that a container gets in addition to the defaults (moby `oci/devices_linux.go`). */
import { rejection, isApiError, type ApiError } from '../../../api/index.ts';
import {
  attempt,
  SysError,
  type FileStat,
  type Kernel,
  type MemoryFileSystem,
} from '../../../linux/kernel/index.ts';
import { errnoWords } from '../errno-words.ts';
import type { HostConfig } from './host-config.ts';
import { ordinaryPathError } from './ordinary-paths.ts';

interface DeviceRequest {
  readonly Driver?: string;
  readonly Capabilities?: readonly (readonly string[])[] | null;
}

interface DeviceMapping {
  readonly PathOnHost: string;
  readonly PathInContainer: string;
}

const ROOT = { uid: 0, gid: 0 };

/**
 * Creates the host's device nodes in a container's /dev: those given by `--device`, or all of them for a
 * privileged container.
 */
export function addDevices(
  kernel: Kernel,
  dev: MemoryFileSystem,
  host: HostConfig,
): ApiError | undefined {
  const [request] = (host.DeviceRequests ?? []) as DeviceRequest[];
  if (request) return noDriver(request);
  const mappings = (host.Devices ?? []) as DeviceMapping[];
  const all = host.Privileged ? deviceNames(kernel) : [];
  const wanted = [...all.map((path) => ({ PathOnHost: path, PathInContainer: path })), ...mappings];
  for (const { PathOnHost: path, PathInContainer: target } of wanted) {
    const stat = statDevice(kernel, path);
    if (isApiError(stat)) return stat;
    addNode(dev, target || path, stat);
  }
  return undefined;
}

/** Returns the error for `--gpus`, which always fails because no node has a vendor hook to provide GPUs. */
function noDriver({ Driver = '', Capabilities }: DeviceRequest): ApiError {
  const sets = (Capabilities ?? []).map((set) => `[${set.join(' ')}]`).join(' ');
  const message = `could not select device driver "${Driver}" with capabilities: [${sets}]`;
  return { status: 500, message, evidence: rejection('no-gpu') };
}

function deviceNames(kernel: Kernel): string[] {
  const { inode } = kernel.find('/dev');
  const nodes = inode.fs.entries(inode).filter(({ type }) => type === 'char' || type === 'block');
  return nodes.map(({ name }) => `/dev/${name}`);
}

function statDevice(kernel: Kernel, path: string): FileStat | ApiError {
  const refuse = (reason: string): ApiError => {
    const what = `error gathering device information while adding custom device "${path}"`;
    return { status: 500, message: `${what}: ${reason}` };
  };
  const found = attempt(() => kernel.find(path));
  if (found instanceof SysError) return ordinaryPathError(path) ?? refuse(errnoWords(found.errno));
  const { inode } = found;
  const isDevice = inode.type === 'char' || inode.type === 'block';
  return isDevice ? inode.fs.stat(inode) : refuse('not a device node');
}

/**
 * Creates a device file in the container's /dev. Paths outside /dev are skipped, because the device file would
 * have to be stored in the container's writable layer.
 */
function addNode(dev: MemoryFileSystem, path: string, { type, mode, rdev }: FileStat): void {
  const parts = path.split('/').filter((part) => part !== '');
  if (parts.shift() !== 'dev') return;
  const name = parts.pop();
  if (name === undefined) return;
  let at = dev.root;
  for (const part of parts)
    at = dev.lookup(at, part) ?? dev.create(at, part, { type: 'dir', mode: 0o755, ...ROOT });
  if (!dev.lookup(at, name)) dev.create(at, name, { type, mode, rdev, ...ROOT });
}
