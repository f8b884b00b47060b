/**
 * Code shared by `context create` and `context update`: their help, and endpoints from `--docker
 * KEY=VALUE,...` (docker/cli: cli/command/context/options.go). Kubernetes endpoints are not simulated.
 */
import { goQuote } from '../../../../lib/go-compat/index.ts';
import { parseBool } from '../../flag-values.ts';
import { ValueError } from '../../value-error.ts';
import type { Flag } from '../../command.ts';
import { CliError, notSimulated } from '../../errors.ts';
import type { FlagSet } from '../../flags.ts';
import type { Invocation } from '../../invocation.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { ContextStore, type EndpointMeta, type TlsMaterial } from '../../remote/context-store.ts';
import { defaultEndpoint, tlsOfFiles } from '../../remote/endpoint.ts';
import { parseSsh } from '../../remote/host.ts';

export const longHelp = (verb: 'create' | 'update', summary: string) =>
  `${summary}\n\nDocker endpoint config:\n\nNAME                DESCRIPTION\n` +
  "from                Copy named context's Docker endpoint configuration\n" +
  'host                Docker endpoint on which to connect\nca                  ' +
  'Trust certs signed only by this CA\ncert                Path to TLS ' +
  'certificate file\nkey                 Path to TLS key file\nskip-tls-verify     ' +
  'Skip TLS certificate validation\n\nKubernetes endpoint config:\n\n' +
  "NAME                 DESCRIPTION\nfrom                 Copy named context's " +
  'Kubernetes endpoint configuration\nconfig-file          Path to a Kubernetes ' +
  'config file\ncontext-override     Overrides the context set in the kubernetes ' +
  'config file\nnamespace-override   Overrides the namespace set in the ' +
  `kubernetes config file\n\nExample:\n\n$ docker context ${verb} my-context ` +
  '--description "some description" --docker ' +
  '"host=tcp://myserver:2376,ca=~/ca-file,cert=~/cert-file,key=~/key-file"';

export const DESCRIPTION_FLAGS: readonly Flag[] = [
  {
    name: 'default-stack-orchestrator',
    type: 'string',
    help:
      'Default orchestrator for stack operations to use with this context ' +
      '(swarm|kubernetes|all)',
  },
  { name: 'description', type: 'string', help: 'Description of the context' },
  { name: 'docker', type: 'stringToString', help: 'set the docker endpoint (default [])' },
];
export const KUBERNETES_FLAG: Flag = {
  name: 'kubernetes',
  type: 'stringToString',
  help: 'set the kubernetes endpoint (default [])',
};

const KEYS = ['from', 'host', 'ca', 'cert', 'key', 'skip-tls-verify'];

export interface GivenEndpoint {
  readonly meta: EndpointMeta;
  readonly tls: TlsMaterial | undefined;
}

export function refuseKubernetes(flags: FlagSet): void {
  if (flags.changed('kubernetes')) throw notSimulated('Kubernetes endpoints in contexts');
}

/**
 * Validates and returns `--default-stack-orchestrator`. Without a Kubernetes endpoint, swarm is the only
 * usable orchestrator.
 */
export function orchestratorOf(flags: FlagSet): string {
  const given = flags.text('default-stack-orchestrator');
  if (!['', 'swarm', 'kubernetes', 'all'].includes(given))
    throw new CliError(
      `unable to parse default-stack-orchestrator: specified orchestrator ${goQuote(given)} ` +
        'is invalid, please use either kubernetes, swarm or all',
    );
  return given;
}

export function checkOrchestrator(orchestrator: string): void {
  if (orchestrator === 'kubernetes' || orchestrator === 'all')
    throw new CliError(
      `cannot specify orchestrator ${goQuote(orchestrator)} without configuring a ` +
        'Kubernetes endpoint',
    );
}

/** Parses the `--docker` flag into the context's Docker endpoint. */
export function* dockerEndpoint(c: Invocation): Sys<GivenEndpoint> {
  try {
    return yield* readEndpoint(c);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    throw new CliError(`unable to create docker endpoint config: ${error.message}`);
  }
}

function* readEndpoint(c: Invocation): Sys<GivenEndpoint> {
  const given = new Map(c.flags.list<readonly (readonly [string, string])[]>('docker').flat());
  const strange = [...given.keys()].filter((key) => !KEYS.includes(key));
  if (strange.length > 0)
    throw new CliError(strange.map((key) => `${key}: unrecognized config key`).join('\n'));
  const value = (key: string) => given.get(key) ?? '';
  const from = given.get('from');
  if (from !== undefined) {
    const meta = yield* endpointOf(c, from);
    return { meta, tls: undefined };
  }
  const tls = yield* tlsOfFiles(value('ca'), value('cert'), value('key'));
  const SkipTLSVerify = skipsVerify(given.get('skip-tls-verify') ?? 'false');
  const Host = value('host');
  checkHost(Host);
  return { meta: { ...(Host === '' ? {} : { Host }), SkipTLSVerify }, tls };
}

function skipsVerify(text: string): boolean {
  try {
    return parseBool(text);
  } catch (error) {
    if (!(error instanceof ValueError)) throw error;
    throw new CliError(`skip-tls-verify: ${error.message}`);
  }
}

function checkHost(host: string): void {
  if (host === '') return;
  if (host.startsWith('ssh://')) {
    try {
      parseSsh(host);
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      throw new CliError(`invalid docker endpoint options: ${error.message}`);
    }
  } else if (!host.includes('://'))
    throw new CliError(
      `unable to apply docker endpoint options: unable to parse docker host \`${host}\``,
    );
}

/** Looks up the endpoint of another context, which may be "default". */
function* endpointOf(c: Invocation, name: string): Sys<EndpointMeta> {
  if (name === 'default') {
    const { host, skipTlsVerify } = yield* defaultEndpoint(c.client.flags, c.env);
    return { Host: host, SkipTLSVerify: skipTlsVerify };
  }
  const { Endpoints } = yield* new ContextStore(c.env).get(name);
  const found = Endpoints['docker'];
  if (!found) throw new CliError(`unable to get endpoint from context ${goQuote(name)}`);
  return found;
}
