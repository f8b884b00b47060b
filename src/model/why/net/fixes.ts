/** Candidate fixes for failed requests. */
import type { Edit, Fix, NodeCommand } from '../chain.ts';
import { fixBy } from '../finding.ts';
import type { Inquiry, Inspected } from '../inquiry.ts';
import { commandLine, projectOf, recreate, type RunChange } from '../recreate.ts';
import {
  buildOfImage,
  linesOf,
  findSetting,
  indentOf,
  replaceIn,
  rewrite,
  serviceKey,
} from '../settings.ts';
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

/** Adds an item to a list of a Compose service. A missing list starts with the `implied` items. */
async function addItem(
  q: Inquiry,
  container: Inspected,
  key: string,
  item: string,
  implied: string[] = [],
): Promise<Edit[]> {
  const [head, first] = (await serviceKey(q, container, key))?.lines ?? [];
  if (!head)
    return setKey(
      q,
      container,
      key,
      [...implied, item].map((each) => `- ${each}`),
    );
  if (!first) return [replaceIn(head, '[', `[${item}, `)];
  return [rewrite(first, `${indentOf(first)}- ${item}`, first.text)];
}

/** Replaces or adds a key of a Compose service. */
async function setKey(
  q: Inquiry,
  container: Inspected,
  key: string,
  value: readonly string[],
): Promise<Edit[]> {
  const [head, first] = (await serviceKey(q, container, ''))?.lines ?? [];
  if (!head || !first) return [];
  const lines = [`${key}:`, ...value.map((line) => `  ${line}`)].map(
    (line) => indentOf(first) + line,
  );
  const old = (await serviceKey(q, container, key))?.lines;
  if (!old?.[0]) return [rewrite(head, head.text, ...lines)];
  return [{ ...rewrite(old[0], ...lines), before: old.map(({ text }) => text) }];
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
  const { q, probe } = trial;
  const { node, Config } = container;
  const pattern = asWord(from);
  const swap = (text: string) => text.replace(pattern, () => to);
  const service = serviceOf(q, container);
  const fixes: Fix[] = [];
  for (const entry of Config.Env?.filter((each) => pattern.test(each)) ?? []) {
    const place = await findSetting(q, container, { env: entry.replace(/=.*/s, '') });
    const change: RunChange = { drop: (_, value) => value === entry, add: [['-e', swap(entry)]] };
    const edits = place && projectOf(container) ? [replaceIn(place, pattern, to)] : [];
    if (service)
      fixes.push(
        ...fixBy(
          probe,
          q.model.leader ?? node,
          commandLine([
            'docker',
            'service',
            'update',
            '-d',
            '--env-add',
            swap(entry),
            service.name,
          ]),
        ),
      );
    else fixes.push(...(await changed(trial, container, edits, change)));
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
    : await addItem(q, server, 'ports', `"${mapping}"`);
  const drop = (flag: string, value: string) =>
    flag === '-p' && old !== undefined && asWord(old).test(value);
  return changed(trial, server, edits, { drop, add: [['-p', mapping]] });
}

export const rerun = (trial: Trial, container: Inspected, change: RunChange): Promise<Fix[]> =>
  changed(trial, container, [], change);

export async function addHostAlias(trial: Trial, client: Inspected): Promise<Fix[]> {
  const entry = 'host.docker.internal:host-gateway';
  return changed(trial, client, await addItem(trial.q, client, 'extra_hosts', entry), {
    add: [['--add-host', entry]],
  });
}

/** Adds a network that leads outside, and leaves the internal one as it is for its other containers. */
export async function addOpenNetwork(trial: Trial, container: Inspected): Promise<Fix[]> {
  const { node, name } = container;
  if (serviceOf(trial.q, container)) return [];
  return projectOf(container)
    ? changed(trial, container, await addItem(trial.q, container, 'networks', 'default'))
    : fixBy(trial.probe, node, `docker network connect bridge ${name}`, `docker restart ${name}`);
}

export async function shareNetwork(trial: Trial, client: Peer, server: Peer): Promise<Fix[]> {
  const theirs = networksOf(server).find(hasDns);
  const project = projectOf(client)?.name;
  if (project && theirs?.startsWith(`${project}_`))
    return changed(
      trial,
      client,
      await addItem(trial.q, client, 'networks', theirs.slice(project.length + 1), ['default']),
    );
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
  const edits = [
    ...(await setKey(q, client, 'depends_on', [
      `${server.label}:`,
      '  condition: service_healthy',
    ])),
    ...(server.Config.Healthcheck
      ? []
      : await setKey(q, server, 'healthcheck', [`test: ${test}`, 'interval: 2s', 'retries: 30'])),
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
