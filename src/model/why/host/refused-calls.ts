/** Calls that the client, a registry or the daemon refused. */
import { nodeNamed } from '../../cluster/find.ts';
import type { ApiFailure, CommandFacts, DockerCall } from '../../commands/facts.ts';
import type { Fix } from '../chain.ts';
import { because, disruptive, type Finding } from '../finding.ts';
import { explainImport } from '../history/copies.ts';
import { retryFix, stopFirstFix } from '../retry.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { rewrite, yamlKey } from '../settings.ts';
import { composeFilesOf } from './compose-files.ts';
import { explainNoContainer } from './container-names.ts';
import { explainVolume } from './data.ts';
import type { FailedCall } from './failed.ts';
import { commandFix } from './fixes.ts';
import { hiddenImage } from './images.ts';
import { explainReason } from './reasons.ts';
import { explainLimit } from './refused-limits.ts';
import { causeAt, messageOf, nameOf, type Site } from './site.ts';
import { explainSplitValue } from './split-argument.ts';
import { explainSwarmName, explainTypo, meantImage } from './typos.ts';

export async function explainRefusal(failed: FailedCall): Answer {
  const { site, command, call } = failed;
  const error = command.apiErrors.findLast(({ at }) => at >= call.at);
  const stated = await statedRefusal(failed);
  // A recorded reason says more than the API's status code.
  const found = stated
    ? await explainReason(site, stated)
    : error && (await explainApiError({ ...site, node: error.node }, failed, error));
  const fact = found?.links[0]?.fact;
  if (found && fact?.kind === 'fixed-name')
    return { ...found, fixes: await unnamedFix(site, call, String(fact.subject)) };
  if (found) return because(found, await explainImageName(site, call, found));
  if (call.command === 'inspect' && error?.status === 404)
    return explainNoContainer(site, call.args.at(-1) ?? '', call);
  return (await unsetImage(failed)) ?? explainSwarmName(site, call);
}

async function statedRefusal({ site: { q, node }, call, isOwn, rejected }: FailedCall) {
  if (rejected) return rejected.fact;
  // Compose builds an image that it fails to pull, and a service's nodes pull for themselves.
  if (
    (await q.evidenceOf(node, 'image-built')).some(isOwn) ||
    /^(service|stack) /.test(call.command)
  )
    return undefined;
  return (await q.evidenceOf(node, 'pull-failed', 'push-failed', 'registry-plain')).findLast(isOwn)
    ?.fact;
}

/** A variable was unset, and the daemon refused an image that lacks its first or last part. */
const unsetImage = rule(
  'image name from an unset variable',
  async ({ site, command, isOwn }: FailedCall) => {
    const unset = (await site.q.evidenceOf(site.node, 'variable-unset')).find(isOwn);
    const isCut = command.apiErrors.some(
      ({ object, name }) => object === 'image' && /^\/|:$/.test(name),
    );
    if (!unset || !isCut) return undefined;
    return causeAt(
      site,
      { kind: 'image-variable-unset', name: unset.fact.name },
      'docker compose config',
    );
  },
);

async function explainApiError(
  site: Site,
  { command, call }: FailedCall,
  error: ApiFailure,
): Answer {
  const { q, node } = site;
  const { object, action, name, status } = error;
  // Clients expect some 404s, so one counts only if it is about a name that the user gave.
  if (status === 404 && call.args.some((text) => text === name || text.startsWith(`${name}:`)))
    return object === 'container'
      ? explainNoContainer(site, name, call)
      : firstOf([missingVolume, overlayNotHere, missingImage], site, call, error);
  const limit = await explainLimit(site, call, error);
  if (limit) return limit;
  if (status === 400) return refusedValue(site, error);
  if (status !== 409) return undefined;
  if (object !== 'container')
    return action === 'remove' && (object === 'image' || object === 'volume')
      ? inUse(site, object, name)
      : undefined;
  const own = { ...site, container: await q.container(node, name) };
  if (action === 'create') return takenName(own, call, name);
  if (action === 'remove') return stillRunning(own, command, call, name);
  return action === 'rename' ? undefined : notRunning(own, call, name);
}

/** The daemon didn't find the volume that a `docker volume` command names. */
const missingVolume = rule(
  'no such volume',
  async (site: Site, call: DockerCall, { object, name }: ApiFailure): Answer => {
    if (object !== 'volume' || !call.command.startsWith('volume')) return undefined;
    return because(
      causeAt(site, { kind: 'no-volume', node: site.node, name }, 'docker volume ls'),
      await explainVolume(site, name),
    );
  },
);

/** A worker didn't find a network that its swarm has. */
const overlayNotHere = rule(
  'overlay absent from a worker',
  (site: Site, _: DockerCall, { object, name }: ApiFailure) => {
    const { q, node } = site;
    const isOverlay = q.model.records?.networks.some(({ Spec }) => Spec.Name === name);
    if (object !== 'network' || !isOverlay || nodeNamed(q.model, node)?.role !== 'worker')
      return undefined;
    return causeAt(site, { kind: 'overlay-not-here', name, node }, 'docker network ls');
  },
);

