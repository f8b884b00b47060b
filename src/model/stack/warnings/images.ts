/** Warnings about images that nodes can't pull, or whose programs can't use the Docker socket that they get. */
import { imageProblem } from '../../../api/index.ts';
import { NEWEST_VERSION } from '../../../api/versions/index.ts';
import { hasKnownTags, isLocalName } from '../official.ts';
import { traefikFlags } from '../proxies.ts';
import type { KnownService } from '../targets.ts';
import type { Located } from './warning.ts';

/** Programs that list a swarm's services, which only a manager's engine can do. */
const SWARM_CLIENT =
  /visualizer$|swarmpit\/swarmpit$|shepherd$|swarm-cronjob$|swarm-listener$|caddy-docker-proxy$/;

const hasSocket = ({ attachments }: KnownService) =>
  attachments.some(({ source }) => source.endsWith('/docker.sock'));

function needsManager(service: KnownService): boolean {
  const flags = service.repository === 'traefik' ? traefikFlags(service) : '';
  const readsSwarm =
    /providers\.swarm|swarmmode(?!=false)/.test(flags) && !/endpoint=tcp/.test(flags);
  if (!hasSocket(service) || !(readsSwarm || SWARM_CLIENT.test(service.repository))) return false;
  // A label or a host name may well select a manager.
  return (service.spec.TaskTemplate.Placement?.Constraints ?? []).every((text) =>
    /^node\.(platform\.|role\s*(==\s*worker|!=\s*manager))/i.test(text.trim()),
  );
}

export function* imageWarnings(service: KnownService, hasWorkers: boolean): Iterable<Located> {
  const { name, image, repository, container, env, nodes = [] } = service;
  const about = { service: name, image, at: ['image'] };
  const problem = imageProblem(container.Image!, NEWEST_VERSION);
  if (problem?.kind === 'removed')
    yield { kind: 'removed-image', ...about, replacement: problem.replacement };
  else if (hasKnownTags(repository) && !container.Image!.includes('@'))
    yield { kind: 'missing-tag', ...about };
  const usesApi =
    repository !== 'traefik' ||
    hasSocket(service) ||
    /--(providers\.)?(docker|swarm)\b/.test(traefikFlags(service));
  if (problem?.kind === 'api-too-old' && usesApi && !(problem.variable && env[problem.variable]))
    yield { kind: 'old-docker-api', ...about, replacement: problem.replacement };
  if (isLocalName(repository) && nodes.length > 1) yield { kind: 'local-image', ...about };
  if (hasWorkers && needsManager(service))
    yield { kind: 'needs-manager', service: name, at: ['deploy', 'placement'] };
}
