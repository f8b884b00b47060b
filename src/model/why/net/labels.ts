/** Routing labels that Traefik doesn't read. */
import type { EvidenceOf } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { ServiceFacts } from '../../cluster/facts.ts';
import type { Fix, Link } from '../chain.ts';
import { because, cause, link, probedBy } from '../finding.ts';
import { deploymentOf, redeploy } from '../history/stack-file.ts';
import { optionFix } from '../host/fixes.ts';
import { siteOf } from '../host/site.ts';
import type { Inquiry } from '../inquiry.ts';
import { rule, type Answer } from '../rule.ts';
import { indentOf, rewrite } from '../settings.ts';
import { updateFix } from '../swarm/fixes.ts';
import { managerOf } from '../swarm/nodes.ts';
import type { Fact } from '../words.ts';
import { about, peersOf, serviceOf, type Peer, type Request } from './peers.ts';
import { refusedRoute } from './routers.ts';
import { stoppedServer } from './targets.ts';
import type { NetFact } from './words.ts';

type Labels = Readonly<Record<string, string>> | null | undefined;
type Unrouted = EvidenceOf<'no-router'>['fact'];

const ENABLE = 'traefik.enable=true';

/** A request for which a Traefik had no router at that time. */
export async function unroutedAt(q: Inquiry, at: number) {
  const entries = await q.allEvidence('no-router');
  return entries.findLast((each) => each.firstAt <= at && at - each.at < SECOND_US / 100);
}

/** Whether the labels have a rule that names the request's host or path. */
const areFor = (labels: Labels, { host, path }: Unrouted) =>
  Object.entries(labels ?? {})
    .flatMap(([key, rule]) => (/^traefik\..*\.rule$/i.test(key) ? rule.split(/[`"]/) : []))
    .some((text) => text === host.split(':')[0] || (text.startsWith('/') && path.startsWith(text)));

const isEnabled = (labels: Labels, { isOpen }: Unrouted) =>
  (labels?.['traefik.enable'] ?? String(isOpen)) === 'true';

/** The proxy recorded that no router matched the request. */
export const unreadLabels = rule(
  'Traefik has no router',
  async (request: Request, proxy: Peer): Answer => {
    const { q, at, probe } = request;
    const entry = await unroutedAt(q, at);
    if (entry?.container !== proxy.Id) return undefined;
    const { fact } = entry;
    let found = fact.refusal
      ? await refusedRoute(q, proxy, fact.refusal, probe)
      : await ofContainers(request, proxy, fact);
    for (const service of q.model.services) found ??= await ofService(q, service, fact);
    return probedBy(
      probe,
      because(
        about(proxy, 'logs', {
          kind: 'no-router',
          proxy: proxy.label,
          target: fact.host + fact.path,
        }),
        found,
      ),
    );
  },
);

async function ofContainers(request: Request, { node }: Peer, fact: Unrouted): Answer {
  const server = (await peersOf(request, node)).find(
    (peer) => !serviceOf(request.q, peer) && areFor(peer.Config.Labels, fact),
  );
  if (!server) return undefined;
  const say = (said: NetFact) => about(server, 'labels', said);
  const name = server.label;
  if (!fact.provider || fact.provider === 'swarm') return missingProvider(say, name, 'docker');
  if (!server.wasRunning) return stoppedServer(request, server);
  if (isEnabled(server.Config.Labels, fact)) return undefined;
  const site = { ...siteOf(request.q, server, 'main'), probe: request.probe.command };
  return notEnabled(
    say,
    name,
    await optionFix(site, { add: [['--label', ENABLE]] }, 'labels', ENABLE, 'add'),
  );
}

async function ofService(q: Inquiry, service: ServiceFacts, fact: Unrouted): Answer {
  const {
    name,
    record: { Spec },
  } = service;
  const shows = `docker service inspect -f '{{json .Spec.Labels}}' ${name}`;
  const say = (said: NetFact) => link(said, managerOf(q), shows, { type: 'service', name });
  if (!areFor(Spec.Labels, fact)) return taskLabels(say, q, service, fact);
  if (fact.provider !== 'swarm') return missingProvider(say, name, 'swarm');
  if (isEnabled(Spec.Labels, fact)) return undefined;
  return notEnabled(say, name, updateFix(q, service, '--label-add', ENABLE));
}

type Say = (fact: NetFact) => Link<Fact>;

/** The labels fit the request, but Traefik doesn't have the provider that reads them. */
const missingProvider = rule(
  'Traefik lacks the provider',
  (say: Say, name: string, provider: 'docker' | 'swarm') =>
    cause(say({ kind: 'provider-missing', name, provider })),
);

/** The labels fit the request, but neither they nor Traefik's default enable them. */
const notEnabled = rule('labels not enabled', (say: Say, name: string, fixes: readonly Fix[]) =>
  cause(say({ kind: 'not-enabled', name }), fixes),
);

/** The labels that fit the request are on a service's containers, and the Swarm provider reads the service's. */
const taskLabels = rule(
  'labels on the tasks',
  async (say: Say, q: Inquiry, service: ServiceFacts, fact: Unrouted) => {
    const labels = service.record.Spec.TaskTemplate.ContainerSpec?.Labels ?? {};
    if (fact.provider !== 'swarm' || !areFor(labels, fact)) return undefined;
    const flags = Object.entries(labels).flatMap(([key, value]) =>
      key.startsWith('traefik.') ? ['--label-add', `${key}=${value}`] : [],
    );
    const move = await moveUnderDeploy(q, service);
    const fixes = updateFix(q, service, ...flags).flatMap((update) =>
      move ? [{ ...update, ...move }, update] : [update],
    );
    return cause(say({ kind: 'labels-on-containers', name: service.name }), fixes);
  },
);

/** Moves the lines as they are, with their variables and comments. */
async function moveUnderDeploy(q: Inquiry, service: ServiceFacts) {
  const deployment = await deploymentOf(q, service);
  const [labels, deploy] = ['labels', 'deploy'].map((key) => deployment?.linesAt(key));
  if (!deployment || !labels?.[0]) return undefined;
  const before = labels.map(({ text }) => text);
  const indent = indentOf(labels[0]);
  const step = deploy?.[1] ? indentOf(deploy[1]).slice(indent.length) : '  ';
  const moved = [`${indent}deploy:`, ...before.map((text) => step + text)];
  // A `deploy` on one line has settings that this edit would drop.
  if (deploy?.length === 1) return undefined;
  const edits = deploy?.[0]
    ? [{ ...rewrite(labels[0]), before }, rewrite(deploy[0], ...moved)]
    : [{ ...rewrite(labels[0], ...moved), before }];
  return { edits, commands: [redeploy(q, deployment.call)] };
}