/** The daemon didn't find the image that a `docker image` command names. */
const missingImage = rule(
  'no such local image',
  (site: Site, call: DockerCall, { object, action, name }: ApiFailure) =>
    object === 'image' && action !== 'pull' && call.command.startsWith('image')
      ? causeAt(site, { kind: 'no-local-image', node: site.node, name }, 'docker images')
      : undefined,
);

/** The daemon answered the creation of a container with status 400. */
const refusedValue = rule(
  'value refused by the daemon',
  (site: Site, { object, action, message }: ApiFailure) =>
    object === 'container' && action === 'create'
      ? causeAt(site, { kind: 'bad-value', subject: messageOf(message) })
      : undefined,
);

/** The daemon reported a conflict when it was to create the container. */
const takenName = rule('container name taken', async (site: Site, call: DockerCall, name: string) =>
  causeAt(site, { kind: 'name-taken', name }, 'docker ps -a', await nameFixes(site, call, name)),
);

/** The daemon reported a conflict when it was to remove the container. */
const stillRunning = rule(
  'removal of a running container',
  (site: Site, command: CommandFacts, call: DockerCall, name: string) =>
    causeAt(
      site,
      { kind: 'remove-running', name },
      'docker ps',
      stopFirstFix(site.q, command, call),
    ),
);

/** The daemon reported a conflict about a container that isn't running. */
const notRunning = rule(
  'call needs a running container',
  async (site: Site, call: DockerCall, name: string): Answer => {
    const { q, node, container } = site;
    if (container?.State.Status === 'running') return undefined;
    const fixes = retryFix(q, call, { first: [`docker start ${name}`] });
    return because(
      causeAt(site, { kind: 'needs-running' }, 'docker ps -a', fixes),
      await q.explain({ type: 'container', name, node }),
    );
  },
);

/** The daemon refused to remove an image or a volume that a container uses, or an image with several tags. */
const inUse = rule(
  'image or volume in use',
  async (site: Site, object: 'image' | 'volume', name: string): Answer => {
    const { q, node } = site;
    const containers = await q.containers(node);
    const image =
      object === 'image'
        ? await q.json<{ Id: string; RepoTags: string[] | null }>(node, `/images/${name}/json`)
        : undefined;
    const users = containers
      .filter(({ ImageID, Mounts }) =>
        image ? ImageID === image.Id : Mounts.some(({ Name }) => Name === name),
      )
      .map(nameOf);
    if (!users[0])
      return (image?.RepoTags?.length ?? 0) > 1
        ? causeAt(site, { kind: 'image-has-tags', name }, 'docker images')
        : undefined;
    const fixes = disruptive(
      commandFix({ ...site, probe: site.shows }, [`docker rm -f ${users.join(' ')}`]),
    );
    return causeAt(
      site,
      { kind: `${object}-in-use`, name, user: users[0] },
      `docker ps -a -f ${image ? 'ancestor' : 'volume'}=${name}`,
      fixes,
    );
  },
);

/** Another name keeps a running container. A stopped one is usually an earlier attempt. */
async function nameFixes({ q, node, container }: Site, call: DockerCall, name: string) {
  if (!call.command.startsWith('container ')) return [];
  const replace = disruptive(retryFix(q, call, { first: [`docker rm -f ${name}`] }));
  let number = 2;
  while (await q.container(node, `${name}${number}`)) number++;
  const words = call.words.map((word, i) =>
    word === `--name=${name}` || (word === name && call.words[i - 1] === '--name')
      ? word + number
      : word,
  );
  const rename = retryFix(q, call, { words });
  return container?.State.Status === 'running' ? [...rename, ...replace] : [...replace, ...rename];
}

/** Repeats a Compose command without a service's `container_name`. */
async function unnamedFix(site: Site, call: DockerCall, service: string): Promise<Fix[]> {
  const { q } = site;
  for (const lines of await composeFilesOf(site, call)) {
    const [place] = yamlKey(lines, ['services', service, 'container_name'])?.lines ?? [];
    if (place) return retryFix(q, call, {}).map((fix) => ({ ...fix, edits: [rewrite(place)] }));
  }
  return [];
}

/** The deeper cause of a refusal that is about the image in a call's first argument. */
async function explainImageName(site: Site, call: DockerCall, { links }: Finding): Answer {
  const kind = links.at(-1)?.fact.kind;
  const [image] = call.args;
  if (!image || !/^(container|image) /.test(call.command)) return undefined;
  if (kind === 'no-command') return explainImport(site, call);
  return kind === 'registry-no-repository' || kind === 'registry-lacks' || kind === 'no-local-image'
    ? ((await hiddenImage(site, image)) ??
        explainSplitValue(site, call) ??
        explainTypo(site, call, [image, meantImage(site.q, image)], 'docker images'))
    : undefined;
}
