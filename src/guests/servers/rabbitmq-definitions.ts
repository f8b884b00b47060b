/** Users, virtual hosts and lists of `rabbitmqctl`. Nothing can be sent here, so no queue is ever made. */
import { decodeGoJson } from '../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';

interface Definitions {
  readonly users: Readonly<Record<string, readonly string[]>>;
  /** By host and user: configure, write, read. */
  readonly permissions: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
}

const FILE = '/var/lib/rabbitmq/definitions.json';
const EXCHANGES = [
  '\tdirect',
  'amq.direct\tdirect',
  'amq.fanout\tfanout',
  'amq.headers\theaders',
  'amq.match\theaders',
  'amq.rabbitmq.trace\ttopic',
  'amq.topic\ttopic',
];

function* load(first: string): Sys<Definitions> {
  const text = yield* sys.attempt(sys.readText(FILE));
  const known = text instanceof SysError ? undefined : decodeGoJson(text);
  if (known !== undefined) return known as Definitions;
  return {
    users: { [first]: ['administrator'] },
    permissions: { '/': { [first]: ['.*', '.*', '.*'] } },
  };
}

export interface Said {
  readonly text: string;
  readonly code: number;
  readonly next?: Definitions;
}

const said = (text: string, next?: Definitions): Said => ({ text, code: 0, ...(next && { next }) });
const refused = (text: string, code: number): Said => ({ text: `Error:\n${text}`, code });
const listed = (title: string, names: string, rows: readonly string[]) =>
  said([title, ...(rows.length > 0 ? [names] : []), ...rows].join('\n'));

const without = <T>(values: Readonly<Record<string, T>>, name: string) =>
  Object.fromEntries(Object.entries(values).filter(([own]) => own !== name));

function answer(
  { users, permissions }: Definitions,
  [command = '', ...args]: readonly string[],
  host: string,
): Said | undefined {
  const [name = ''] = args;
  const isUser = Object.hasOwn(users, name);
  const needsUser = /^(delete_user|change_password|set_user_tags|set_permissions)$/.test(command);
  if (needsUser && !isUser) return refused(`User "${name}" does not exist`, 67);
  switch (command) {
    case 'list_users': {
      const rows = Object.entries(users).map(([user, tags]) => `${user}\t[${tags.join(', ')}]`);
      return listed('Listing users ...', 'user\ttags', rows);
    }
    case 'add_user':
      if (isUser) return refused(`User "${name}" already exists`, 70);
      return said(
        `Adding user "${name}" ...\nDone. Don't forget to grant the user permissions to some virtual hosts! See 'rabbitmqctl help set_permissions' to learn more.`,
        { permissions, users: { ...users, [name]: [] } },
      );
    case 'delete_user':
      return said(`Deleting user "${name}" ...`, { permissions, users: without(users, name) });
    case 'change_password':
      return said(`Changing password for user "${name}" ...`);
    case 'set_user_tags': {
      const tags = args.slice(1);
      const next = { permissions, users: { ...users, [name]: tags } };
      return said(`Setting tags for user "${name}" to [${tags.join(', ')}] ...`, next);
    }
    case 'set_permissions': {
      if (!Object.hasOwn(permissions, host))
        return refused(`Virtual host '${host}' does not exist`, 67);
      const own = { ...permissions[host], [name]: args.slice(1, 4) };
      const next = { users, permissions: { ...permissions, [host]: own } };
      return said(`Setting permissions for user "${name}" in vhost "${host}" ...`, next);
    }
    case 'list_permissions': {
      const rows = Object.entries(permissions[host] ?? {}).map(([user, own]) =>
        [user, ...own].join('\t'),
      );
      return listed(
        `Listing permissions for vhost "${host}" ...`,
        'user\tconfigure\twrite\tread',
        rows,
      );
    }
    case 'list_vhosts':
      return listed('Listing vhosts ...', 'name', Object.keys(permissions));
    case 'add_vhost':
      return said(`Adding vhost "${name}" ...`, {
        users,
        permissions: { ...permissions, [name]: {} },
      });
    case 'delete_vhost':
      return said(`Deleting vhost "${name}" ...`, {
        users,
        permissions: without(permissions, name),
      });
    case 'await_startup':
      return said('');
    default:
      return traffic(command, host);
  }
}

/** What is sent, and by whom: nothing and nobody. */
function traffic(command: string, host: string): Said | undefined {
  switch (command) {
    case 'list_queues':
      return listed(`Timeout: 60.0 seconds ...\nListing queues for vhost ${host} ...`, '', []);
    case 'list_exchanges':
      return listed(`Listing exchanges for vhost ${host} ...`, 'name\ttype', EXCHANGES);
    case 'list_bindings':
      return listed(`Listing bindings for vhost ${host}...`, '', []);
    case 'list_connections':
      return listed('Listing connections ...', '', []);
    case 'list_channels':
      return listed('Listing channels ...', '', []);
    default:
      return undefined;
  }
}

/** Undefined for commands that are not about any of it. */
export function* manage(args: readonly string[], first: string): Sys<Said | undefined> {
  const at = args.findIndex((arg) => arg === '-p' || arg === '--vhost');
  const host = at < 0 ? '/' : (args[at + 1] ?? '/');
  const words = args.filter((arg, i) => !arg.startsWith('-') && (at < 0 || i !== at + 1));
  const done = answer(yield* load(first), words, host);
  if (done?.next) yield* sys.attempt(sys.writeFile(FILE, JSON.stringify(done.next), 0o600));
  return done;
}
