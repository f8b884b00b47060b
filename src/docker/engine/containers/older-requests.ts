/**
 * API version handling for container create requests (moby `api/server/router/container/container_routes.go:
 * postContainersCreate`). Fields newer than the client's version are dropped or rejected, and legacy fields
 * are moved to their new locations.
 */
import type { ApiCall, ApiError, EndpointSettings } from '../../../api/index.ts';
import { COMPLETES_PORT_BINDINGS, DECODES_TYPED_FIELDS } from '../../../api/versions/index.ts';
import { goQuote } from '../../../lib/go-compat/index.ts';
import type { CreateRequest, HostConfig } from './host-config.ts';
import { MAC } from '../network/endpoint-settings.ts';

type Endpoints = Record<string, Partial<EndpointSettings> | null>;
type Mount = NonNullable<HostConfig['Mounts']>[number];

export interface Understood {
  readonly request: CreateRequest;
  readonly warnings: readonly string[];
}

const refuse = (message: string, status = 400): ApiError => ({ status, message });

const SYSCTLS = 'com.docker.network.endpoint.sysctls';
const NO_INTERFACE_SYSCTLS = refuse('not simulated: per-interface sysctls', 501);

export function understand(call: ApiCall, sent: CreateRequest): Understood | ApiError {
  const host: Partial<HostConfig> = { ...sent.HostConfig };
  const endpoints: Endpoints = { ...sent.NetworkingConfig?.EndpointsConfig };
  const request = { ...sent, HostConfig: host, NetworkingConfig: { EndpointsConfig: endpoints } };
  if ((host.NetworkMode ?? '') === '' || host.NetworkMode === 'default') {
    host.NetworkMode = 'bridge';
    if (Object.hasOwn(endpoints, 'default')) {
      endpoints['bridge'] = endpoints['default']!;
      delete endpoints['default'];
    }
  }
  forgetLater(call, request, host);
  const flaw = mountsFlaw(call, host.Mounts ?? []) ?? endpointsFlaw(call, endpoints);
  if (flaw) return flaw;
  const warnings: string[] = [];
  if (call.inRelease(COMPLETES_PORT_BINDINGS)) warnings.push(...completeBindings(call, host));
  const isUnread = call.inRelease(DECODES_TYPED_FIELDS) && !MAC.test(request.MacAddress ?? '');
  if (call.speaks('1.52') || isUnread) delete request.MacAddress;
  const mac = placeMac(call, request, host.NetworkMode!, endpoints, warnings);
  if (mac) return mac;
  const asked = Object.values(endpoints).some((endpoint) => endpoint?.DriverOpts?.[SYSCTLS]);
  const sysctls = sysctlFlaw(call, host) ?? (asked ? NO_INTERFACE_SYSCTLS : undefined);
  return sysctls ?? { request, warnings };
}

/** Gives each port with an empty list of bindings a random host port. Returns the warnings. */
function completeBindings(
  call: ApiCall,
  { PortBindings: bindings }: Partial<HostConfig>,
): string[] {
  if (!bindings) return [];
  const empty = Object.keys(bindings).filter((port) => !bindings[port]?.length);
  for (const port of empty) bindings[port] = [{ HostIp: '', HostPort: '' }];
  if (empty.length === 0 || !call.speaks('1.52')) return [];
  return [
    `Following container port(s) have an empty list of port-bindings: ${empty.join(', ')}. Such bindings will be discarded in a future version.`,
  ];
}

/** Drops fields that did not exist in the client's API version. */
function forgetLater(call: ApiCall, request: CreateRequest, host: Partial<HostConfig>): void {
  if (!call.speaks('1.25')) host.AutoRemove = false;
  if (!call.speaks('1.40')) host.IpcMode ||= 'shareable';
  if (!call.speaks('1.42')) host.ConsoleSize = [0, 0];
  else host.KernelMemory = 0;
  if (!call.speaks('1.43')) delete host.Annotations;
  if (!call.speaks('1.44') && request.Healthcheck)
    delete (request.Healthcheck = { ...request.Healthcheck }).StartInterval;
  if (call.speaks('1.42') || !host.Mounts) return;
  // Drop the options that belong to another mount type, because API versions before 1.42 ignored them.
  host.Mounts = host.Mounts.map((mount) => {
    const { VolumeOptions: volume, TmpfsOptions: tmpfs, ...rest } = mount;
    return {
      ...rest,
      ...(volume && mount.Type === 'volume' ? { VolumeOptions: volume } : {}),
      ...(tmpfs && mount.Type === 'tmpfs' ? { TmpfsOptions: tmpfs } : {}),
    };
  });
}

