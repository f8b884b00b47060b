/** IPAM validation for new networks that reports all errors at once (moby `api/types/network/ipam.go`). */
import {
  formatAddress,
  formatAddress6,
  parseAddress,
  parseAddress6,
} from '../../../linux/kernel/index.ts';
import { joined } from './endpoint-settings.ts';
import type { IpamConfig } from './network-configuration.ts';

interface Address {
  readonly six: boolean;
  readonly value: bigint;
}
interface Prefix extends Address {
  readonly bits: number;
}

const WIDTH = (six: boolean) => (six ? 128 : 32);
const familyOf = ({ six }: Address) => (six ? 'IPv6' : 'IPv4');

function readAddress(text: string): Address | undefined {
  if (text.includes(':')) {
    const value = parseAddress6(text);
    return value === undefined ? undefined : { six: true, value };
  }
  const value = parseAddress(text);
  return value === undefined ? undefined : { six: false, value: BigInt(value) };
}

function readPrefix(text: string): Prefix | undefined {
  const [, address = '', length = ''] = /^([^/]*)\/(\d{1,3})$/.exec(text) ?? [];
  const parsed = readAddress(address);
  const bits = Number(length);
  return parsed && length !== '' && bits <= WIDTH(parsed.six) ? { ...parsed, bits } : undefined;
}

function masked({ six, value, bits }: Prefix): Prefix {
  const rest = BigInt(WIDTH(six) - bits);
  return { six, value: (value >> rest) << rest, bits };
}

function shown({ six, value, bits }: Prefix): string {
  return `${six ? formatAddress6(value) : formatAddress(Number(value))}/${bits}`;
}

const has = (prefix: Prefix, address: Address) =>
  masked({ ...address, bits: prefix.bits }).value === masked(prefix).value;

function addressFlaw(text: string, subnet: Prefix): string | undefined {
  const address = readAddress(text);
  if (!address) return 'invalid address';
  if (address.six !== subnet.six) return `parent subnet is an ${familyOf(subnet)} block`;
  return has(subnet, address)
    ? undefined
    : `parent subnet ${shown(subnet)} doesn't contain this address`;
}

function rangeFlaws(text: string, subnet: Prefix): string[] {
  const range = readPrefix(text);
  const flaw = (why: string) => `invalid ip-range ${text}: ${why}`;
  if (!range) return [flaw('invalid CIDR block notation')];
  if (range.six !== subnet.six) return [flaw(`parent subnet is an ${familyOf(subnet)} block`)];
  const whole = masked(range);
  const wide = range.bits < subnet.bits;
  const apart = !has(wide ? range : subnet, wide ? subnet : range);
  return [
    ...(wide ? [flaw(`CIDR block is bigger than its parent subnet ${shown(subnet)}`)] : []),
    ...(whole.value === range.value ? [] : [flaw(`it should be ${shown(whole)}`)]),
    ...(apart ? [flaw(`parent subnet ${shown(subnet)} doesn't contain ip-range`)] : []),
  ];
}

function configFlaws(config: IpamConfig, enableIPv6: boolean): string[] {
  const { Subnet = '', IPRange = '', Gateway = '', AuxiliaryAddresses = {} } = config;
  const subnet = readPrefix(Subnet);
  if (!subnet) return [`invalid subnet ${Subnet}: invalid CIDR block notation`];
  if (subnet.six && !enableIPv6) return [];
  const whole = masked(subnet);
  const gateway = Gateway === '' ? undefined : addressFlaw(Gateway, subnet);
  return [
    ...(whole.value === subnet.value
      ? []
      : [`invalid subnet ${shown(subnet)}: it should be ${shown(whole)}`]),
    ...(IPRange === '' ? [] : rangeFlaws(IPRange, subnet)),
    ...(gateway === undefined ? [] : [`invalid gateway ${Gateway}: ${gateway}`]),
    ...Object.entries(AuxiliaryAddresses).flatMap(([name, address]) => {
      const flaw = address === '' ? undefined : addressFlaw(address, subnet);
      return flaw === undefined ? [] : [`invalid auxiliary address ${name}: ${flaw}`];
    }),
  ];
}

/** Returns an error message that lists all problems in the IPAM config, or undefined if it is valid. */
export function ipamFlaw(configs: readonly IpamConfig[], enableIPv6: boolean): string | undefined {
  const flaws = configs.flatMap((config) => configFlaws(config, enableIPv6));
  return flaws.length === 0 ? undefined : `invalid network config:\n${joined(flaws)}`;
}
