/** `POST /build`'s query (moby `api/server/router/build: newImageBuildOptions`). */
import {
  decodeComponent,
  isApiError,
  queryBool,
  type ApiCall,
  type ApiError,
} from '../../../../api/index.ts';
import {
  decodeWholeJson,
  isJsonFailure,
  parseAtoi,
  shapeValue,
  type Shape,
} from '../../../../lib/go-compat/index.ts';
import { ULIMITS_SHAPE, type HostConfig } from '../../containers/host-config.ts';
import type { RequestName } from '../buildkit/requests.ts';
import { refusePlatform } from './platform.ts';

export interface BuildOptions {
  readonly tags: readonly string[];
  /** Path of the Dockerfile in the context. */
  readonly dockerfile: string;
  readonly quiet: boolean;
  readonly noCache: boolean;
  readonly remove: boolean;
  readonly forceRemove: boolean;
  readonly pull: boolean;
  readonly target: string;
  readonly networkMode: string;
  readonly limits: Partial<HostConfig>;
  readonly shmSize: number;
  readonly extraHosts: readonly string[];
  readonly buildArgs: ReadonlyMap<string, string | null>;
  readonly labels: ReadonlyMap<string, string>;
  readonly cacheFrom: readonly string[];
  readonly remote: string;
  /** The platform for stages that do not specify one. */
  readonly platform: string;
  /** Options from clients that talk to BuildKit directly. */
  readonly frontend?: FrontendOptions;
}

/** Options that `POST /build` has no parameters for. */
export interface FrontendOptions {
  /** The BuildKit subrequest (a query about the Dockerfile) to run instead of a build. */
  readonly request: RequestName | undefined;
  /** Additional contexts, by name: "docker-image://alpine:3.20", "local:NAME". */
  readonly contexts: ReadonlyMap<string, string>;
  /** Stages that are built without the cache. */
  readonly uncached: readonly string[];
  /** The target platforms, if there are several. */
  readonly platforms: readonly string[] | undefined;
  readonly wantsProvenance: boolean;
  readonly wantsPush: boolean;
}

/** All values of a parameter that may be repeated. */
function queryAll(call: ApiCall, name: string): string[] {
  const mark = call.target.indexOf('?');
  if (mark < 0) return [];
  const values: string[] = [];
  for (const part of call.target.slice(mark + 1).split('&')) {
    const cut = part.indexOf('=');
    if ((cut < 0 ? part : part.slice(0, cut)) !== name) continue;
    values.push(decodeComponent(cut < 0 ? '' : part.slice(cut + 1)));
  }
  return values;
}

export function readBuildOptions(call: ApiCall): BuildOptions | ApiError {
  const text = (name: string) => call.query.get(name) ?? '';
  const refused = refuse(call);
  if (refused) return refused;
  const ulimits = readSetting(call, 'ulimits', ULIMITS_SHAPE, 'ulimit settings');
  if (isApiError(ulimits)) return ulimits;
  const flaw = readSetting(call, 'buildargs', { map: 'string' }, 'build args');
  if (isApiError(flaw)) return flaw;
  // `null` marks an argument that the client has no value for (`map[string]*string`).
  const buildArgs = readSetting(call, 'buildargs', { map: 'any' }, 'build args');
  if (isApiError(buildArgs)) return buildArgs;
  const labels = readSetting(call, 'labels', { map: 'string' }, 'labels');
  if (isApiError(labels)) return labels;
  const cacheFrom = readSetting(call, 'cachefrom', { list: 'string' }, 'cache-from');
  if (isApiError(cacheFrom)) return cacheFrom;
  const remove = queryBool(call, 'forcerm') || text('rm') === '' || queryBool(call, 'rm');
  return {
    tags: queryAll(call, 't'),
    dockerfile: text('dockerfile') === '' ? 'Dockerfile' : text('dockerfile'),
    quiet: queryBool(call, 'q'),
    noCache: queryBool(call, 'nocache'),
    remove,
    forceRemove: queryBool(call, 'forcerm'),
    pull: queryBool(call, 'pull'),
    target: text('target'),
    networkMode: text('networkmode'),
    limits: {
      Memory: number(text('memory')),
      MemorySwap: number(text('memswap')),
      CpuShares: number(text('cpushares')),
      CpuPeriod: number(text('cpuperiod')),
      CpuQuota: number(text('cpuquota')),
      CpusetCpus: text('cpusetcpus'),
      CpusetMems: text('cpusetmems'),
      CgroupParent: text('cgroupparent'),
      Ulimits: (ulimits.value ?? null) as HostConfig['Ulimits'],
    },
    shmSize: number(text('shmsize')),
    extraHosts: queryAll(call, 'extrahosts'),
    buildArgs: new Map(Object.entries((buildArgs.value ?? {}) as Record<string, string | null>)),
    labels: new Map(Object.entries((labels.value ?? {}) as Record<string, string>)),
    cacheFrom: (cacheFrom.value ?? []) as string[],
    remote: text('remote'),
    platform: text('platform'),
  };
}

function refuse(call: ApiCall): ApiError | undefined {
  const version = call.query.get('version') ?? '';
  if (!['', '1', '2'].includes(version))
    return { status: 500, message: `invalid version "${version}"` };
  const isolation = call.query.get('isolation') ?? '';
  if (!['', 'default'].includes(isolation.toLowerCase()))
    return { status: 400, message: `Unsupported isolation: "${isolation}"` };
  const platform = call.query.get('platform') ?? '';
  const message = platform === '' ? undefined : refusePlatform(platform);
  return message === undefined ? refuseSquash(call) : { status: 400, message };
}

function refuseSquash(call: ApiCall): ApiError | undefined {
  if (call.query.has('securityopt')) {
    const message =
      'The daemon on this platform does not support setting security options on build';
    return { status: 400, message };
  }
  if (!queryBool(call, 'squash')) return undefined;
  const message = 'squash is only supported with experimental mode';
  return { status: 400, message };
}

function number(text: string): number {
  const value = parseAtoi(text === '' ? '0' : text);
  return typeof value === 'number' ? value : 0;
}

/**
 * Parses a query parameter as JSON of the given shape. The value is undefined if the parameter is missing,
 * empty or `null`.
 */
export function queryJson(
  call: ApiCall,
  name: string,
  shape: Shape,
): { readonly value: unknown } | { readonly flaw: string } {
  const text = call.query.get(name) ?? '';
  if (text === '') return { value: undefined };
  const parsed = decodeWholeJson(text);
  if (isJsonFailure(parsed)) return { flaw: parsed.message };
  const decoded = shapeValue(parsed.value, shape);
  return 'mismatch' in decoded ? { flaw: decoded.mismatch } : { value: decoded.value ?? undefined };
}

/** Parses a JSON parameter, with the daemon's error message if it is invalid. */
function readSetting(
  call: ApiCall,
  name: string,
  shape: Shape,
  what: string,
): { readonly value: unknown } | ApiError {
  const read = queryJson(call, name, shape);
  return 'flaw' in read ? { status: 400, message: `error reading ${what}: ${read.flaw}` } : read;
}
