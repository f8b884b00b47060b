/** A server's refusal of its configuration, of a login or of a query. */
import type { Evidence, EvidenceOf } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { baseOf } from '../../../lib/go-compat/index.ts';
import { because, type Finding } from '../finding.ts';
import { explainLeftOut } from '../history/copies.ts';
import { sandboxesOf, serviceOf } from '../net/peers.ts';
import { commandLine } from '../recreate.ts';
import { rule, type Answer } from '../rule.ts';
import { buildOfImage, linesOf, rewrite, type Place } from '../settings.ts';
import { explainLostData } from './data.ts';
import { showLines } from './dockerfile.ts';
import { changeFix, commandFix, originOf, variableFix } from './fixes.ts';
import { explainDefaultName, unprotectFix } from './logins.ts';
import { explainSource, moveFix } from './mounts.ts';
import {
  appendedDirective,
  NGINX_MAIN,
  NGINX_SITES,
  outsideBlock,
  refusedDirective,
} from './nginx-blocks.ts';
import { explainAbsentFile, explainPathAsValue } from './secret-variables.ts';
import {
  causeAt,
  evidenceAt,
  hasContainer,
  imagePaths,
  inspect,
  isWithin,
  messageOf,
  mountAt,
  observed,
  shortName,
  siteOf,
  sourceName,
  variableOf,
  type ContainerSite,
  type Site,
} from './site.ts';
import { explainVariable } from './variables.ts';

const SCRIPTS = '/docker-entrypoint-initdb.d';

