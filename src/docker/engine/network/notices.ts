/** Notices for network and endpoint settings whose effect isn't simulated. */
import { NOTICES, type Labels } from '../../../api/index.ts';
import type { Runtime } from '../../../lib/base/index.ts';

/** The simulated driver options, as KEY=VALUE without the `com.docker.network.` prefix. */
const SIMULATED = [
  /^(bridge\.(name|enable_icc|host_binding_ipv4)|driver\.(mtu|overlay\.vxlanid_list)|encrypted|parent)=/,
  /^(bridge\.enable_ip_masquerade=true|bridge\.gateway_mode_ipv[46]=nat|macvlan_mode=bridge|ipvlan_mode=l2)$/,
];

export function noticeNetwork(runtime: Runtime, options: Labels, ipamOptions: Labels): void {
  for (const [key, value] of Object.entries(options)) {
    const option = `${key.replace('com.docker.network.', '')}=${value}`;
    if (!SIMULATED.some((pattern) => pattern.test(option)))
      runtime.notice(`--opt ${key}`, NOTICES.option);
  }
  for (const key of Object.keys(ipamOptions)) runtime.notice(`--ipam-opt ${key}`, NOTICES.option);
}

interface Endpoint {
  readonly IPAMConfig?: {
    readonly IPv4Address?: string;
    readonly LinkLocalIPs?: readonly string[] | null;
  } | null;
  readonly DriverOpts?: Labels | null;
  readonly GwPriority?: number;
}

export function noticeEndpoint(runtime: Runtime, endpoint: Endpoint | null): void {
  if (endpoint?.IPAMConfig?.LinkLocalIPs?.length)
    runtime.notice('--link-local-ip', NOTICES.linkLocal);
  if (endpoint?.GwPriority) runtime.notice('gw-priority', NOTICES.gateway);
  for (const key of Object.keys(endpoint?.DriverOpts ?? {}))
    runtime.notice(`driver-opt ${key}`, NOTICES.option);
}
