/** The contents of a dump, which the server collects for pg_dump, and which pg_restore reads from a file. */
import { databaseNamed, type Cluster } from '../sql/cluster.ts';
import { entry, type Grant } from '../sql/database.ts';
import { quoteName } from '../sql/functions-text.ts';
import { firstRole } from '../sql/roles.ts';
import { entriesOf, place, type DumpWishes, type Entry } from './dump-entries.ts';

export interface ArchiveEntry extends Entry {
  /** '' for an object without an owner. */
  readonly owner: string;
  /** For a column's sequence: the column's table. */
  readonly table?: string;
}

export interface Archive {
  readonly database: string;
  readonly owner: string;
  readonly serverVersion: string;
  readonly entries: readonly ArchiveEntry[];
}

export type DataFormat = Omit<DumpWishes, 'version'>;

export function archiveOf(
  cluster: Cluster,
  name: string,
  version: string,
  format: DataFormat,
): Archive {
  const database = databaseNamed(cluster, name);
  const serverVersion = /^PostgreSQL (\S+(?: \(Debian [^)]*\))?)/.exec(version)?.[1] ?? '';
  const first = firstRole(cluster);
  const entries = entriesOf(database, {
    ...format,
    version: Number.parseInt(serverVersion, 10),
  }).map((made) => {
    const table = entry(database.sequences, made.of)?.owner?.replace(/\.[^.]*$/, '');
    const owner = made.of === '' ? '' : (entry(database.owners, made.of) ?? first);
    return { ...made, owner, ...(table !== undefined && { table }) };
  });
  const grants = entries
    .filter(({ type }) => /^(TABLE|VIEW|MATERIALIZED VIEW|SEQUENCE)$/.test(type))
    .flatMap((made) => rights(made, entry(database.grants, made.of) ?? []));
  return { database: name, owner: first, serverVersion, entries: [...entries, ...grants] };
}

/** The number of privileges that a table and a sequence can have. */
const WHOLE_TABLE = 7;
const WHOLE_SEQUENCE = 3;

function rights(
  { owned: _owned, ...made }: ArchiveEntry,
  grants: readonly Grant[],
): ArchiveEntry[] {
  const kind = made.type === 'SEQUENCE' ? 'SEQUENCE' : 'TABLE';
  const lines = grants.map(({ role, privileges }) => {
    const isAll = privileges.length >= (kind === 'TABLE' ? WHOLE_TABLE : WHOLE_SEQUENCE);
    const to = role === 'public' ? 'PUBLIC' : quoteName(role);
    return `GRANT ${isAll ? 'ALL' : privileges.join(',')} ON ${kind} ${place(made.of)} TO ${to};`;
  });
  const text = lines.join('\n');
  return text === '' ? [] : [{ ...made, type: 'ACL', name: `${kind} ${made.name}`, text }];
}
