/**
 * /etc/passwd, /etc/group and their shadow files, as tables that tools modify and write back. A file missing
 * from the root filesystem is not created.
 */
import { errnoText, sys, SysError, type Sys } from '../../../kernel/index.ts';
import { formatTime, largest } from '../../../shell/index.ts';
import type { Context } from '../../tool.ts';

type Row = readonly string[];

const FILES = ['passwd', 'group', 'shadow', 'gshadow'] as const;
export type TableName = (typeof FILES)[number];

export interface User {
  readonly name: string;
  readonly uid: number;
  readonly gid: number;
  readonly gecos: string;
  readonly home: string;
  readonly shell: string;
}

export interface Group {
  readonly name: string;
  readonly gid: number;
  readonly members: readonly string[];
}

const DAY_US = 86_400e6;

export class Accounts {
  private readonly tables: Map<TableName, readonly Row[]>;
  /** Days since 1970, used as the date of a password change. */
  private readonly today: number;

  constructor(tables: Map<TableName, readonly Row[]>, today: number) {
    this.tables = tables;
    this.today = today;
  }

  get users(): readonly User[] {
    return this.rows('passwd').map(
      ([name = '', , uid, gid, gecos = '', home = '', shell = '']) => ({
        name,
        uid: Number(uid),
        gid: Number(gid),
        gecos,
        home,
        shell,
      }),
    );
  }

  get groups(): readonly Group[] {
    return this.rows('group').map(([name = '', , gid, members = '']) => ({
      name,
      gid: Number(gid),
      members: members.split(',').filter((member) => member !== ''),
    }));
  }

  user(name: string): User | undefined {
    return this.users.find((user) => user.name === name);
  }

  /** Looks up a group by name or GID. */
  group(text: string): Group | undefined {
    const { groups } = this;
    return groups.find((g) => g.name === text) ?? groups.find((g) => String(g.gid) === text);
  }

  private rows(table: TableName): readonly Row[] {
    return this.tables.get(table) ?? [];
  }

  private put(table: TableName, name: string, row: Row | undefined): void {
    const rows = this.tables.get(table);
    if (!rows) return;
    const at = rows.findIndex((r) => r[0] === name);
    const next = [...rows];
    if (at < 0) {
      if (row) next.push(row);
    } else next.splice(at, 1, ...(row ? [row] : []));
    this.tables.set(table, next);
  }

  /**
   * Adds a user. `mark` is the password field in /etc/passwd: by default `x`, or the password itself if there
   * is no shadow file.
   */
  addUser(user: User, password = '!', mark = this.tables.has('shadow') ? 'x' : password): void {
    this.changeUser(user.name, user, mark);
    this.put('shadow', user.name, [
      user.name,
      password,
      String(this.today),
      '0',
      '99999',
      '7',
      '',
      '',
      '',
    ]);
  }

  /** Updates a user, possibly renaming it. */
  changeUser(name: string, user: User, password?: string): void {
    const { uid, gid, gecos, home, shell } = user;
    const mark = password ?? this.rows('passwd').find((row) => row[0] === name)?.[1] ?? 'x';
    this.put('passwd', name, [user.name, mark, String(uid), String(gid), gecos, home, shell]);
    if (name === user.name) return;
    const shadow = this.rows('shadow').find((row) => row[0] === name);
    if (shadow) this.put('shadow', name, [user.name, ...shadow.slice(1)]);
    for (const group of this.groups)
      if (group.members.includes(name))
        this.setMembers(
          group.name,
          group.members.map((member) => (member === name ? user.name : member)),
        );
  }

  removeUser(name: string): void {
    this.put('passwd', name, undefined);
    this.put('shadow', name, undefined);
    for (const group of this.groups)
      if (group.members.includes(name))
        this.setMembers(
          group.name,
          group.members.filter((member) => member !== name),
        );
  }