function mountsFlaw(call: ApiCall, mounts: readonly Mount[]): ApiError | undefined {
  for (const mount of mounts) {
    const { Type: type, BindOptions: bind, VolumeOptions: volume } = mount;
    if (call.speaks('1.42'))
      for (const [kind, field] of OPTIONS_OF)
        if (mount[field] && type !== kind)
          return refuse(`${field} must not be specified on mount type ${goQuote(type)}`);
    if (!call.speaks('1.44') && type === 'bind' && bind?.ReadOnlyForceRecursive)
      return refuse('BindOptions.ReadOnlyForceRecursive needs API v1.44 or newer');
    if (!call.speaks('1.45') && (volume?.Subpath ?? '') !== '')
      return refuse('VolumeOptions.Subpath needs API v1.45 or newer');
    if (!call.speaks('1.48') && type === 'image')
      return refuse('Mount type "Image" needs API v1.48 or newer');
  }
  return undefined;
}

const OPTIONS_OF = [
  ['volume', 'VolumeOptions'],
  ['bind', 'BindOptions'],
  ['tmpfs', 'TmpfsOptions'],
] as const;

function endpointsFlaw(call: ApiCall, endpoints: Endpoints): ApiError | undefined {
  const names = Object.keys(endpoints).sort();
  if (call.speaks('1.44') || names.length < 2) return undefined;
  return refuse(`Container cannot be created with multiple network endpoints: ${names.join(', ')}`);
}

/** Handles the legacy container-wide MAC address, which predates per-network addresses. */
function placeMac(
  call: ApiCall,
  request: CreateRequest,
  mode: string,
  endpoints: Endpoints,
  warnings: string[],
): ApiError | undefined {
  const { MacAddress: mac = '' } = request;
  const isOwn = mode !== 'host' && mode !== 'none' && !mode.startsWith('container:');
  if (!call.speaks('1.44')) {
    if (mac === '') {
      for (const [name, endpoint] of Object.entries(endpoints))
        if (endpoint) endpoints[name] = { ...endpoint, MacAddress: '' };
      return undefined;
    }
    if (!isOwn) return refuse('conflicting options: mac-address and the network mode');
    const [name = mode] = Object.keys(endpoints);
    endpoints[name] = { ...endpoints[name], MacAddress: mac };
    return undefined;
  }
  if (mac === '') return undefined;
  delete request.MacAddress;
  if (isOwn) {
    const name = endpointOf(mode, endpoints);
    if (typeof name !== 'string')
      return refuse(
        `unable to migrate container-wide MAC address to a specific network: ${name.message}`,
      );
    const own = endpoints[name]?.MacAddress ?? '';
    if (own !== '' && own !== mac)
      return refuse(
        'the container-wide MAC address must match the endpoint-specific MAC address for the main ' +
          'network, or be left empty',
      );
    endpoints[name] = { ...endpoints[name], MacAddress: mac };
  }
  warnings.push(
    'The container-wide MacAddress field is now deprecated. It should be specified in EndpointsConfig instead.',
  );
  return undefined;
}

/** Finds the endpoint of the container's primary network. */
function endpointOf(mode: string, endpoints: Endpoints): string | ApiError {
  if (Object.keys(endpoints).length === 0 || Object.hasOwn(endpoints, mode)) return mode;
  return refuse(
    'HostConfig.NetworkMode must match the identity of a network in NetworkSettings.Networks',
  );
}

/**
 * Validates interface-specific sysctls, which used to be container settings and now belong to the network
 * endpoint.
 */
function sysctlFlaw(call: ApiCall, host: Partial<HostConfig>): ApiError | undefined {
  const mode = host.NetworkMode!;
  if (mode === 'host' || mode.startsWith('container:')) return undefined;
  for (const name of Object.keys(host.Sysctls ?? {})) {
    const device = /^net\.[^.]*\.[^.]*\.(eth[^.]*)\./.exec(name)?.[1];
    if (device === undefined) continue;
    const option = `driver option '${SYSCTLS}'`;
    if (call.speaks('1.48')) {
      const what = `interface specific sysctl setting ${goQuote(name)}`;
      return refuse(`${what} must be supplied using ${option}`, 500);
    }
    if (device === 'eth0') return NO_INTERFACE_SYSCTLS;
    const what = `unable to determine network endpoint for sysctl ${name}`;
    return refuse(`${what}, use ${option} to set per-interface sysctls`, 500);
  }
  return undefined;
}
