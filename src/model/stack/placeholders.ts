/** The choice between a simulated server and a placeholder. A server runs only if all that it needs is known. */
import { strings } from '../../docker/cli/stack/loader.ts';
import { addressesOf, type CallGraph } from './dependencies.ts';
import { isSimulated } from './images.ts';
import { userPath, type LoadedStack } from './load.ts';
import { configsOf, nginxRoutes, traefikFlags } from './proxies.ts';
import { publishedPorts, textOf, type Service } from './service.ts';
import { dict, variableUses } from './variables.ts';
import type { StackQuestion } from './words.ts';

const CLUSTERED =
  /replset|replicaof|slaveof|sentinel|cluster-enabled|wsrep|shardsvr|configsvr|\.sh\b|ssl|tls/i;
/** Directives that need certificates, passwords or another protocol, or that would limit test traffic. */
const NEEDS_MORE =
  /\b(ssl_certificate|auth_basic|auth_request|fastcgi_pass|uwsgi_pass|grpc_pass|load_module|limit_req|deny|stream)\s|proxy_pass\s+https/;

function canRunWebServer(service: Service, graph: CallGraph): boolean {
  const configs = configsOf(service);
  if (configs.length === 0)
    return (
      !service.container.Mounts &&
      graph.needsOf(service).length === 0 &&
      graph.portsOf(service)[0] === 80
    );
  if (configs.some(({ kind, files }) => kind === 'secret' || files.length === 0)) return false;
  const text = textOf(configs);
  const upstreams = new Set([...text.matchAll(/\bupstream\s+([\w.-]+)/g)].map(([, name]) => name));
  const passes = text.match(/\b(proxy_pass|server) [^;{]*;/g)?.join(' ') ?? '';
  const hasOutsideHost = addressesOf(service).some(
    ({ host, port = 80 }) =>
      passes.includes(host) && (port !== 80 || !upstreams.has(host)) && !graph.find(host),
  );
  const published = publishedPorts(service).map(({ TargetPort }) => TargetPort);
  return (
    !NEEDS_MORE.test(text) &&
    !hasOutsideHost &&
    nginxRoutes(service).some(({ port }) => published.includes(port))
  );
}

export function needsPlaceholder(service: Service, stack: LoadedStack, graph: CallGraph): boolean {
  const { facts, repository, container, command, product } = service;
  if (!isSimulated(repository)) return true;
  if (facts.placeholder !== undefined) return facts.placeholder;
  if ((facts.startUs ?? facts.sigterm ?? facts.needs ?? facts.slowUs) !== undefined) return true;
  if (!product.port || container.Command || service.envFiles.some((path) => !stack.files.has(path)))
    return true;
  if (repository === 'traefik') {
    const flags = traefikFlags(service);
    return !/--providers\.(swarm|docker\.swarmmode)/.test(flags) || /endpoint=tcp/.test(flags);
  }
  const { image, command: args, ports } = dict(dict(stack.config['services'])[service.name]);
  if ([...variableUses([image, args, ports])].some(({ name }) => stack.guessedVariables.has(name)))
    return true;
  if (product.role === 'proxy') return !canRunWebServer(service, graph);
  // A health check may run a mounted script, or log in as a user that an init script creates.
  const hasFiles = service.attachments.some(
    ({ kind, target }) => kind === 'config' || /\.\w+\/?$|\/etc\//.test(target),
  );
  return hasFiles || CLUSTERED.test(command);
}

/** Asks for a proxy's missing configuration, unless other settings show where its requests go. */
export function proxyQuestions(service: Service, { assumptions }: LoadedStack): StackQuestion[] {
  const { name, product, facts, settings, repository } = service;
  if (product.role !== 'proxy' || repository === 'traefik' || facts.needs || facts.placeholder)
    return [];
  const missing = configsOf(service).find(({ files }) => files.length === 0);
  if (!missing) return [];
  const file = userPath(missing.source);
  if (strings(settings['depends_on']).length === 0)
    return [{ kind: 'proxy-config', service: name, file }];
  assumptions.push({ kind: 'proxy-config', service: name, name: file });
  return [];
}
