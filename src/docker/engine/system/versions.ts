/**
 * `GET /info` and `/system/df` for clients of older API versions (moby
 * `api/server/router/system/system_routes.go`). The engine reports everything it knows; this file omits
 * fields added later and restores fields that were removed.
 */
import type { ApiCall } from '../../../api/index.ts';
import { FOLLOWS_CLIENT, BACKFILLS_LEGACY_FIELDS } from '../../../api/versions/index.ts';
import type { CacheUsage } from '../build/buildkit/index.ts';
import { sortedDeeply } from '../go-order.ts';
import { summaryFor } from '../images/versions.ts';
import type { DiskUsage } from './info.ts';

type Fields = Record<string, unknown>;

export function infoFor(call: ApiCall, info: Readonly<Fields>): Fields {
  const shown = call.speaks('1.25') ? { ...info } : beforeFields(call, info);
  if (!call.inRelease(FOLLOWS_CLIENT)) return shown;
  const backfills = call.inRelease(BACKFILLS_LEGACY_FIELDS);
  if (call.speaks('1.42') || backfills) delete shown['KernelMemory'];
  if (backfills) delete shown['KernelMemoryTCP'];
  if (!call.speaks('1.44')) {
    const runtimes = Object.entries(shown['Runtimes'] as Record<string, { path: string }>);
    shown['Runtimes'] = Object.fromEntries(runtimes.map(([name, { path }]) => [name, { path }]));
  }
  if (!call.speaks('1.46')) delete shown['Containerd'];
  if (!call.speaks('1.47'))
    shown['RegistryConfig'] = {
      AllowNondistributableArtifactsCIDRs: null,
      AllowNondistributableArtifactsHostnames: null,
      ...(shown['RegistryConfig'] as Fields),
    };
  if (call.speaks('1.49'))
    for (const part of ['ContainerdCommit', 'RuncCommit', 'InitCommit'])
      shown[part] = { ID: (shown[part] as { readonly ID: string }).ID };
  else delete shown['FirewallBackend'];
  if (call.speaks('1.50')) {
    for (const gone of ['BridgeNfIptables', 'BridgeNfIp6tables']) delete shown[gone];
    return shown;
  }
  // Sort the keys, as the real daemon does when it converts the response to a Go map to add these legacy
  // fields.
  return sortedDeeply({ ...shown, BridgeNfIptables: false, BridgeNfIp6tables: false }) as Fields;
}

/**
 * Adapts `GET /info` to API versions before 1.25, which list security options as plain names. Older Docker
 * releases also add the `ExecutionDriver` field.
 */
function beforeFields(call: ApiCall, info: Readonly<Fields>): Fields {
  const options = info['SecurityOptions'] as readonly string[];
  const names = options.map((option) => /name=([^,]+)/.exec(option)?.[1] ?? option);
  const driver = call.inRelease(FOLLOWS_CLIENT) ? {} : { ExecutionDriver: '<not supported>' };
  return { ...info, ...driver, SecurityOptions: names };
}

const KINDS = {
  container: ['Containers'],
  image: ['LayersSize', 'Images'],
  volume: ['Volumes'],
  'build-cache': ['BuildCache'],
} as const;

/**
 * Filters the disk usage report to the object types that the client asked for. Returns an error message for
 * an unknown type.
 */
export function usageFor(
  call: ApiCall,
  asked: readonly string[],
  usage: DiskUsage,
): Fields | string {
  const { Images: images, BuildCache: cache, BuilderSize: size, ...more } = usage;
  const whole: Fields = { ...more, Images: images.map((image) => summaryFor(call, image)) };
  if (call.inRelease(FOLLOWS_CLIENT)) {
    whole['BuildCache'] = cache.map((record) => recordFor(call, record));
    const bytes = cache.reduce((sum, { Size }) => sum + Size, 0);
    if (!call.speaks('1.42') && bytes > 0) whole['BuilderSize'] = bytes;
  } else {
    whole['BuildCache'] = cache.length === 0 ? null : cache;
    whole['BuilderSize'] = size;
  }
  if (asked.length === 0 || !call.speaks('1.42')) return whole;
  for (const kind of asked) if (!Object.hasOwn(KINDS, kind)) return `unknown object type: ${kind}`;
  const kept = asked.flatMap((kind): readonly string[] => KINDS[kind as keyof typeof KINDS]);
  for (const name of Object.keys(whole))
    if (!kept.includes(name)) whole[name] = name === 'LayersSize' ? 0 : null;
  return whole;
}

/**
 * Formats a build cache record. Its parents are reported since API 1.42, under the key ' Parents'. The leading
 * space is a typo in the real engine.
 */
function recordFor(call: ApiCall, record: CacheUsage): Fields {
  const { ID, Parent: parent, ...more } = record;
  const parents = parent === '' || !call.speaks('1.42') ? {} : { ' Parents': [parent] };
  return { ID, ...parents, ...more };
}
