/** What the entry script of the postgres images and initdb say, word for word. */

export const NO_PASSWORD = `Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
       connections without a password. This is *not* recommended.

       See PostgreSQL documentation about "trust":
       https://www.postgresql.org/docs/current/auth-trust.html
`;

const RULE = '*'.repeat(80);
/** What images of before February 2020 said, and went on. */
export const OPEN_WARNING = `****************************************************
WARNING: No password has been set for the database.
         This will allow anyone with access to the
         Postgres port to access your database. In
         Docker's default configuration, this is
         effectively any other container on the same
         system.

         Use "-e POSTGRES_PASSWORD=password" to set
         it in "docker run".
****************************************************
`;

export const TRUST_WARNING = `${RULE}
WARNING: POSTGRES_HOST_AUTH_METHOD has been set to "trust". This will allow
         anyone with access to the Postgres port to access your database without
         a password, even if POSTGRES_PASSWORD is set. See PostgreSQL
         documentation about "trust":
         https://www.postgresql.org/docs/current/auth-trust.html
         In Docker's default configuration, this is effectively any other
         container on the same system.

         It is not recommended to use POSTGRES_HOST_AUTH_METHOD=trust. Replace
         it with "-e POSTGRES_PASSWORD=password" instead to set a password in
         "docker run".
${RULE}
`;

export const PROGRESS = {
  existing:
    '\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n',
  complete: '\nPostgreSQL init process complete; ready for start up.\n\n',
};

/** What initdb says while it works, when it is done, its warning, and how to go on. */
export function initdbText(
  folder: string,
  isAlpine: boolean,
): Readonly<Record<'begin' | 'end' | 'warning' | 'hint', string>> {
  const zone = isAlpine ? 'UTC' : 'Etc/UTC';
  const locales = isAlpine ? 'sh: locale: not found\n' : '';
  return {
    begin: `The files belonging to this database system will be owned by user "postgres".
This user must also own the server process.

The database cluster will be initialized with locale "en_US.utf8".
The default database encoding has accordingly been set to "UTF8".
The default text search configuration will be set to "english".

Data page checksums are disabled.

fixing permissions on existing directory ${folder} ... ok
creating subdirectories ... ok
selecting dynamic shared memory implementation ... posix
selecting default max_connections ... 100
selecting default shared_buffers ... 128MB
selecting default time zone ... ${zone}
creating configuration files ... ok
running bootstrap script ... ok
`,
    end: `${locales}performing post-bootstrap initialization ... ok\nsyncing data to disk ... ok\n\n`,
    warning: `initdb: warning: enabling "trust" authentication for local connections
initdb: hint: You can change this by editing pg_hba.conf or using the option -A, or \
--auth-local and --auth-host, the next time you run initdb.
`,
    hint: `
Success. You can now start the database server using:

    pg_ctl -D ${folder} -l logfile start

`,
  };
}

export const oldDatabasesText = (paths: readonly string[]): string =>
  `Error: in 18+, these Docker images are configured to store database data in a
       format which is compatible with "pg_ctlcluster" (specifically, using
       major-version-specific directory names).  This better reflects how
       PostgreSQL itself works, and how upgrades are to be performed.

       See also https://github.com/docker-library/postgres/pull/1259

       Counter to that, there appears to be PostgreSQL data in:
         ${paths.join(' ')}

       This is usually the result of upgrading the Docker image without
       upgrading the underlying database using "pg_upgrade" (which requires both
       versions).

       The suggested container configuration for 18+ is to place a single mount
       at /var/lib/postgresql which will then place PostgreSQL data in a
       subdirectory, allowing usage of "pg_upgrade --link" without mount point
       boundary issues.
`;
