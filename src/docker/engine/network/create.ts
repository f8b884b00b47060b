/**
 * `POST /networks/create` for local networks (moby `daemon/network.go` createNetwork, libnetwork
 * `controller.go` NewNetwork).
 */
import {
  apiRefusal,
  type ApiCall,
  type ApiError,
  type Labels,
  decodeBody,
  isApiError,
  NOTICES,
} from '../../../api/index.ts';
import type { Shape } from '../../../lib/go-compat/index.ts';
import { SECOND_US, type Runtime, type Wakeable } from '../../../lib/base/index.ts';
import { sha256Hex } from '../../content/index.ts';
import { formatAddress6, parseCidr } from '../../../linux/kernel/index.ts';
import { NEW_NETWORK, valueIn } from '../../../api/versions/index.ts';
import { isPredefined } from './endpoint-rules.ts';
import { checkSubnets } from './ipam.ts';
import { ipamFlaw } from './ipam-flaws.ts';
import { isIPv6 } from './ipam6.ts';
import type { IpamConfig, NetworkConfiguration } from './network-configuration.ts';
import type { NetworkHost } from './network-host.ts';
import { noticeNetwork } from './notices.ts';
import type { NetworkRecord } from './records.ts';

const CREATE: Shape = {
  struct: 'types.NetworkCreateRequest',
  fields: {
    CheckDuplicate: 'bool',
    Driver: 'string',
    Scope: 'string',
    EnableIPv4: 'bool',
    EnableIPv6: 'bool',
    IPAM: {
      struct: 'network.IPAM',
      fields: {
        Driver: 'string',
        Options: { map: 'string' },
        Config: {
          list: {
            struct: 'network.IPAMConfig',
            fields: {
              Subnet: 'string',
              IPRange: 'string',
              Gateway: 'string',
              AuxiliaryAddresses: { map: 'string' },
            },
          },
        },
      },
    },
    Internal: 'bool',
    Attachable: 'bool',
    Ingress: 'bool',
    ConfigOnly: 'bool',
    ConfigFrom: { struct: 'network.ConfigReference', fields: { Network: 'string' } },
    Options: { map: 'string' },
    Labels: { map: 'string' },
    Name: 'string',
  },
};

interface CreateBody {
  readonly CheckDuplicate?: boolean;
  readonly Driver?: string;
  readonly Scope?: string;
  readonly EnableIPv4?: boolean;
  readonly EnableIPv6?: boolean;
  readonly IPAM?: {
    readonly Driver?: string;
    readonly Options?: Labels | null;
    readonly Config?: readonly IpamConfig[];
  } | null;
  readonly Internal?: boolean;
  readonly Attachable?: boolean;
  readonly Ingress?: boolean;
  readonly ConfigOnly?: boolean;
  readonly ConfigFrom?: { readonly Network?: string } | null;
  readonly Options?: Labels | null;
  readonly Labels?: Labels | null;
  readonly Name?: string;
}

/** Time that the engine spends searching for a plugin with the driver's name. */
const PLUGIN_SEARCH_US = 15 * SECOND_US;