  passwordOf(name: string): string | undefined {
    const table = this.tables.has('shadow') ? 'shadow' : 'passwd';
    return this.rows(table).find((row) => row[0] === name)?.[1];
  }

  /** The date of the last password change, as `passwd -S` prints it. */
  changedOn(name: string): string {
    const days = Number(this.rows('shadow').find((row) => row[0] === name)?.[2] ?? 0);
    return formatTime('%m/%d/%Y', days * DAY_US);
  }

  setPassword(name: string, password: string, isNew = true): void {
    const user = this.tables.has('shadow') ? undefined : this.user(name);
    if (user) return this.changeUser(name, user, password);
    const row = this.rows('shadow').find((r) => r[0] === name);
    if (row)
      this.put('shadow', name, [
        name,
        password,
        isNew ? String(this.today) : row[2]!,
        ...row.slice(3),
      ]);
  }

  /** Adds a group. `own` is true for a group that useradd creates along with its user. */
  addGroup(name: string, gid: number, own = false): void {
    const mark = own && !this.tables.has('gshadow') ? '!' : 'x';
    this.put('group', name, [name, mark, String(gid), '']);
    this.put('gshadow', name, [name, '!', '', '']);
  }

  changeGroup(name: string, next: string, gid: number): void {
    const row = this.rows('group').find((r) => r[0] === name)!;
    // Renaming a group removes its old line from /etc/group and adds a new one.
    if (next !== name) this.put('group', name, undefined);
    this.put('group', next, [next, row[1]!, String(gid), row[3] ?? '']);
    const shadow = this.rows('gshadow').find((row) => row[0] === name);
    if (shadow) this.put('gshadow', name, [next, ...shadow.slice(1)]);
  }

  removeGroup(name: string): void {
    this.put('group', name, undefined);
    this.put('gshadow', name, undefined);
  }

  setMembers(name: string, members: readonly string[]): void {
    for (const table of ['group', 'gshadow'] as const) {
      const row = this.rows(table).find((r) => r[0] === name);
      if (row) this.put(table, name, [...row.slice(0, 3), members.join(',')]);
    }
  }

  /**
   * Picks a UID or GID as shadow-utils does: one above the highest regular ID in use or, for a system account,
   * one below the lowest system ID in use.
   */
  freeId(kind: 'uid' | 'gid', isSystem: boolean): number {
    const ids = kind === 'uid' ? this.users.map((u) => u.uid) : this.groups.map((g) => g.gid);
    const [from, to] = isSystem ? [101, 999] : [1000, 60_000];
    const used = new Set(ids.filter((id) => id >= from && id <= to));
    if (!isSystem) return largest(used, from - 1) + 1;
    let id = to;
    for (const taken of used) if (taken <= id) id = taken - 1;
    // If the lowest system ID is already taken, use the highest free ID in the range instead.
    if (id < from) for (id = to; used.has(id); id--);
    return id;
  }

  *save(): Sys<void> {
    for (const [table, rows] of this.tables)
      yield* sys.writeFile(`/etc/${table}`, rows.map((row) => `${row.join(':')}\n`).join(''));
  }
}

export function* readAccounts(): Sys<Accounts> {
  const tables = new Map<TableName, readonly Row[]>();
  for (const file of FILES) {
    const text = yield* sys.attempt(sys.readText(`/etc/${file}`));
    if (text instanceof SysError) continue;
    const lines = text.split('\n').filter((line) => line !== '');
    tables.set(
      file,
      lines.map((line) => line.split(':')),
    );
  }
  return new Accounts(tables, Math.floor((yield* sys.clock()).unixUs / DAY_US));
}

/** Writes the tables back, or prints an error if the user lacks permission. */
export function* saveAccounts(tool: Context, accounts: Accounts): Sys<void> {
  const failed = yield* sys.attempt(accounts.save());
  if (failed instanceof SysError) yield* tool.fail(`/etc/passwd: ${errnoText(failed.errno)}`);
}
