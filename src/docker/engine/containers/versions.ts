/** Docker 29's container responses for each API version (moby `daemon/server/router/container`). */
import type { ApiCall, ContainerSummary } from '../../../api/index.ts';
import { BACKFILLS_LEGACY_FIELDS } from '../../../api/versions/index.ts';
import type { ContainerConfig } from '../../content/index.ts';
import type { EngineDisk } from '../core.ts';
import { sortedDeeply } from '../go-order.ts';
import type { NetworkSettings } from '../network/contract.ts';

type Fields = Record<string, unknown>;

/** The default bridge's settings that clients before API 1.52 also get at the top of `NetworkSettings`. */
const BRIDGE_FIELDS = [
  'EndpointID',
  'Gateway',
  'GlobalIPv6Address',
  'GlobalIPv6PrefixLen',
  'IPAddress',
  'IPPrefixLen',
  'IPv6Gateway',
  'MacAddress',
] as const;

export function containerFor(call: ApiCall, inspected: Readonly<Fields>): unknown {
  if (!call.inRelease(BACKFILLS_LEGACY_FIELDS)) return inspected;
  const { SandboxID, SandboxKey, Ports, Networks } = inspected[
    'NetworkSettings'
  ] as NetworkSettings;
  const config = inspected['Config'] as ContainerConfig;
  const host = inspected['HostConfig'] as Fields;
  const isCurrent = call.speaks('1.52');
  const bridge = isCurrent ? undefined : Networks['bridge'];
  const legacy = bridge && Object.fromEntries(BRIDGE_FIELDS.map((name) => [name, bridge[name]]));
  const shown: Fields = {
    ...inspected,
    HostConfig: { ...host, PortBindings: host['PortBindings'] ?? {} },
    Config: {
      ...config,
      OnBuild: config.OnBuild?.length ? config.OnBuild : undefined,
      ...(isCurrent && { MacAddress: undefined }),
    },
    NetworkSettings: { SandboxID, SandboxKey, Ports, Networks, ...legacy },
  };
  if (!call.speaks('1.48')) delete shown['ImageManifestDescriptor'];
  if (legacy) return sortedDeeply(shown);
  if (!isCurrent || shown['Driver'] !== 'overlayfs') return shown;
  const storage = ['Storage', { RootFS: { Snapshot: { Name: 'overlayfs' } } }] as const;
  return Object.fromEntries(
    Object.entries(shown).map((field) => (field[0] === 'GraphDriver' ? storage : field)),
  );
}

/** A container as `GET /system/df` lists it. */
export function withHealth({ containers }: EngineDisk, summary: ContainerSummary) {
  const { Status = 'none', FailingStreak = 0 } = containers.get(summary.Id)?.health ?? {};
  const {
    NetworkSettings: networks,
    Mounts,
    ImageManifestDescriptor: _manifest,
    ...rest
  } = summary;
  const Ports = summary.Ports.map((port) => ({ IP: '', ...port }));
  return { ...rest, Ports, Health: { Status, FailingStreak }, NetworkSettings: networks, Mounts };
}

export function listedContainerFor(
  call: ApiCall,
  disk: EngineDisk,
  summary: ContainerSummary,
): object {
  if (!call.inRelease(BACKFILLS_LEGACY_FIELDS)) return summary;
  return {
    ...withHealth(disk, summary),
    ...(call.speaks('1.48') && { ImageManifestDescriptor: summary.ImageManifestDescriptor }),
    ...(!call.speaks('1.52') && { Health: undefined }),
  };
}
