/** Endpoint settings that connect a service's container to a project network. */
import { compareText } from '../../../../lib/go-compat/index.ts';
import type { Project, ServiceConfig } from '../index.ts';
import { orNull } from './resources.ts';
import type { Session } from './session.ts';

export interface EndpointChoice {
  readonly session: Pick<Session, 'separator' | 'compose'>;
  readonly project: Project;
  readonly service: ServiceConfig;
  readonly number: number;
  readonly links: readonly string[];
  /** Whether to add the service's name as a network alias of the container. */
  readonly useAliases: boolean;
}

/** The service's network keys, sorted by descending priority, then by name. */
export function networksByPriority({ networks = {} }: ServiceConfig): string[] {
  const priority = (key: string) => networks[key]?.priority ?? 0;
  return Object.keys(networks).sort((a, b) => priority(b) - priority(a) || compareText(a, b));
}

const INTERFACE_NAME = 'com.docker.network.endpoint.ifname';

export function endpointSettings(choice: EndpointChoice, key: string) {
  const { session, project, service, number, links, useAliases } = choice;
  const config = service.networks?.[key] ?? undefined;
  const own =
    service.container_name || [project.name, service.name, number].join(session.separator);
  const named = config?.interface_name ? { [INTERFACE_NAME]: config.interface_name } : {};
  const options = { ...config?.driver_opts, ...named };
  return {
    Aliases: [own, ...(useAliases ? [service.name, ...(config?.aliases ?? [])] : [])],
    Links: orNull(links),
    ...(config
      ? {
          IPAMConfig: {
            IPv4Address: config.ipv4_address,
            IPv6Address: config.ipv6_address,
            LinkLocalIPs: config.link_local_ips,
          },
          MacAddress: config.mac_address,
          DriverOpts: Object.keys(options).length > 0 ? options : undefined,
          GwPriority: config.gw_priority,
        }
      : {}),
    MacAddress: config?.mac_address,
  };
}
