/** What MySQL and MariaDB have different: names, settings, and the words of their logs. */
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { timeText } from '../time-text.ts';

export interface Flavour {
  readonly isMaria: boolean;
  /** `8.0.35`, `11.1.2-MariaDB-1:11.1.2+maria~ubu2204` */
  readonly version: string;
}

export function flavourOf(env: Readonly<Record<string, string>>): Flavour {
  const maria = env['MARIADB_VERSION'];
  if (maria === undefined)
    return { isMaria: false, version: (env['MYSQL_VERSION'] ?? '8.2.0').replace(/-.*/, '') };
  const number = maria.replace(/^1:/, '').replace(/\+.*/, '');
  return { isMaria: true, version: `${number}-MariaDB-${maria}` };
}

function* writeLines({ isMaria }: Flavour, lines: readonly string[]): Sys<void> {
  const time = timeText((yield* sys.clock()).unixUs);
  const stamp = isMaria ? time.slice(0, 19) : `${time.replace(' ', 'T')}Z`;
  yield* sys.write(2, lines.map((line) => `${stamp} ${line}\n`).join(''));
}

export const log = (flavour: Flavour, moment: string, fact = ''): Sys<void> =>
  writeLines(flavour, (flavour.isMaria ? maria : mysql)(flavour.version, fact)[moment] ?? []);

/** Logs an error. Only MySQL 8 and later print the error's number and subsystem. */
export function logError(flavour: Flavour, code: number, text: string): Sys<unknown> {
  // MySQL's file library prints its errors directly. Number 1 is EE_CANTCREATEFILE.
  if (code === 1 && !flavour.isMaria) return sys.write(2, `mysqld: ${text}\n`);
  const tagged = `[Server] ${text}`.replace('[Server] InnoDB:', '[InnoDB]');
  const line = isClassic(flavour) ? text : `[MY-${String(code).padStart(6, '0')}] ${tagged}`;
  return writeLines(flavour, [`0 [ERROR] ${line}`]);
}

/** Startup errors: the number, MySQL's text and MariaDB's text. */
export const FAILURES = {
  root: [
    10123,
    'Fatal error: Please read "Security" section of the manual to find out how to run mysqld as root!',
    'mariadbd: Please consult the Knowledge Base to find out how to run mysqld as root!',
  ],
  empty: [
    11011,
    'Failed to find valid data directory.',
    `Could not open mysql.plugin table: "Table 'mysql.plugin' doesn't exist"`,
  ],
  unfinished: [
    10326,
    "Fatal error: Can't open and lock privilege tables: Table 'mysql.user' doesn't exist",
    "Fatal error: Can't open and lock privilege tables: Table 'mysql.db' doesn't exist",
  ],
} as const;

export type StartError = readonly [code: number, text: string];

/** MySQL 5 and MariaDB, as opposed to MySQL 8 and later. */
export const isClassic = ({ isMaria, version }: Flavour) => isMaria || version.startsWith('5.');

export function* abort(flavour: Flavour, code: number, text: string, other = text): Sys<number> {
  yield* logError(flavour, code, flavour.isMaria ? other : text);
  yield* logError(flavour, 10119, 'Aborting');
  return 1;
}

type Moments = Readonly<Record<string, readonly string[] & string[]>>;

function mysql(version: string, fact: string): Moments {
  const system = (code: string, text: string) => `0 [System] [${code}] [Server] ${text}`;
  const edition = 'MySQL Community Server - GPL.';
  return {
    start: [
      system('MY-010116', `/usr/sbin/mysqld (mysqld ${version}) starting as process ${fact}`),
      '1 [System] [MY-013576] [InnoDB] InnoDB initialization has started.',
    ],
    opened: [
      '1 [System] [MY-013577] [InnoDB] InnoDB initialization has ended.',
      '0 [Warning] [MY-010068] [Server] CA certificate ca.pem is self signed.',
    ],
    ready: [
      system(
        'MY-010931',
        `/usr/sbin/mysqld: ready for connections. Version: '${version}'  socket: '/var/run/mysqld/mysqld.sock'  port: ${fact}  ${edition}`,
      ),
    ],
    stop: [
      system(
        'MY-013172',
        `Received SHUTDOWN from user <via user signal>. Shutting down mysqld (Version: ${version}).`,
      ),
      system('MY-010910', `/usr/sbin/mysqld: Shutdown complete (mysqld ${version})  ${edition}`),
    ],
  };
}

function maria(version: string, fact: string): Moments {
  const note = (text: string) => `0 [Note] ${text}`;
  return {
    start: [
      note(`Starting MariaDB ${version} as process ${fact}`),
      note('InnoDB: Using transactional memory'),
      note('InnoDB: Completed initialization of buffer pool'),
      note('InnoDB: File system buffers for log disabled (block size=512 bytes)'),
      note("Plugin 'FEEDBACK' is disabled."),
    ],
    ready: [
      ...(fact === '0' ? [] : [note("Server socket created on IP: '0.0.0.0'.")]),
      note(
        `mariadbd: ready for connections.\nVersion: '${version}'  socket: '/run/mysqld/mysqld.sock'  port: ${fact}  mariadb.org binary distribution`,
      ),
    ],
    stop: [
      note('mariadbd (initiated by: unknown): Normal shutdown'),
      note('InnoDB: Starting shutdown...'),
      note('mariadbd: Shutdown complete'),
    ],
  };
}
