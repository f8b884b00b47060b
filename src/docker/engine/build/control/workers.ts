/**
 * BuildKit workers and their cache retention policy (moby `builder/builder-next/worker`). The daemon is the
 * only worker.
 */
import { ProtoWriter } from '../../../../api/index.ts';
import type { EngineCore } from '../../core.ts';
import { writeEntry } from './messages.ts';
import { TEMPORARY_CACHE_FILTERS } from '../../../../api/versions/index.ts';

/** The BuildKit worker's labels. `--add-host NAME:host-gateway` resolves to the default bridge's address. */
function labelsOf({ disk, name }: EngineCore): Readonly<Record<string, string>> {
  const gateway = { 'moby.host-gateway-ip': '172.17.0.1' };
  if (!disk.usesSnapshots) return gateway;
  return {
    'containerd.namespace': 'moby',
    'containerd.uuid': disk.engineId,
    executor: 'containerd',
    hostname: name,
    ...gateway,
    network: 'host',
    'selinux.enabled': 'false',
    snapshotter: 'overlayfs',
  };
}

/** The platforms that this host's CPU can run. */
const PLATFORMS = [
  ['amd64', ''],
  ['amd64', 'v2'],
  ['amd64', 'v3'],
  ['386', ''],
] as const;

const HOUR_NS = 3_600_000_000_000;

/** Encodes the only worker as BuildKit's `ListWorkersResponse` message. */
export function writeWorkers(core: EngineCore, version: Uint8Array): Uint8Array {
  const worker = new ProtoWriter().text(1, core.disk.engineId);
  for (const [key, value] of Object.entries(labelsOf(core)))
    worker.message(2, writeEntry(`org.mobyproject.buildkit.worker.${key}`, value));
  for (const [architecture, variant] of PLATFORMS) {
    const platform = new ProtoWriter().text(1, architecture).text(2, 'linux').text(3, variant);
    worker.message(3, platform.finish());
  }
  for (const rule of rulesFor(core.kernel.disk.totalBytes, core.inRelease(TEMPORARY_CACHE_FILTERS)))
    worker.message(4, rule);
  return new ProtoWriter().message(1, worker.message(5, version).finish()).finish();
}

/** Returns the cache limits as fractions of the disk size, in whole gigabytes, like moby's `DefaultGCPolicy`. */
function rulesFor(diskBytes: number, filters: readonly string[]): Uint8Array[] {
  const share = (percent: number) =>
    (Math.floor((diskBytes * percent) / 100 / 2 ** 30) + 1) * 1_000_000_000;
  const reserved = share(10);
  const limits = (writer: ProtoWriter) =>
    writer.number(3, reserved).number(5, share(80)).number(6, share(20)).finish();
  const temporary = Math.max(512_000_000, Math.round(reserved * 0.1382));
  const first = new ProtoWriter().number(2, 48 * HOUR_NS);
  for (const filter of filters) first.text(4, filter);
  return [
    first.number(5, temporary).finish(),
    limits(new ProtoWriter().number(2, 60 * 24 * HOUR_NS)),
    limits(new ProtoWriter()),
    limits(new ProtoWriter().number(1, 1)),
  ];
}