export function createNetwork(on: NetworkHost, call: ApiCall): void {
  const decoded = decodeBody(call, CREATE, 'read-json');
  if (isApiError(decoded)) return call.fail(decoded);
  const body = (decoded.value ?? {}) as CreateBody;
  const { Name: name = '', Driver: given = '' } = body;
  const driver = given === '' ? 'bridge' : given;
  if (isPredefined(name)) {
    const message = `operation is not permitted on predefined ${name} network `;
    return call.fail({ status: 403, message });
  }
  const role = on.swarm?.role() ?? 'inactive';
  // As in Docker, an empty name counts as a duplicate of any network. `none` always exists, so look that one up.
  const known = name === '' ? on.networkNamed('none') : on.networkNamed(name);
  const inSwarm = role === 'manager' && on.swarm!.networks().some(({ Spec }) => Spec.Name === name);
  const { checksIpam, isNameUnique } = valueIn(on.release, NEW_NETWORK);
  if (inSwarm || (known && name !== '' && isNameUnique) || (known && body.CheckDuplicate === true))
    return call.fail(apiRefusal(409, { rule: 'network-exists', name }));
  if (body.EnableIPv4 === false && call.speaks('1.48')) {
    if (driver === 'overlay' && role === 'manager')
      return call.fail({
        status: 400,
        message: 'IPv4 cannot be disabled in a Swarm scoped network',
      });
    if (driver === 'bridge' && !body.EnableIPv6 && !body.ConfigOnly && !body.ConfigFrom?.Network)
      return call.fail({ status: 400, message: 'IPv4 or IPv6 must be enabled' });
    on.runtime.notice('--ipv4=false', NOTICES.ipv4);
  }
  if (name.trim() === '') return call.fail({ status: 500, message: 'invalid name: ' });
  const inSwarmOnly = driver === 'overlay' && role !== 'manager';
  const badIpam =
    checksIpam && !inSwarmOnly && ipamFlaw(body.IPAM?.Config ?? [], body.EnableIPv6 ?? false);
  if (badIpam) return call.fail({ status: 400, message: badIpam });
  noticeNetwork(on.runtime, body.Options ?? {}, body.IPAM?.Options ?? {});
  if (driver === 'overlay' || !['', 'local'].includes(body.Scope ?? '')) {
    const flaw = role === 'manager' ? overlayFlaw(body) : undefined;
    if ((body.IPAM?.Driver || 'default') !== 'default')
      on.runtime.notice('--ipam-driver', NOTICES.option);
    const isBridge = driver !== 'overlay' && body.Scope === 'swarm';
    return flaw ? call.fail(flaw) : createInSwarm(on, call, isBridge, role);
  }
  if (driver === 'host' || driver === 'null') {
    const message = `only one instance of "${driver}" network is allowed`;
    return call.fail({ status: 403, message });
  }
  if (driver !== 'bridge' && driver !== 'macvlan' && driver !== 'ipvlan')
    return new PluginSearch(call, driver).begin(on.runtime);
  const unnamed = (body.IPAM?.Config ?? []).find(({ Subnet = '' }) => Subnet === '');
  if (unnamed)
    return call.fail({ status: 500, message: 'Invalid subnet  : invalid CIDR address: ' });
  const astray = (body.IPAM?.Config ?? []).find(({ Gateway = '' }) => !isAddress(Gateway));
  if (astray) {
    const message = `invalid gateway address ${astray.Gateway!} in Ipam configuration`;
    return call.fail({ status: 500, message });
  }
  const early = body.ConfigOnly === true ? configOnlyFlaw(body) : orderFlaw(body);
  if (early) return call.fail(early);
  const ipam = body.IPAM?.Driver ?? '';
  if (!['', 'default', 'null'].includes(ipam) && body.ConfigOnly !== true)
    return new PluginSearch(call, ipam).begin(on.runtime);
  const configuration = configurationOf(on, body, name, driver);
  if (isApiError(configuration)) return call.fail(configuration);
  const options = { ...on.settings['default-network-opts']?.[driver], ...configuration.options };
  const made = on.addNetwork({ ...configuration, options });
  if (isApiError(made)) return call.fail(made);
  on.event('create', made);
  const warning = known ? `Network with name ${name} (id : ${known.id}) already exists` : '';
  call.json(201, { Id: made.id, Warning: warning });
}

const isAddress = (text: string) =>
  text === '' || text.includes(':') || parseCidr(`${text}/32`) !== undefined;

function overlayFlaw({
  Driver: driver,
  Scope: scope,
  IPAM: ipam,
}: CreateBody): ApiError | undefined {
  if (driver === 'overlay' && scope === 'local') {
    const message = 'cannot downgrade network scope for overlay networks';
    return { status: 403, message };
  }
  const configs = ipam?.Config ?? [];
  if (configs.some(({ Subnet }) => /^[\da-f:.]*:[\da-f:.]*\/\d+$/i.test(Subnet ?? '')))
    return { status: 501, message: 'not simulated: IPv6 subnets on overlay networks' };
  return checkSubnets(configs);
}

/** Validates the options of a config-only network (libnetwork `network.go: validateConfiguration`). */
function configOnlyFlaw(body: CreateBody): ApiError | undefined {
  const { Ingress: ingress, Internal: internal, Attachable: attachable, Scope: scope } = body;
  if ((body.ConfigFrom?.Network ?? '') !== '') {
    const message = 'a configuration network cannot depend on another configuration network';
    return { status: 403, message };
  }
  if (ingress !== true && internal !== true && attachable !== true && (scope ?? '') === '')
    return undefined;
  const message =
    'configuration network can only contain network specific fields. Network operator fields ' +
    'like [ ingress | internal | attachable | scope ] are not supported.';
  return { status: 403, message };
}

function orderFlaw(body: CreateBody): ApiError | undefined {
  const any = (map: object | null | undefined) => Object.keys(map ?? {}).length > 0;
  if ((body.ConfigFrom?.Network ?? '') !== '') {
    const { IPAM: ipam, EnableIPv6: six, Labels: labels, Options: options } = body;
    const own = !['', 'default'].includes(ipam?.Driver ?? '') || any(ipam?.Config);
    if (own || six === true || any(labels) || any(ipam?.Options))
      return {
        status: 403,
        message:
          'user specified configurations are not supported if the network depends on a ' +
          'configuration network',
      };
    if (any(options)) {
      const message =
        'network driver options are not supported if the network depends on a configuration network';
      return { status: 403, message };
    }
  }
  if (body.Ingress !== true) return undefined;
  return { status: 403, message: 'Ingress network can only be global scope network' };
}

