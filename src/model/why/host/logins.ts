/** Logins that a server refused because of a default: a name that the client left out, or protected mode. */
import type { EvidenceOf } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { baseOf } from '../../../lib/go-compat/index.ts';
import type { Edit, Fix } from '../chain.ts';
import { follow } from '../finding.ts';
import type { Inquiry, Inspected } from '../inquiry.ts';
import { applyEdit } from '../net/fixes.ts';
import { commandLine } from '../recreate.ts';
import { retryFix } from '../retry.ts';
import { rule, type Answer } from '../rule.ts';
import { findSetting, replaceIn } from '../settings.ts';
import { argvFix, variableFix } from './fixes.ts';
import {
  causeAt,
  excerpt,
  inspect,
  siteOf,
  variableOf,
  type ContainerSite,
  type Site,
} from './site.ts';

/** The interval of a health check that sets none, in seconds. */
const DEFAULT_INTERVAL = 30;

/** A PostgreSQL client recorded that it filled in the user or database that `server` refused. */
export const explainDefaultName = rule(
  'client filled in a name',
  async (
    server: ContainerSite,
    { fact: refusal, at, cause: input }: EvidenceOf<'login-refused'>,
  ): Answer => {
    const { q } = server;
    const part = refusal.why === 'database' ? 'database' : 'user';
    const name = refusal[part];
    const user = variableOf(server.container, 'POSTGRES_USER') || 'postgres';
    const database = variableOf(server.container, 'POSTGRES_DB') || user;
    if (name === { user, database }[part]) return undefined;
    const entry = (await q.allEvidence('login-default')).findLast(
      (each) =>
        each.fact.part === part &&
        each.fact.name === name &&
        each.cause === input &&
        each.firstAt <= at &&
        at - each.at < SECOND_US,
    );
    if (!entry) return undefined;
    const container = await q.container(entry.node, entry.container);
    const site: Site = { ...server, node: entry.node, container };
    const program = entry.program ?? 'psql';
    const flags = [
      ...(part === 'user' ? ['-U', user] : []),
      ...(database === user && part === 'user' ? [] : ['-d', database]),
    ];
    const fact = { kind: `default-${part}`, program, name: name ?? '' } as const;
    const check = input === 0 && container?.Config.Healthcheck?.Test?.slice(1).join(' ');
    if (!container || !check || !check.includes(program))
      return causeAt(site, fact, undefined, await clientFixes(site, input, program, flags));
    const fixes = await checkFixes(
      q,
      container,
      check.replace(program, commandLine([program, ...flags])),
    );
    return follow(
      causeAt(site, fact).links,
      'and',
      causeAt(
        site,
        { kind: 'client-is-check', command: excerpt(check) },
        inspect(container, 'Config.Healthcheck'),
        fixes,
      ),
    );
  },
);

async function clientFixes(site: Site, input: number, program: string, flags: readonly string[]) {
  const { q, container } = site;
  const isProgram = (word: string) => baseOf(word) === program;
  const call = q
    .commandWith(input)
    ?.docker.findLast(
      ({ command, words }) => / (exec|run)$/.test(command) && words.some(isProgram),
    );
  if (call) {
    const words = call.words.toSpliced(call.words.findLastIndex(isProgram) + 1, 0, ...flags);
    return retryFix(q, call, { words });
  }
  if (container?.State.Status !== 'exited') return [];
  const probe = `${inspect(container, 'State.ExitCode')} | grep -qx 0`;
  return variableFix(
    { ...site, probe },
    flags[0] === '-U' ? 'PGUSER' : 'PGDATABASE',
    flags[1] ?? '',
  );
}

/** The check passes all along, so only the server's log shows the difference. */
function checkFixes(q: Inquiry, container: Inspected, check: string): Promise<Fix[]> {
  const { name, Config } = container;
  const seconds = Math.ceil((Config.Healthcheck?.Interval ?? 0) / 1e9 || DEFAULT_INTERVAL) + 1;
  const probe = `sleep ${seconds}; ! docker logs --since ${seconds}s ${name} 2>&1 | grep -q FATAL`;
  return argvFix({ ...siteOf(q, container, 'probe'), probe }, ['sh', '-c', check]);
}

/** The edit that turns off Redis's protected mode, if a file turns it on and sets no password. */
export async function unprotect(q: Inquiry, server: Inspected): Promise<Edit | undefined> {
  const place = await findSetting(q, server, { text: 'protected-mode yes' });
  const hasPassword =
    server.Args.includes('--requirepass') ||
    (await findSetting(q, server, { text: 'requirepass' }));
  return place && !hasPassword ? replaceIn(place, /(?<=protected-mode )yes/, 'no') : undefined;
}

/** A client that is refused exits with 0, so the test reads the answer. */
export async function unprotectFix({ q, node, container }: ContainerSite): Promise<Fix[]> {
  const edit = await unprotect(q, container);
  const { name, Config } = container;
  const ping = `docker run --rm --network container:${name} ${Config.Image} sh -c 'redis-cli -h $(hostname -i) ping'`;
  const probe = { node, command: `${ping} | grep -q PONG` };
  return edit ? applyEdit({ q, probe }, container, edit) : [];
}
