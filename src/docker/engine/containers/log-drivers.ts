/**
 * Logging drivers by name, with each one's options and its errors at container start (moby
 * `daemon/logger/factory.go` and the drivers next to it). `docker logs` works with all but `none`, because
 * the daemon keeps a copy. Nothing is actually sent anywhere.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { type ApiError } from '../../../api/index.ts';
import { parseRamSize } from '../../../lib/go-compat/index.ts';
import { NetNamespace } from '../../../linux/kernel/index.ts';
import type { EngineCore } from '../core.ts';
import { readHostFile } from '../registry/host-file.ts';
import type { Container } from './container.ts';
import type { HostConfig } from './host-config.ts';

type Options = Readonly<Record<string, string>>;

interface Driver {
  readonly options: string;
  /**
   * Validates the driver's options when a container is created. Runs before the check for unknown option
   * names.
   */
  readonly check?: (options: Options) => string | undefined;
  /** Validates the driver's options when the container starts. */
  readonly start?: (options: Options, core: EngineCore) => string | undefined;
}

const COMMON = 'env env-regex labels labels-regex tag';
/** Options common to all drivers. */
const GENERAL = [
  'mode',
  'max-buffer-size',
  'cache-disabled',
  'cache-max-file',
  'cache-max-size',
  'cache-compress',
];
const FACILITIES =
  /^(kern|user|mail|daemon|auth|syslog|lpr|news|uucp|cron|authpriv|ftp|local[0-7]|\d+)?$/;
const SYSLOG_FORMATS = ['', 'rfc3164', 'rfc5424', 'rfc5424micro'];
const FLUENTD_ADDRESS = '127.0.0.1:24224';