/** The server recorded the option, file or line that it refused. */
export const explainConfig = rule(
  'configuration refused by a server',
  async (site: Site, fact: EvidenceOf<'config-invalid'>['fact']): Promise<Finding> => {
    const message = messageOf(fact.message);
    if (fact.input) return observed(site, { kind: 'config-invalid', message });
    if (!fact.path.startsWith('/')) return causeAt(site, { kind: 'config-invalid', message });
    const origin = await originOf(site, fact.path);
    const { line } = fact;
    const path = origin?.path ?? fact.path;
    const lines = origin ? await linesOf(site.q, site.node, path) : [];
    const shows = origin && showLines(path);
    if (line === 0) return observed(site, { kind: 'config-file', path, message });
    const found = causeAt(site, { kind: 'config-line', path, line, message }, shows);
    const directive = refusedDirective(fact.message);
    const appended =
      directive && fact.path === NGINX_MAIN ? await appendedDirective(site, directive) : undefined;
    if (appended || !origin || !isWithin(fact.path, '/etc/nginx')) return because(found, appended);
    const { rebuilds } = origin;
    const above = lines.slice(0, line - 1).findLast(({ text }) => /^\s*[^#\s]/.test(text));
    return because(
      found,
      (await missingSemicolon(site, above, rebuilds)) ??
        (await misplacedConfig(site, fact.path, lines)) ??
        (directive ? await outsideBlock(site, { directive, lines, line, rebuilds }) : undefined),
    );
  },
);

/** The line above the one that nginx refused ends without `;` or a brace. */
const missingSemicolon = rule(
  'nginx line without a semicolon',
  async (site: Site, above: Place | undefined, rebuilds: boolean) => {
    if (!above || /[;{}'"]\s*(#.*)?$/.test(above.text)) return undefined;
    const fixes = await changeFix(site, { edits: [rewrite(above, `${above.text};`)], rebuilds });
    return causeAt(site, { kind: 'no-semicolon', line: above.line }, showLines(above.path), fixes);
  },
);

/** nginx.conf has only a `server` block, or a file in conf.d has an `http` or `events` block. */
const misplacedConfig = rule(
  'nginx file in the wrong place',
  async (site: Site, path: string, lines: readonly Place[]) => {
    const isWhole = lines.some(({ text }) => /^\s*(http|events)\s*\{/.test(text));
    const isSite = !isWhole && lines.some(({ text }) => /^\s*server\s*\{/.test(text));
    if (!(isSite && path === NGINX_MAIN) && !(isWhole && isWithin(path, NGINX_SITES)))
      return undefined;
    const fixes = await moveFix(site, path, isSite ? `${NGINX_SITES}/default.conf` : NGINX_MAIN);
    return causeAt(
      site,
      { kind: isSite ? 'site-as-main-config' : 'main-config-as-site' },
      lines[0] && showLines(lines[0].path),
      fixes,
    );
  },
);

/** The mount in which the server found a database when it started. */
async function oldData(site: Site): Promise<string | undefined> {
  const path = (await evidenceAt(site, 'data-found')).at(-1)?.fact.path;
  const mount = path === undefined ? undefined : mountAt(site.container, path);
  return mount ? sourceName(mount) : path;
}

/** The server found data when it started, and has an init script that mentions `name`. */
export const explainSkippedScripts = rule(
  'init scripts were skipped',
  async (site: ContainerSite, name: string = ''): Answer => {
    const { q, node, container } = site;
    const mounts = container.Mounts.filter(({ Destination }) => isWithin(Destination, SCRIPTS));
    const paths: string[] = [];
    for (const mount of mounts) {
      const wrong = await explainSource(site, mount);
      if (wrong) return wrong;
      paths.push(
        ...((await q.folder(node, mount.Source))?.map(
          (entry) => `${mount.Source}/${entry.name}`,
        ) ?? [mount.Source]),
      );
    }
    const source = await oldData(site);
    if (!source) return undefined;
    const build = await buildOfImage(q, container);
    for (const file of build?.files ?? [])
      if ((await imagePaths(site, `${SCRIPTS.slice(1)}/${baseOf(file)}`)).length > 0)
        paths.push(`${build?.context}/${file}`);
    const texts = await Promise.all(paths.map((path) => q.file(node, path)));
    if (!texts.some((text) => text?.toLowerCase().includes(name.toLowerCase()))) return undefined;
    const skipped = causeAt(site, { kind: 'init-skipped', name: shortName(container), source });
    const hasFailed = (await evidenceAt(site, 'init-failed')).length > 0;
    return because(skipped, hasFailed ? causeAt(site, { kind: 'init-unfinished' }) : undefined);
  },
);

/** The variables that each kind of refusal may come from. */
const CREDENTIALS: Readonly<Record<string, RegExp>> = {
  password: /PASS|PWD/,
  'no-password': /PASS|PWD/,
  user: /USER/,
  database: /(DB|DATABASE|DB_NAME)(_FILE)?$/,
};

type DatabaseRefusal = EvidenceOf<'login-refused' | 'table-missing' | 'query-refused'>;

/** A server's refusal of the client that failed just afterward. */
export async function explainRefusalBefore(
  client: Site,
  failure: Pick<Evidence, 'at' | 'cause' | 'container'>,
): Answer {
  const { q } = client;
  const sandboxes = await sandboxesOf(q, client.node);
  const own = sandboxes
    .filter(({ container }) => container === failure.container)
    .flatMap(({ addresses }) => addresses);
  const everywhere = await q.onAll((node) => sandboxesOf(q, node));
  const subnetOf = (address: string) => address.replace(/\d+$/, '');
  // A service sees the address of the load balancer on the client's network, so only the time ties them together.
  const isBalancer = (peer: string, server: string | undefined) =>
    q.model.services.some(({ history }) => history.some((task) => task.container?.id === server)) &&
    own.some((address) => subnetOf(address) === subnetOf(peer)) &&
    !everywhere.some((each) => each.container && each.addresses.includes(peer));
  const isOwn = ({ fact, at, container, cause: input }: DatabaseRefusal) => {
    if (at > failure.at || at < failure.at - SECOND_US) return false;
    if (fact.kind !== 'login-refused') return input === failure.cause;
    if (!/^(?!127\.)\d+\./.test(fact.peer))
      return container === failure.container && input === failure.cause;
    return (
      own.includes(fact.peer) ||
      (at > failure.at - SECOND_US / 10 && isBalancer(fact.peer, container)) ||
      (input === failure.cause &&
        !sandboxes.some((each) => each.container && each.addresses.includes(fact.peer)))
    );
  };
  const entry = (await q.allEvidence('login-refused', 'table-missing')).findLast(isOwn);
  return entry && explainRefusal(client, entry.node, entry);
}

type Login = EvidenceOf<'login-refused'>['fact'];

/** The server recorded that it refused a login or a query. */
export const explainRefusal = rule(
  'refused by a database',
  async (client: Site, node: string, entry: DatabaseRefusal): Answer => {
    const { fact, container: id, at } = entry;
    const container = await client.q.container(node, id);
    if (!container) return undefined;
    // A client that has given up must try again before a change to the server can show.
    const again =
      client.role === 'main' ? `docker start ${client.container?.name} && sleep 3 && ` : '';
    const probe = client.probe && client.node === node ? again + client.probe : undefined;
    const server = { ...siteOf(client.q, container, 'other'), at, probe };
    const name = shortName(container);
    if (fact.kind !== 'login-refused') return refusedQuery(server, name, at);
    const { why, user, database = '' } = fact;
    const refused = causeAt(server, { kind: `login-${why}`, name, user, database });
    if (why === 'protected-mode') return { ...refused, fixes: await unprotectFix(server) };
    return because(
      refused,
      // A name or password that nobody meant to send comes before a comparison of the settings.
      (await explainSecretVariables(client, server, fact)) ??
        (await explainDefaultName(server, { ...entry, fact })) ??
        (await (why === 'user' || why === 'database'
          ? explainName(server, fact)
          : explainPassword(client, server, fact))),
    );
  },
);

/** Earlier simulator builds record only a missing table. */
async function refusedQuery(server: ContainerSite, name: string, at: number): Answer {
  const isNow = (each: Evidence) => each.at === at;
  const message = (await evidenceAt(server, 'query-refused')).findLast(isNow)?.fact.message;
  const missing = (await evidenceAt(server, 'table-missing')).findLast(isNow)?.fact;
  const table =
    missing &&
    because(
      causeAt(server, { ...missing, name }),
      (await explainSkippedScripts(server, missing.table)) ?? (await explainLostData(server)),
    );
  if (!message) return table;
  return because(
    causeAt(server, { kind: 'query-refused', name, message: messageOf(message) }),
    table,
  );
}

interface Setting {
  readonly variable: string;
  readonly value: string;
}

const ownerOf = (server: ContainerSite) => settingOf(server, /_USER(NAME)?$/);

async function explainName(server: ContainerSite, { why, user, database = '' }: Login): Answer {
  const wanted = why === 'user' ? user : database;
  const set = why === 'user' ? ownerOf(server) : settingOf(server, /_(DB|DATABASE)$/);
  const isSet = set?.value === wanted;
  return (
    (isSet ? await olderData(server, set) : undefined) ??
    (await explainSkippedScripts(server, wanted)) ??
    (await explainLeftOut(server)) ??
    (set && (await explainVariable(server, set.variable))) ??
    (set && !isSet ? otherName(server, set) : explainLostData(server))
  );
}

async function explainPassword(client: Site, server: ContainerSite, login: Login): Answer {
  const { why, user, stored } = login;
  if (why !== 'password' && why !== 'no-password') return undefined;
  if (login.hasNewline) return trailingNewline(client, stored ?? '');
  const isOwner = user === (ownerOf(server)?.value ?? 'postgres');
  if (!isOwner && user !== 'root') return undefined;
  const name = isOwner ? '^([A-Z]+|MONGO.*)_PASSWORD' : 'ROOT_PASSWORD';
  const set = settingOf(server, new RegExp(`${name}$`));
  if (!set) {
    const file = settingOf(server, new RegExp(`${name}_FILE$`));
    const isShared = secretsOf(server).some((secret) => secretsOf(client).includes(secret));
    return file && why === 'password' && isShared ? olderData(server, file) : undefined;
  }
  return (
    (why === 'password' && set.value !== stored ? await olderData(server, set) : undefined) ??
    (await explainVariable(server, set.variable)) ??
    (hasContainer(client) ? otherPassword(client, server, set, stored) : undefined)
  );
}

/** A client that has the server's own secret sends the password that the server was given. */
function secretsOf({ q, container }: Site): string[] {
  const spec = container && serviceOf(q, container)?.record.Spec.TaskTemplate.ContainerSpec;
  const mounts = container?.Mounts.filter(({ Destination }) =>
    isWithin(Destination, '/run/secrets'),
  );
  return (
    spec?.Secrets?.flatMap(({ SecretID }) => SecretID ?? []) ??
    mounts?.map(({ Source }) => Source) ??
    []
  );
}

/** The server found data when it started, so it never applied the variable. */
const olderData = rule(
  'data older than a variable',
  async (server: ContainerSite, { variable }: Setting) => {
    const source = await oldData(server);
    return source ? causeAt(server, { kind: 'old-data', variable, source }) : undefined;
  },
);

/** The server's variable sets up another user or database than the client asked for. */
const otherName = rule('server set up with another name', (server: ContainerSite, set: Setting) =>
  causeAt(server, { kind: 'configured-name', ...set }, inspect(server.container, 'Config.Env')),
);

/** The client has exactly one variable for a password, and its value isn't the stored one. */
const otherPassword = rule(
  'two different passwords',
  async (
    client: ContainerSite,
    server: ContainerSite,
    set: Setting,
    stored: string | undefined,
  ): Answer => {
    const { container } = client;
    const [variable, second] = namesOf(client).filter((each) => /PASS|_PWD$/.test(each));
    if (container.Id === server.container.Id || !variable || second) return undefined;
    if (variableOf(container, variable) === stored) return undefined;
    const values = {
      variable,
      client: shortName(container),
      other: set.variable,
      name: shortName(server.container),
    };
    return (
      (await explainVariable(client, variable)) ??
      causeAt(
        client,
        { kind: 'passwords-differ', ...values },
        inspect(container, 'Config.Env'),
        await variableFix(client, variable, set.value),
      )
    );
  },
);

/** A credential of either side that was meant to come from a secret's file. */
async function explainSecretVariables(
  client: Site,
  server: Site,
  { why, user, database, stored, hasNewline }: Login,
): Answer {
  const part = CREDENTIALS[why];
  if (!part || hasNewline) return undefined;
  const isPassword = why === 'password';
  const sent = why === 'user' ? user : database;
  return (
    (await explainPathAsValue(client, ({ name, path }) =>
      isPassword ? part.test(name) && path !== stored : path === sent,
    )) ??
    // The server has stored the path by now, so renaming its variable isn't enough.
    (await explainPathAsValue({ ...server, probe: undefined }, ({ name, path }) =>
      isPassword ? path === stored : why !== 'no-password' && part.test(name),
    )) ??
    explainAbsentFile(client, ({ name }) => part.test(name))
  );
}

/** One of the variables with which a database's image is set up. */
function settingOf(site: ContainerSite, pattern: RegExp): Setting | undefined {
  const variable = namesOf(site).find(
    (each) => /^(POSTGRES|MYSQL|MARIADB|MONGO_INITDB)_/.test(each) && pattern.test(each),
  );
  return variable ? { variable, value: variableOf(site.container, variable) ?? '' } : undefined;
}

/** The server recorded that the password was the stored one plus a newline, as `echo` and editors add. */
const trailingNewline = rule(
  'password with a newline',
  async (client: Site, password: string): Promise<Finding> => {
    const { q, node, container } = client;
    const fact = { kind: 'password-newline' } as const;
    for (const { Source } of container?.Mounts ?? []) {
      if ((await q.file(node, Source)) !== `${password}\n`) continue;
      const file = commandLine([Source]);
      const fixes = commandFix(client, [
        `printf %s "$(cat ${file})" > ${file}`,
        `docker restart ${container?.name}`,
      ]);
      return causeAt(client, fact, `od -c ${file}`, fixes);
    }
    return causeAt(client, fact);
  },
);

export const namesOf = ({ container }: Site): string[] =>
  container?.Config.Env?.map((entry) => entry.replace(/=.*/s, '')) ?? [];
