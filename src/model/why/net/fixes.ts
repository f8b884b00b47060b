/** Candidate fixes for failed requests. */
import type { Edit, Fix, NodeCommand } from '../chain.ts';
import { fixBy } from '../finding.ts';
import type { Inspected } from '../inquiry.ts';
import { projectOf, recreate, type RunChange } from '../recreate.ts';
import { editKey } from '../service-keys.ts';
import { buildOfImage, linesOf, findSetting, replaceIn, rewrite } from '../settings.ts';
import { hasDns, networksOf, serviceOf, type Peer, type Request } from './peers.ts';
import { joinHostPort } from './values.ts';

export type Trial = Pick<Request, 'q' | 'probe'> & Partial<Pick<Request, 'client'>>;

/** Succeeds if a container runs without restarts and is healthy, or has finished without an error. */
export function worksProbe({ node, name }: Inspected): NodeCommand {
  const format =
    '{{.State.Status}} {{.State.ExitCode}} {{.RestartCount}} {{if .State.Health}}{{.State.Health.Status}}{{end}}';
  return {
    node,
    command: `sleep 5; docker inspect -f '${format}' ${name} | grep -Eq '^(running|exited) 0 0 (healthy)?$'`,
  };
}

/** Applies `edits` to a Compose service, or `change` to any other container. */
async function changed(
  { q, probe }: Trial,
  container: Inspected,
  edits: readonly Edit[],
  change?: RunChange,
): Promise<Fix[]> {
  if (projectOf(container) ? edits.length === 0 : !change) return [];
  const commands = await recreate(q, container, change);
  return commands.length > 0 ? [{ edits, commands, probe }] : [];
}

const asWord = (text: string) =>
  new RegExp(`(?<![\\w.-])${text.replaceAll(/\W/g, '\\$&')}(?![\\w.-])`);

/** Replaces a host or port wherever a container may have it from: a variable, its command or a file. */
export async function replaceValue(
  trial: Trial,
  container: Inspected | undefined,
  from: string,
  to: string,
): Promise<Fix[]> {
  if (!container) return [];
  const { q } = trial;
  const { Config } = container;
  const pattern = asWord(from);
  const swap = (text: string) => text.replace(pattern, () => to);
  const fixes: Fix[] = [];
  for (const entry of Config.Env?.filter((each) => pattern.test(each)) ?? []) {
    const place = await findSetting(q, container, { env: entry.replace(/=.*/s, '') });
    const change: RunChange = { drop: (_, value) => value === entry, add: [['-e', swap(entry)]] };
    const edits = place && projectOf(container) ? [replaceIn(place, pattern, to)] : [];
    fixes.push(...(await changed(trial, container, edits, change)));
  }
  const check = Config.Healthcheck?.Test?.slice(1).join(' ') ?? '';
  if (pattern.test(check))
    fixes.push(
      ...(await changed(trial, container, [], {
        drop: (flag) => flag === '--health-cmd',
        add: [['--health-cmd', swap(check)]],
      })),
    );
  if (Config.Cmd?.some((word) => pattern.test(word)))
    fixes.push(...(await changed(trial, container, [], { command: Config.Cmd.map(swap) })));
  if (fixes.length > 0) return fixes;
  const place = await findSetting(q, container, { text: from });
  return place && pattern.test(place.text)
    ? applyEdit(trial, container, replaceIn(place, pattern, to))
    : editSource(trial, container, pattern, to);
}

/** The most files of a build context that are searched. */
const MAX_SOURCES = 20;