const DRIVERS: Readonly<Record<string, Driver>> = wordTable({
  'json-file': { options: `max-file max-size compress ${COMMON}` },
  local: { options: 'max-file max-size compress' },
  journald: { options: COMMON },
  syslog: {
    options: `syslog-address syslog-facility syslog-format syslog-tls-ca-cert syslog-tls-cert syslog-tls-key syslog-tls-skip-verify ${COMMON}`,
    check: syslogFlaw,
    start: startSyslog,
  },
  gelf: {
    options: `gelf-address gelf-compression-level gelf-compression-type gelf-tcp-max-reconnect gelf-tcp-reconnect-delay ${COMMON}`,
    check: gelfFlaw,
    start: ({ 'gelf-address': address = '' }, core) => {
      const [protocol, where = ''] = address.split('://');
      const refused = protocol === 'tcp' ? dialFlaw(core, where) : undefined;
      return refused && `gelf: cannot connect to GELF endpoint: ${where} ${refused}`;
    },
  },
  fluentd: {
    options:
      'fluentd-address fluentd-async fluentd-async-connect fluentd-buffer-limit ' +
      'fluentd-max-retries fluentd-request-ack fluentd-retry-wait fluentd-sub-second-precision ' +
      COMMON,
    check: fluentdFlaw,
    start: (options, core) => {
      if ([options['fluentd-async'], options['fluentd-async-connect']].includes('true'))
        return undefined;
      return dialFlaw(
        core,
        (options['fluentd-address'] ?? FLUENTD_ADDRESS).replace(/^tcp:\/\//, ''),
      );
    },
  },
  awslogs: {
    options:
      'awslogs-create-group awslogs-credentials-endpoint awslogs-datetime-format awslogs-endpoint awslogs-group awslogs-multiline-pattern awslogs-region awslogs-stream tag',
    check: (options) =>
      'awslogs-group' in options ? undefined : "must specify a value for log opt 'awslogs-group'",
    start: (options) =>
      'awslogs-region' in options
        ? 'failed to create Cloudwatch log stream: NoCredentialProviders: no valid providers in chain. Deprecated.\n' +
          '\tFor verbose messaging see aws.Config.CredentialsChainVerboseErrors'
        : 'Cannot determine region for awslogs driver',
  },
  gcplogs: {
    options: `gcp-project gcp-log-cmd gcp-meta-zone gcp-meta-name gcp-meta-id ${COMMON}`,
    start: () =>
      "No project was specified and couldn't read project from the metadata server. Please specify a project",
  },
  logentries: {
    options: `logentries-token line-only ${COMMON}`,
    check: (options) => (options['logentries-token'] ? undefined : 'Missing logentries token'),
  },
  splunk: {
    options: `splunk-url splunk-token splunk-source splunk-sourcetype splunk-index splunk-capath splunk-caname splunk-insecureskipverify splunk-format splunk-verify-connection splunk-gzip splunk-gzip-level splunk-index-acknowledgment ${COMMON}`,
    start: startSplunk,
  },
});

function addressFlaw(option: string, address: string, protocols: RegExp): string | undefined {
  if (protocols.test(address)) return undefined;
  return `${option} should be in form proto://address, got ${address}`;
}

function syslogFlaw(options: Options): string | undefined {
  const address = options['syslog-address'] ?? '';
  if (!FACILITIES.test(options['syslog-facility'] ?? '')) return 'invalid syslog facility';
  if (!SYSLOG_FORMATS.includes(options['syslog-format'] ?? '')) return 'Invalid syslog format';
  const protocols = /^(tcp|udp|tcp\+tls|unix|unixgram):\/\//;
  return address === '' ? undefined : addressFlaw('syslog-address', address, protocols);
}

/** The default address is /dev/log, where systemd's journal listens. */
function startSyslog({ 'syslog-address': address = '' }: Options, core: EngineCore) {
  const [protocol = '', where = ''] = address.split('://');
  if (protocol === 'udp' || address === '' || where === '/dev/log') return undefined;
  return protocol.startsWith('tcp') ? dialFlaw(core, where) : 'Unix syslog delivery error';
}

function gelfFlaw({ 'gelf-address': address = '' }: Options): string | undefined {
  if (address === '') return 'gelf-address is a required parameter';
  const flaw = addressFlaw('gelf-address', address, /^(tcp|udp):\/\//);
  if (flaw !== undefined || /:\d+$/.test(address)) return flaw;
  return 'gelf: please provide gelf-address as proto://host:port';
}

function fluentdFlaw({ 'fluentd-address': address = '' }: Options): string | undefined {
  const port = /^(?:tcp:\/\/)?[^:/]*:(.*)$/.exec(address)?.[1];
  if (port === undefined || /^\d+$/.test(port)) return undefined;
  const reason = `strconv.Atoi: parsing ${JSON.stringify(port)}: invalid syntax`;
  return `invalid fluentd-address ${address}: ${reason}`;
}

function startSplunk(options: Options): string {
  const url = options['splunk-url'];
  if (url === undefined) return 'splunk: splunk-url is expected';
  if (!/^https?:\/\/[^/]+$/.test(url))
    return 'splunk: expected format scheme://dns_name_or_ip:port for splunk-url';
  if (options['splunk-token'] === undefined) return 'splunk: splunk-token is expected';
  return `splunk: failed to verify connection: ${url}`;
}

/**
 * Returns the error that a log driver gets when it connects to an address, or undefined on success. The check
 * is synchronous, so only ports that this host itself listens on count as reachable.
 */
function dialFlaw(core: EngineCore, where: string): string | undefined {
  const mark = where.lastIndexOf(':');
  const [name, port] =
    mark < 0 ? [where, 514] : [where.slice(0, mark), Number(where.slice(mark + 1))];
  const isAddress = /^[\d.]+$/.test(name);
  const hosts = readHostFile(core.kernel, '/etc/hosts').split(/\s+/);
  if (!isAddress && !hosts.includes(name)) {
    const server = /^nameserver\s+(\S+)/m.exec(readHostFile(core.kernel, '/etc/resolv.conf'))?.[1];
    return `dial tcp: lookup ${name} on ${server ?? '127.0.0.1'}:53: no such host`;
  }
  const { net } = core.kernel.namespaces;
  const address = isAddress ? name : '127.0.0.1';
  if (net instanceof NetNamespace && net.listenerFor('tcp', address, port)) return undefined;
  return `dial tcp ${name === 'localhost' ? '[::1]' : name}:${port}: connect: connection refused`;
}

/** Validates the log config of a create request. */
export function validateLogging({ LogConfig: log }: Partial<HostConfig>): ApiError | undefined {
  const name = log?.Type || 'json-file';
  const options = log?.Config ?? {};
  if (name === 'none') return undefined;
  const bad = (message: string): ApiError => ({ status: 400, message });
  const driver = Object.hasOwn(DRIVERS, name) ? DRIVERS[name] : undefined;
  if (!driver) return bad(`error looking up logging plugin ${name}: plugin "${name}" not found`);
  const flaw = modeFlaw(options) ?? driver.check?.(options);
  if (flaw !== undefined) return bad(flaw);
  const known = [...GENERAL, ...driver.options.split(' ')];
  const unknown = Object.keys(options).find((option) => !known.includes(option));
  if (unknown === undefined) return undefined;
  const whose = name === 'local' ? 'log driver local' : `${name} log driver`;
  return bad(`unknown log opt '${unknown}' for ${whose}`);
}

function modeFlaw({ mode = '', 'max-buffer-size': size }: Options): string | undefined {
  if (!['', 'blocking', 'non-blocking'].includes(mode))
    return `logger: logging mode not supported: ${mode}`;
  if (size === undefined) return undefined;
  if (mode !== 'non-blocking')
    return "logger: max-buffer-size option is only supported with 'mode=non-blocking'";
  if (parseRamSize(size) !== undefined) return undefined;
  return `error parsing option max-buffer-size: invalid size: '${size}'`;
}

/** The reason a remote logging driver cannot start. */
export function logDriverFlaw(core: EngineCore, container: Container): ApiError | undefined {
  const { Type, Config } = container.hostConfig.LogConfig;
  const reason = DRIVERS[Type]?.start?.(Config, core);
  if (reason === undefined) return undefined;
  return { status: 500, message: `failed to initialize logging driver: ${reason}` };
}
