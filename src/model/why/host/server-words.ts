/** The text of facts about databases and web servers. */
import { t } from '../../../i18n/index.ts';
import type { Values } from './values.ts';

type Removal = Values<'product' | 'version' | 'name' | 'successor'>;

export const SERVER_WORDS = {
  'no-password': ({ subject }: Values<'subject'>) =>
    t`The image needs \`${subject}\` to set up a new database, and that variable is missing or empty.`,
  'root-as-user': () =>
    t`\`MYSQL_USER\` creates an additional user, so it can't be \`root\`. Use only \`MYSQL_ROOT_PASSWORD\` for root.`,
  'data-not-empty': ({ subject }: Values<'subject'>) =>
    t`The data directory \`${subject}\` has files in it, but no database. A new database needs an empty directory.`,
  'data-unfinished': ({ subject }: Values<'subject'>) =>
    t`An earlier start stopped in the middle of creating the database in \`${subject}\`. The image doesn't set up that directory again, so remove the container and its volume.`,
  'data-locked': ({ subject }: Values<'subject'>) =>
    t`Another server has locked the data in \`${subject}\`. Two servers can't share a data directory.`,
  'data-moved': () =>
    t`From version 18, the image expects its volume at \`/var/lib/postgresql\`, with data from the same major version. This container has a mount or data in the older layout.`,
  'data-owner': ({ subject }: Values<'subject'>) =>
    t`The data directory \`${subject}\` belongs to another user than the one that the server runs as.`,
  'data-version': ({ subject, other }: Values<'subject' | 'other'>) =>
    t`The data was written by version ${subject}, which this image's version ${other} can't read.`,
  'config-invalid': ({ message }: Values<'message'>) =>
    t`The configuration is invalid: \`${message}\``,
  'config-file': ({ path, message }: Values<'path' | 'message'>) =>
    t`\`${path}\` is invalid: \`${message}\``,
  'config-line': ({ line, path, message }: Values<'line' | 'path' | 'message'>) =>
    t`Line ${line} of \`${path}\` is invalid: \`${message}\``,
  'site-as-main-config': () =>
    t`The file is a site's configuration, but it replaces the whole \`nginx.conf\`. Put it in \`/etc/nginx/conf.d/\`.`,
  'main-config-as-site': () =>
    t`The file is a whole \`nginx.conf\`, but files in \`conf.d\` are included inside the \`http\` block.`,
  'outside-block': ({ directive, block }: Values<'directive' | 'block'>) =>
    t`The line is outside the \`${block}\` block, and \`${directive}\` belongs inside it.`,
  'login-password': ({ name, user }: Values<'name' | 'user'>) =>
    t`\`${name}\` refused the login: the client's password for \`${user}\` isn't the one that the server has.`,
  'login-no-password': ({ name }: Values<'name'>) =>
    t`\`${name}\` requires a password, and the client sent none.`,
  'login-user': ({ name, user }: Values<'name' | 'user'>) =>
    t`\`${name}\` has no user named \`${user}\`.`,
  'login-database': ({ name, database }: Values<'name' | 'database'>) =>
    t`\`${name}\` has no database named \`${database}\`.`,
  'login-protected-mode': ({ name }: Values<'name'>) =>
    t`\`${name}\` is in protected mode: without a password, Redis accepts only local clients.`,
  'login-too-many': ({ name }: Values<'name'>) =>
    t`\`${name}\` has reached its limit of connections.`,
  'configured-name': ({ variable, value }: Values<'variable' | 'value'>) =>
    t`The server was set up with \`${variable}=${value}\`, and the client asked for another name.`,
  'default-user': ({ program, name }: Values<'program' | 'name'>) =>
    t`Without \`-U\`, \`${program}\` logs in with the name of the Linux user that runs it, which is \`${name}\`.`,
  'default-database': ({ program, name }: Values<'program' | 'name'>) =>
    t`Without \`-d\`, \`${program}\` asks for a database with the same name as the user, \`${name}\`.`,
  'client-is-check': ({ command }: Values<'command'>) =>
    t`That client is the container's health check, \`${command}\`, so the error repeats with every check.`,
  'option-removed': ({ product, version, name, successor }: Removal) =>
    successor
      ? t`Since ${product} ${version}, the option \`${name}\` no longer exists. Leave it out, or use its successor, \`${successor}\`.`
      : t`Since ${product} ${version}, the option \`${name}\` no longer exists. Leave it out.`,
  'program-removed': ({ product, version, name, successor }: Removal) =>
    t`Since ${product} ${version}, the image no longer includes \`${name}\`. Use \`${successor}\` instead.`,
  'fpm-lacks-script': ({ name, path, proxy }: Values<'name' | 'path' | 'proxy'>) =>
    t`php-fpm in \`${name}\` has no file at \`${path}\`, the path that \`${proxy}\` sent.`,
  'fpm-other-path': ({ path }: Values<'path'>) =>
    t`php-fpm has the script at \`${path}\`. FastCGI sends only a path, so \`SCRIPT_FILENAME\` must be valid in php-fpm's container.`,
  'fpm-no-code': ({ proxy }: Values<'proxy'>) =>
    t`Only \`${proxy}\` has that file. FastCGI sends only a path, so php-fpm's container needs the code too.`,
  'php-fatal': ({ name, error }: Values<'name' | 'error'>) =>
    t`A PHP script in \`${name}\` ended with a fatal error: \`${error}\``,
  'php-extension': ({ extension }: Values<'extension'>) =>
    t`The image doesn't include the PHP extension \`${extension}\`. Add \`RUN docker-php-ext-install ${extension}\` to the Dockerfile.`,
  'body-too-large': ({ bytes, limit }: Values<'bytes' | 'limit'>) =>
    t`The request's body has ${bytes} bytes, and nginx accepts at most ${limit}. Raise \`client_max_body_size\` in its configuration.`,
  'old-data': ({ variable, source }: Values<'variable' | 'source'>) =>
    t`\`${variable}\` applies only to an empty data directory. \`${source}\` already had a database, which keeps its earlier users, passwords and databases.`,
  'init-skipped': ({ name, source }: Values<'name' | 'source'>) =>
    t`\`${name}\` skipped the scripts in \`/docker-entrypoint-initdb.d\`. They run only on an empty data directory, and \`${source}\` already had a database.`,
  'table-missing': ({ name, table }: Values<'name' | 'table'>) =>
    t`\`${name}\` has no table named \`${table}\` in the database that the client used.`,
  'query-refused': ({ name, message }: Values<'name' | 'message'>) =>
    t`\`${name}\` refused a query: \`${message}\``,
  'init-unfinished': () =>
    t`An init script failed at the first start, and left that database half initialized. Correct the script, and start with an empty volume.`,
  'no-semicolon': ({ line }: Values<'line'>) =>
    t`Line ${line} doesn't end with a semicolon, so nginx reads on into the next line.`,
  'passwords-differ': ({
    variable,
    client,
    other,
    name,
  }: Values<'variable' | 'client' | 'other' | 'name'>) =>
    t`\`${variable}\` of \`${client}\` differs from \`${other}\` of \`${name}\`.`,
  'path-as-value': ({ name, path }: Values<'name' | 'path'>) =>
    t`\`${name}\` holds the path \`${path}\`, not the secret in that file. Many images read the file if the variable is named \`${name}_FILE\`.`,
  'variable-file-absent': ({ name, path }: Values<'name' | 'path'>) =>
    t`\`${name}\` names \`${path}\`, but no secret or mount puts a file there.`,
  'password-newline': () =>
    t`The client sent the right password with a newline at its end. \`echo\` and editors add one to a secret's file, so write it with \`printf\`.`,
  'init-failed': () =>
    t`A script in \`/docker-entrypoint-initdb.d\` failed or exited, which ends the entrypoint.`,
  'server-at-build': () =>
    t`No server is running in this step. Each RUN starts fresh, without the entrypoint or the processes of earlier steps.`,
};
