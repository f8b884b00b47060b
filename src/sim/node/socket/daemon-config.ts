/** The daemon's settings for its API sockets. */
import type { DaemonSettings } from '../../../docker/engine/index.ts';

/** The daemon's default listen address. */
const DEFAULT_HOST = 'unix:///var/run/docker.sock';
export const CONFIG_FILE = '/etc/docker/daemon.json';

export interface DaemonConfig {
  /** The address that Prometheus scrapes; '' if disabled. */
  readonly metrics: string;
  readonly hosts: readonly string[];
  /** The TLS settings; undefined if TCP connections are unencrypted. */
  readonly tls: TlsFiles | undefined;
}

export interface TlsFiles {
  readonly ca: string;
  /** Path of the certificate; '' means the one in ~/.docker, if it exists. */
  readonly cert: string;
  readonly key: string;
  /** Clients must present a certificate signed by `ca`. */
  readonly verify: boolean;
}

export function socketConfig(settings: DaemonSettings): DaemonConfig {
  const {
    tlscacert: ca = '/root/.docker/ca.pem',
    tlscert: cert = '',
    tlskey: key = '',
    tlsverify: verify = false,
  } = settings;
  return {
    metrics: settings['metrics-addr'] ?? '',
    hosts: settings.hosts ?? [DEFAULT_HOST],
    tls: verify || settings.tls ? { ca, cert, key, verify } : undefined,
  };
}

/** Parses `-H` like opts.ParseHost: protocol and address, with the daemon's defaults. */
export function parseListenHost(
  host: string,
  secure: boolean,
): { readonly protocol: string; readonly address: string; readonly port: number } | string {
  const [, protocol = 'tcp', rest = ''] = /^(?:(\w+):\/\/)?(.*)$/.exec(host.trim()) ?? [];
  if (protocol === 'unix') return { protocol, address: rest || '/var/run/docker.sock', port: 0 };
  if (protocol === 'fd') return { protocol: 'unix', address: '/var/run/docker.sock', port: 0 };
  if (protocol !== 'tcp') return `Invalid bind address format: ${host}`;
  const [, address = '', port] = /^(.*?)(?::(\d*))?$/.exec(rest.replace(/\/.*$/, '')) ?? [];
  return {
    protocol,
    address: address === '' || address === 'localhost' ? '127.0.0.1' : address,
    port: Number(port || (secure ? 2376 : 2375)),
  };
}
