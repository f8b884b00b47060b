/** Commands that failed. */
import type { Evidence, EvidenceOf } from '../../../api';
import type { ApiFailure, CommandFacts, DockerCall } from '../../commands/facts';
import { because, disruptive, follow, type Finding } from '../finding';
import type { Inquiry } from '../inquiry';
import { commandLine } from '../recreate';
import { resolvePath } from '../settings';
import { explainBuild } from './builds';
import { explainVolume } from './data';
import { explainMissing } from './files';
import { commandFix } from './fixes';
import { explainProcess, explainReason } from './reasons';
import { causeAt, excerpt, messageOf, observed, type Answer, type Site } from './site';

/** The part of a command that failed. A later success, as in `docker ... | tail`, doesn't undo it. */
export function failedPart({ docker, lines }: CommandFacts) {
  const line = lines.findLast(({ status }) => status);
  const last = docker.at(-1);
  return { line, call: last?.status ? last : undefined };
}

export async function explainCommand(q: Inquiry, command: CommandFacts): Answer {
  const { line, call } = failedPart(command);
  const part = call ?? line;
  if (!part) return undefined;
  const { node, at } = part;
  const text = call ? commandLine(['docker', ...call.words]) : line!.text;
  const site: Site = { q, node, role: 'other', at, shows: text };
  const symptom = observed(site, {
    kind: 'command-failed',
    command: excerpt(text),
    status: part.status!,
  });
  const output = messageOf(line?.error.split('\n')[0] ?? '');
  const isOwn = (entry: Evidence) => entry.cause === command.id && entry.at >= at;
  const failures = (await q.evidenceOf(node, 'process-failed')).filter(isOwn);
  const inPlace = async (entry: Evidence): Promise<Site> => ({
    ...site,
    container: await q.container(node, entry.container),
  });
  const ofProcess = async (entry: EvidenceOf<'process-failed'>) =>
    explainProcess(await inPlace(entry), symptom, entry);
  const own = failures.findLast(({ container }) => !container || command.within !== undefined);
  const rejected = (await q.evidenceOf(node, 'rejected', 'config-invalid')).findLast(
    (entry) => isOwn(entry) && !entry.container,
  );
  if (call) {
    const usage = explainUsage(
      site,
      call,
      output,
      rejected?.fact.kind === 'rejected' && rejected.fact.why === 'bad-reference',
    );
    if (usage) return because(symptom, usage);
    const build = (await q.evidenceOf(node, 'build-failed')).find(isOwn);
    if (build) return explainBuild(q, node, build);
    const ended = (await q.evidenceOf(node, 'start-failed', 'container-exited')).findLast(
      (entry) =>
        isOwn(entry) &&
        (entry.fact.kind === 'start-failed' ||
          (!rejected &&
            entry.fact.status === call.status &&
            command.docker.some(
              (each) => each.status && / (run|start|up|attach)$/.test(each.command),
            ))),
    );
    const container =
      ended && (await q.explain({ type: 'container', name: ended.container, node }));
    if (container) return container;
    if (command.docker.some((each) => each.status && each.command.endsWith(' exec'))) {
      const process = failures.findLast(
        (entry) => entry.container && entry.fact.status === call.status,
      );
      if (process) return ofProcess(process);
      const exec = (await q.evidenceOf(node, 'exec-failed')).findLast(
        (entry) => isOwn(entry) && entry.pid === undefined,
      );
      if (exec) return because(symptom, await explainReason(await inPlace(exec), exec.fact));
    }
    const found = await explainRefusal(site, command, call, rejected);
    if (found) return because(symptom, found);
  } else if (rejected && !own?.fact.reason)
    return because(symptom, await explainReason(site, rejected.fact));
  const found = own && (!call || own.fact.reason) && (await ofProcess(own));
  if (found && found.links[1]?.relation !== 'evidence') return found;
  return output
    ? follow(symptom.links, 'evidence', observed(site, { kind: 'command-output', output }))
    : symptom;
}

function explainUsage(
  site: Site,
  { usage, command, words, args, flags }: DockerCall,
  output: string,
  isBadImage: boolean,
): Finding | undefined {
  const help = commandLine(['docker', ...command.split(' ').filter(Boolean), '--help']);
  const pasted = (usage || isBadImage) && words.find((text) => /^[–—]|[“”‘’]/.test(text));
  if (pasted) return causeAt(site, { kind: 'typographic-character', word: pasted });
  const [image = ''] = args;
  const value = flags.at(-1)?.[1] ?? '';
  if (isBadImage && image.includes(':/') && flags.at(-1)?.[0] === 'volume' && !value.includes(':'))
    return causeAt(site, { kind: 'split-argument', value, word: image });
  const named = command.endsWith('build')
    ? flags.find(([name]) => name === 'tag')?.[1]
    : /^image (tag|pull|push)$/.test(command)
      ? args.at(-1)
      : isBadImage
        ? image
        : undefined;
  if (named && /^[\w./-]*[A-Z][\w./-]*(:[\w.-]+)?$/.test(named))
    return causeAt(site, { kind: 'uppercase-name', word: named });
  if (usage?.kind === 'unknown-command')
    return causeAt(site, { kind: 'unknown-subcommand', word: usage.word }, help);
  if (usage?.kind === 'bad-flag' && output)
    return causeAt(site, { kind: 'bad-flag', output }, help);
  if (usage?.kind !== 'argument-count') return undefined;
  return causeAt(
    site,
    command.endsWith('build') && args.length === 0
      ? { kind: 'no-build-context' }
      : { kind: 'argument-count', command, count: args.length },
    help,
  );
}