function createInSwarm(
  on: NetworkHost,
  call: ApiCall,
  isBridge: boolean,
  role: 'inactive' | 'worker' | 'manager',
): void {
  if (role === 'manager') return on.swarm!.handle(call);
  if (role === 'worker') {
    const message =
      'Cannot create a multi-host network from a worker node. Please create the network from a ' +
      'manager node.';
    return call.fail({ status: 403, message, refusal: { rule: 'not-a-manager' } });
  }
  if (isBridge) {
    const message = 'cannot create a swarm scoped network when swarm is not active';
    return call.fail({ status: 403, message });
  }
  const message =
    'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect ' +
    'this node to swarm and try again.';
  call.fail({ status: valueIn(on.release, NEW_NETWORK).noManager, message });
}

function configurationOf(
  on: NetworkHost,
  body: CreateBody,
  name: string,
  driver: NetworkConfiguration['driver'],
): NetworkConfiguration | ApiError {
  const configFrom = body.ConfigFrom?.Network ?? '';
  const configuration: { -readonly [K in keyof NetworkConfiguration]: NetworkConfiguration[K] } = {
    name,
    driver,
    internal: body.Internal ?? false,
    attachable: body.Attachable ?? false,
    enableIPv6: body.EnableIPv6 ?? false,
    configOnly: body.ConfigOnly ?? false,
    configFrom,
    options: body.Options ?? {},
    labels: body.Labels ?? {},
    ipamDriver: (body.IPAM?.Driver ?? '') === '' ? 'default' : body.IPAM!.Driver!,
    ipamOptions: body.IPAM?.Options ?? null,
    ipamConfig: (body.IPAM?.Config ?? []).map(shownConfig),
    createdUs: on.clock.now(),
  };
  const wantsPool = configuration.enableIPv6 && driver === 'bridge' && !configuration.configOnly;
  const hasIPv6 = configuration.ipamConfig.some(isIPv6);
  if (wantsPool && !hasIPv6 && configFrom === '' && valueIn(on.release, NEW_NETWORK).hasIPv6Pool)
    configuration.ipamConfig = [...configuration.ipamConfig, freeSubnet6(on)];
  return configFrom === '' ? configuration : fromConfig(configuration, on.findNetwork(configFrom));
}

/**
 * The first free subnet in this node's ULA range (`deriveULABaseNetwork`; here derived from the node's
 * address, not the engine ID).
 */
function freeSubnet6(on: NetworkHost): IpamConfig {
  const machine = BigInt(`0xfd${sha256Hex(on.address).slice(0, 10)}`);
  const taken = [...on.networks.values()].flatMap(({ six }) => (six ? [six.prefix.base] : []));
  let base = machine << 80n;
  while (taken.includes(base)) base += 1n << 64n;
  return { Subnet: `${formatAddress6(base)}/64`, Gateway: formatAddress6(base + 1n) };
}

/** Omits the fields that were not specified. */
function shownConfig(config: IpamConfig): IpamConfig {
  const { Subnet = '', IPRange = '', Gateway = '', AuxiliaryAddresses = {} } = config;
  return {
    ...(Subnet === '' ? {} : { Subnet }),
    ...(IPRange === '' ? {} : { IPRange }),
    ...(Gateway === '' ? {} : { Gateway }),
    ...(Object.keys(AuxiliaryAddresses).length === 0 ? {} : { AuxiliaryAddresses }),
  };
}

/** `--config-from`: takes addresses, options and labels from a config-only network. */
function fromConfig(
  configuration: NetworkConfiguration,
  config: NetworkRecord | undefined,
): NetworkConfiguration | ApiError {
  if (!config?.configOnly) {
    const message = `configuration network ${JSON.stringify(configuration.configFrom)} does not exist`;
    return { status: 404, message };
  }
  return {
    ...configuration,
    configFrom: config.name,
    internal: config.internal,
    options: config.options,
    labels: config.labels ?? {},
    ipamDriver: config.ipamDriver,
    ipamOptions: config.ipamOptions,
    ipamConfig: config.ipamConfig,
  };
}

/** The search for a network driver plugin. None is ever found, but the engine takes a while to give up. */
class PluginSearch implements Wakeable {
  private readonly call: ApiCall;
  private readonly driver: string;

  constructor(call: ApiCall, driver: string) {
    this.call = call;
    this.driver = driver;
  }

  begin(runtime: Runtime): void {
    runtime.setTimer(PLUGIN_SEARCH_US, this, 'give-up');
  }

  wake(): void {
    this.call.fail({ status: 404, message: `plugin "${this.driver}" not found` });
  }
}
