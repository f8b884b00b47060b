/** Configuration of a local network (libnetwork `drivers/bridge` networkConfiguration). */
import type { Labels } from '../../../api/index.ts';

/** An entry of `IPAM.Config`; unspecified fields are absent. */
export interface IpamConfig {
  readonly Subnet?: string;
  readonly IPRange?: string;
  readonly Gateway?: string;
  readonly AuxiliaryAddresses?: Labels;
}

/** Body of `POST /networks/create`, with the fields that matter here. */
export interface NetworkConfiguration {
  readonly name: string;
  readonly driver: 'bridge' | 'host' | 'null' | 'macvlan' | 'ipvlan';
  readonly internal: boolean;
  readonly attachable: boolean;
  readonly enableIPv6: boolean;
  readonly configOnly: boolean;
  readonly configFrom: string;
  readonly options: Labels;
  readonly labels: Labels;
  readonly ipamDriver: string;
  readonly ipamOptions: Labels | null;
  readonly ipamConfig: readonly IpamConfig[];
  readonly createdUs: number;
}

/** A configuration with default settings. */
export function plainConfiguration(
  name: string,
  driver: NetworkConfiguration['driver'],
  createdUs: number,
) {
  return {
    name,
    driver,
    internal: false,
    attachable: false,
    enableIPv6: false,
    configOnly: false,
    configFrom: '',
    options: {},
    labels: {},
    ipamDriver: 'default',
    ipamOptions: null,
    ipamConfig: [],
    createdUs,
  } satisfies NetworkConfiguration;
}