async function explainApiError(
  site: Site,
  call: DockerCall,
  { object, action, name, status, message }: ApiFailure,
): Answer {
  const { q, node } = site;
  const containers = await q.containers(node);
  // Clients expect some 404s, so one counts only if it is about a name that the user gave.
  if (status === 404 && call.args.some((text) => text === name || text.startsWith(`${name}:`))) {
    if (object === 'container') return explainNoContainer(site, name, call);
    if (object === 'volume' && call.command.startsWith('volume'))
      return because(
        causeAt(site, { kind: 'no-volume', node, name }, 'docker volume ls'),
        await explainVolume(site, name),
      );
    if (object === 'image' && action !== 'pull' && call.command.startsWith('image'))
      return causeAt(site, { kind: 'no-local-image', node, name }, 'docker images');
  }
  if (status === 400 && object === 'container' && action === 'create')
    return causeAt(site, { kind: 'bad-value', subject: messageOf(message) });
  if (status !== 409) return undefined;
  if (object === 'container') {
    const container = await q.container(node, name);
    const own = { ...site, container };
    if (action === 'create') {
      const probe = `${commandLine(['docker', 'inspect', '-f', '{{.Id}}', name])} | grep -v ${container?.Id} | grep -q .`;
      const isDetached =
        call.command === 'container run' && call.flags.some(([flag]) => flag === 'detach');
      return causeAt(
        own,
        { kind: 'name-taken', name },
        'docker ps -a',
        isDetached ? commandFix({ ...site, probe }, [`docker rm -f ${name}`, site.shows]) : [],
      );
    }
    if (action === 'remove')
      return causeAt(
        own,
        { kind: 'remove-running', name },
        'docker ps',
        disruptive(commandFix({ ...site, probe: site.shows }, [`docker stop ${name}`])),
      );
    if (action === 'rename' || container?.State.Status === 'running') return undefined;
    return because(
      causeAt(own, { kind: 'needs-running' }, 'docker ps -a'),
      await q.explain({ type: 'container', name, node }),
    );
  }
  if (action !== 'remove' || (object !== 'image' && object !== 'volume')) return undefined;
  const image =
    object === 'image'
      ? await q.json<{ Id: string; RepoTags: string[] | null }>(node, `/images/${name}/json`)
      : undefined;
  const users = containers
    .filter(({ ImageID, Mounts }) =>
      image ? ImageID === image.Id : Mounts.some(({ Name }) => Name === name),
    )
    .map(({ Names }) => Names[0]!.slice(1));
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
}

async function explainNoContainer(site: Site, name: string, { command, args }: DockerCall): Answer {
  const { q, node } = site;
  const known = await q.container(node, name);
  const shows = 'docker ps -a';
  if (known && !known.isRemoved) {
    const path =
      command === 'container cp' &&
      args[0]!.startsWith(`${name}:`) &&
      args[0]!.slice(name.length + 1);
    if (path && path.includes('*')) return causeAt(site, { kind: 'cp-wildcard' });
    return path
      ? explainMissing({ ...site, container: known }, { path: resolvePath('/', path), cwd: '/' })
      : undefined;
  }
  if (known)
    return known.HostConfig.AutoRemove
      ? because(
          causeAt(site, { kind: 'auto-removed', name }, shows),
          await q.explain({ type: 'container', name, node }),
        )
      : causeAt(site, { kind: 'container-deleted', name }, shows);
  const member = (await q.containers(node)).find(
    ({ Labels }) =>
      (Labels['com.docker.compose.service'] ?? Labels['com.docker.swarm.service.name']) === name,
  );
  if (member)
    return causeAt(
      site,
      { kind: 'service-not-container', name, container: member.Names[0]!.slice(1) },
      shows,
    );
  for (const other of q.nodes)
    if ((await q.container(other, name))?.isRemoved === false)
      return causeAt(
        { ...site, node: other },
        { kind: 'container-elsewhere', name, node: other },
        shows,
      );
  return causeAt(
    site,
    (await q.image(node, name))
      ? { kind: 'image-not-container', name }
      : { kind: 'no-container', node, name },
    shows,
  );
}

/** A refusal by the client, a registry or the daemon. */
async function explainRefusal(
  site: Site,
  command: CommandFacts,
  call: DockerCall,
  rejected: EvidenceOf<'rejected' | 'config-invalid'> | undefined,
): Answer {
  const { q } = site;
  const { node, at } = call;
  const isOwn = (entry: Evidence) => entry.cause === command.id && entry.at >= at;
  const error = command.apiErrors.findLast((each) => each.at >= at);
  const registry = (
    await q.evidenceOf(node, 'pull-failed', 'push-failed', 'registry-plain')
  ).findLast(isOwn);
  // Compose builds an image that it fails to pull.
  const isBuilt = (await q.evidenceOf(node, 'image-built')).some(isOwn);
  const stated =
    rejected ?? (isBuilt || /^(service|stack) /.test(call.command) ? undefined : registry);
  const found = stated
    ? stated.fact.kind === 'registry-plain'
      ? causeAt(site, stated.fact, 'docker info')
      : await explainReason(site, stated.fact)
    : error && (await explainApiError({ ...site, node: error.node }, call, error));
  if (found) return found;
  const unset = (await q.evidenceOf(node, 'variable-unset')).find(isOwn);
  if (
    unset &&
    command.apiErrors.some(({ object, name }) => object === 'image' && /^\/|:$/.test(name))
  )
    return causeAt(
      site,
      { kind: 'image-variable-unset', name: unset.fact.name },
      'docker compose config',
    );
  return undefined;
}
