/**
 * Option names of database servers, from `mysqld --verbose --help` and `pg_settings`. Each line of the table has a
 * version, the names that it added, and the names that it removed (`!name`).
 */
import NAMES from './option-names.json' with { type: 'json' };

/** Undefined if the version is older than the table. */
export function optionNames(server: keyof typeof NAMES, version: string): Set<string> | undefined {
  const lines = NAMES[server].filter((line) => parseFloat(line) <= parseFloat(version));
  const names = new Set<string>();
  for (const name of lines.flatMap((line) => line.split(' ').slice(1)))
    if (name.startsWith('!')) names.delete(name.slice(1));
    else names.add(name);
  return lines.length > 0 ? names : undefined;
}
