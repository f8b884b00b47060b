/** Routing labels that Traefik doesn't read. */
import type { EvidenceOf } from '../../../api';
import { SECOND_US } from '../../../lib/base';
import type { ServiceFacts } from '../../cluster/facts';
import { flagValues } from '../../commands/facts';
import type { Fix } from '../chain';
import { because, cause, link, probedBy, type Finding } from '../finding';
import { optionFix } from '../host/fixes';
import { siteOf } from '../host/site';
import type { Inquiry } from '../inquiry';
import { commandLine, inFolder } from '../recreate';
import { indentOf, linesOf, resolvePath, rewrite, yamlKey } from '../settings';
import { managerOf } from '../swarm/nodes';
import { updateFix } from '../swarm/placement';
import { about, peersOf, serviceOf, type Peer, type Request } from './peers';
import { refusedRoute } from './routers';
import { stoppedServer } from './targets';
import type { NetFact } from './words';

type Labels = Readonly<Record<string, string>> | null | undefined;
type Unrouted = EvidenceOf<'no-router'>['fact'];

const ENABLE = 'traefik.enable=true';

/** A request for which a Traefik had no router at that time. */
export async function unroutedAt(q: Inquiry, at: number) {
  const entries = await Promise.all(q.nodes.map((node) => q.evidenceOf(node, 'no-router')));
  return entries.flat().findLast((each) => each.firstAt <= at && at - each.at < SECOND_US / 100);
}

/** Whether the labels have a rule that names the request's host or path. */
const areFor = (labels: Labels, { host, path }: Unrouted) =>
  Object.entries(labels ?? {})
    .flatMap(([key, rule]) => (/^traefik\..*\.rule$/i.test(key) ? rule.split(/[`"]/) : []))
    .some((text) => text === host.split(':')[0] || (text.startsWith('/') && path.startsWith(text)));

const isEnabled = (labels: Labels, { isOpen }: Unrouted) =>
  (labels?.['traefik.enable'] ?? String(isOpen)) === 'true';

export async function unreadLabels(request: Request, proxy: Peer): Promise<Finding | undefined> {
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
}

async function ofContainers(request: Request, { node }: Peer, fact: Unrouted) {
  const { q, probe } = request;
  const server = (await peersOf(request, node)).find(
    (peer) => !serviceOf(q, peer) && areFor(peer.Config.Labels, fact),
  );
  if (!server) return undefined;
  const name = server.label;
  if (!fact.provider || fact.provider === 'swarm')
    return cause(about(server, 'labels', { kind: 'provider-missing', name, provider: 'docker' }));
  if (!server.wasRunning) return stoppedServer(request, server);
  if (isEnabled(server.Config.Labels, fact)) return undefined;
  const site = { ...siteOf(q, server, 'main'), probe: probe.command };
  return cause(
    about(server, 'labels', { kind: 'not-enabled', name }),
    await optionFix(site, { add: [['--label', ENABLE]] }, 'labels', [ENABLE]),
  );
}

async function ofService(q: Inquiry, service: ServiceFacts, fact: Unrouted) {
  const { name } = service;
  const { Labels: own, TaskTemplate } = service.record.Spec;
  const ofTasks = TaskTemplate.ContainerSpec?.Labels;
  const say = (said: NetFact) =>
    link(said, managerOf(q), `docker service inspect -f '{{json .Spec.Labels}}' ${name}`, {
      type: 'service',
      name,
    });
  if (areFor(own, fact)) {
    if (fact.provider !== 'swarm')
      return cause(say({ kind: 'provider-missing', name, provider: 'swarm' }));
    return isEnabled(own, fact)
      ? undefined
      : cause(say({ kind: 'not-enabled', name }), updateFix(q, service, '--label-add', ENABLE));
  }
  if (fact.provider !== 'swarm' || !areFor(ofTasks, fact)) return undefined;
  const flags = Object.entries(ofTasks!).flatMap(([key, value]) =>
    key.startsWith('traefik.') ? ['--label-add', `${key}=${value}`] : [],
  );
  const [update] = updateFix(q, service, ...flags);
  const move = await moveUnderDeploy(q, service);
  return cause(
    say({ kind: 'labels-on-containers', name }),
    move ? [{ ...update!, ...move }, update!] : [update!],
  );
}

/** The next deploy would undo an update by hand, so a stack's file is the better place. */
async function moveUnderDeploy(
  q: Inquiry,
  { stack, shortName }: ServiceFacts,
): Promise<Omit<Fix, 'probe'> | undefined> {
  const call = q.calls.findLast(
    ({ command, args }) => command === 'stack deploy' && args[0] === stack,
  );
  if (!call) return undefined;
  const [{ node, words }, folder] = [call, q.folderOf(call)];
  const file = await linesOf(
    q,
    node,
    resolvePath(folder, flagValues(call, 'compose-file')[0] ?? ''),
  );
  const [labels, deploy] = ['labels', 'deploy'].map(
    (key) => yamlKey(file, ['services', shortName, key])?.lines,
  );
  if (!labels?.[0]) return undefined;
  const before = labels.map(({ text }) => text);
  const indent = indentOf(labels[0]);
  const step = deploy?.[1] ? indentOf(deploy[1]).slice(indent.length) : '  ';
  const moved = [`${indent}deploy:`, ...before.map((text) => step + text)];
  // A `deploy` on one line has settings that this edit would drop.
  if (deploy?.length === 1) return undefined;
  const edits = deploy
    ? [{ ...rewrite(labels[0]), before }, rewrite(deploy[0]!, ...moved)]
    : [{ ...rewrite(labels[0], ...moved), before }];
  return {
    edits,
    commands: [{ node, command: inFolder(folder, commandLine(['docker', ...words])) }],
  };
}