/** Changes the first matching line in the top-level files that a container's image was built from. */
export async function editSource(
  trial: Trial,
  container: Inspected,
  pattern: RegExp,
  to: string,
): Promise<Fix[]> {
  const { q } = trial;
  const context = (await buildOfImage(q, container))?.context;
  const entries = (context && (await q.folder(container.node, context))) || [];
  for (const { name } of entries
    .filter((each) => /\.(py|[cm]?js|conf|sh|go|php|rb)$/.test(each.name))
    .slice(0, MAX_SOURCES)) {
    const place = (await linesOf(q, container.node, `${context}/${name}`)).find(
      ({ text }) => pattern.test(text) && !/^\s*(#|\/\/)/.test(text),
    );
    if (place)
      return applyEdit(
        trial,
        container,
        rewrite(place, place.text.replace(pattern, () => to).replace(', )', ')')),
      );
  }
  return [];
}

export async function applyEdit(
  { q, probe }: Trial,
  container: Inspected,
  edit: Edit,
): Promise<Fix[]> {
  const { node, name } = container;
  const project = projectOf(container);
  const build = await buildOfImage(q, container);
  const commands = project
    ? [
        {
          node,
          command: `${project.command} up -d ${build ? '--build ' : ''}--force-recreate ${project.service}`,
        },
      ]
    : build
      ? [{ node, command: build.command }, ...(await recreate(q, container))]
      : [{ node, command: `docker restart ${name}` }];
  return [{ edits: [edit], commands, probe }];
}

/** Points the client at another host or port. */
export async function redirect(
  request: Request,
  to: { host?: string; port?: number },
): Promise<Fix[]> {
  const { client, dial } = request;
  if (!client) return [];
  const { host = dial.host, port = dial.port } = to;
  // The request's own probe would still try the old address.
  const trial = { q: request.q, probe: worksProbe(client) };
  const whole = await replaceValue(
    trial,
    client,
    joinHostPort(dial.host, dial.port),
    joinHostPort(host, port),
  );
  if (whole.length > 0) return whole;
  return to.host
    ? replaceValue(trial, client, dial.host, host)
    : replaceValue(trial, client, String(dial.port), String(port));
}

/** Publishes a port, in place of the mapping that contains `old`. */
export async function publish(
  trial: Trial,
  server: Inspected,
  outer: number,
  inner: number,
  old?: string,
): Promise<Fix[]> {
  const { q, probe } = trial;
  const mapping = `${outer}:${inner}`;
  const service = serviceOf(q, server);
  if (service) {
    const remove = old ? `--publish-rm ${old.split(':').at(-1)} ` : '';
    return fixBy(
      probe,
      q.model.leader ?? server.node,
      `docker service update -d ${remove}--publish-add ${mapping} ${service.name}`,
    );
  }
  const place = old && (await findSetting(q, server, { key: 'ports', text: old }));
  const edits = place
    ? [replaceIn(place, old, mapping)]
    : await editKey(q, server, ['ports', mapping, 'add']);
  const drop = (flag: string, value: string) =>
    flag === '-p' && old !== undefined && asWord(old).test(value);
  return changed(trial, server, edits, { drop, add: [['-p', mapping]] });
}

export const rerun = (trial: Trial, container: Inspected, change: RunChange): Promise<Fix[]> =>
  changed(trial, container, [], change);

export async function addHostAlias(trial: Trial, client: Inspected): Promise<Fix[]> {
  const entry = 'host.docker.internal:host-gateway';
  const edits = await editKey(trial.q, client, ['extra_hosts', entry, 'add']);
  return changed(trial, client, edits, { add: [['--add-host', entry]] });
}

/** Adds a network that leads outside, and leaves the internal one as it is for its other containers. */
export async function addOpenNetwork(trial: Trial, container: Inspected): Promise<Fix[]> {
  const { node, name } = container;
  if (serviceOf(trial.q, container)) return [];
  return projectOf(container)
    ? changed(trial, container, await editKey(trial.q, container, ['networks', 'default', 'add']))
    : fixBy(trial.probe, node, `docker network connect bridge ${name}`, `docker restart ${name}`);
}

export async function shareNetwork(trial: Trial, client: Peer, server: Peer): Promise<Fix[]> {
  const theirs = networksOf(server).find(hasDns);
  const project = projectOf(client)?.name;
  const key = project && theirs?.startsWith(`${project}_`) && theirs.slice(project.length + 1);
  if (key) return changed(trial, client, await editKey(trial.q, client, ['networks', key, 'add']));
  const existing = theirs ?? networksOf(client).find(hasDns);
  const network = existing ?? `${server.label}-net`;
  return fixBy(
    trial.probe,
    client.node,
    ...(existing ? [] : [`docker network create ${network}`]),
    ...[server, client]
      .filter((each) => !networksOf(each).includes(network))
      .map(({ name }) => `docker network connect ${network} ${name}`),
    ...(client.State.Status === 'running' ? [] : [`docker restart ${client.name}`]),
  );
}

/** Makes a Compose service wait until its only dependency accepts connections. */
export async function waitForHealth(
  { q, client, probe }: Trial,
  server: Peer,
  port: number,
): Promise<Fix[]> {
  const project = client && projectOf(client);
  if (!project || project.name !== projectOf(server)?.name) return [];
  const needs = client.Config.Labels?.['com.docker.compose.depends_on']?.split(',') ?? [];
  if (needs.some((each) => each && !each.startsWith(`${server.label}:`))) return [];
  const test = `nc -z 127.0.0.1 ${port} || bash -c '</dev/tcp/127.0.0.1/${port}'`;
  const need = { [server.label]: { condition: 'service_healthy' } };
  const check = { test, interval: '2s', retries: 30 };
  const edits = [
    ...(await editKey(q, client, ['depends_on', need])),
    ...(server.Config.Healthcheck ? [] : await editKey(q, server, ['healthcheck', check])),
  ];
  // Both containers start again, or a mere retry would pass for a cure.
  return [
    {
      edits,
      commands: [{ node: client.node, command: `${project.command} up -d --force-recreate` }],
      probe,
    },
  ];
}
