/**
 * Readable wording for the list of what is not simulated, by subject and message. Error messages often make sense
 * only next to the command that failed, and have "..." where the value is known only at run time. The wording is
 * Markdown and must not contain "; ". An empty string omits a message that is a duplicate or is never printed.
 */
export const WORDING: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  docker: {
    'certificate authorities outside the swarm': 'External certificate authorities for a swarm',
    'completion scripts of other shells':
      'Generating shell completion scripts with `docker completion`',
    'contexts in zip files': 'Importing a context from a zip file',
    'dial-stdio to another machine': '`docker system dial-stdio` to another node',
    'engine plugins of your own': 'Creating engine plugins',
    'Kubernetes endpoints of contexts': 'Kubernetes endpoints in contexts',
    'more than 512 MiB in a build context or an archive (... MiB)':
      'Build contexts and archives larger than 512 MiB',
    'other releases of plugins': '`docker plugin upgrade`',
    'pushing plugins': '`docker plugin push`',
    'volumes of a cluster': 'Cluster volumes (CSI)',
  },
  engine: {
    'a log of any length': 'Container logs of unlimited length (older lines are dropped)',
    'a registry that asks for ...': 'Registry authentication other than HTTP Basic',
    'a sparse file of ... bytes': 'Sparse files larger than 256 MiB in tar archives',
    'an archive of more than 512 MiB': 'Archives larger than 512 MiB',
    'archives compressed with zstd': 'Archives compressed with zstd',
    'archives of images without a manifest.json': 'Image archives without a `manifest.json`',
    'BuildKit sessions': '',
    'copying from and to a volume of a plugin': 'Copying files to or from a plugin volume',
    'GET /debug/pprof/{name:.*}': 'Profiling the engine (`GET /debug/pprof/NAME`)',
    'IPv6 subnets of overlay networks': 'IPv6 subnets on overlay networks',
    'kernel settings of one interface':
      'Per-interface sysctls (`com.docker.network.endpoint.sysctls`)',
    'networks without IPv4': 'Networks without IPv4',
    'other verbs of apt-mark':
      '`apt-mark` commands other than `hold`, `unhold`, `auto`, `manual` and `showmanual`',
    'POST /plugins/create': 'Creating plugins',
    'POST /plugins/{name:.*}/upgrade': 'Upgrading plugins',
    'pushing plugins': 'Pushing plugins',
    'settings given to start':
      'A request body when starting a container (API versions before 1.24)',
  },
  swarm: {
    'a swarm with more than 10000 tasks': 'More than 10,000 tasks in a swarm',
    'services that run plugins': 'Services that run plugins',
  },
  builds: {
    'additional build context ...': 'Additional build contexts other than directories and images',
    'solving a definition of the client': 'Build graphs (LLB definitions) sent by the client',
    'words nested more than 500 deep': 'Variable expansions nested more than 500 levels deep',
  },
  'docker buildx': {
    '.... of an image in a registry':
      'The `.Image`, `.SBOM` and `.Provenance` fields in `imagetools inspect --format`',
    'annotations of an image index': 'Annotations on an image index',
    'annotations of images': 'Bake: image annotations',
    'answers of several targets as JSON': 'Bake: JSON output of `--call`',
    'bake files of other machines': 'Bake: remote definitions (Git or HTTP URLs)',
    'bake files that reckon for so long':
      'Bake: files that take more than a million steps to evaluate',
    'builds by the driver ...': 'Building with a builder from `docker buildx create`',
    'caches of the type ...': 'Cache backends such as `local`, `gha` and `s3`',
    'contexts that are other targets': 'Bake: using another target as a build context',
    'devices of builds': 'Bake: the `device` entitlement',
    'directives in templates of HCL': 'Bake: HCL template directives',
    'expressions that are more than 300 deep': 'Bake: expressions nested more than 300 levels deep',
    'forwarding SSH agents and keys': 'Forwarding SSH agents and keys (`--ssh`)',
    'grouping by for in HCL': 'Bake: grouping in HCL `for` expressions',
    'groups or targets that build on more than 100 others':
      'Bake: groups or targets that depend on more than 100 others',
    'HCL that is nested more than 100 deep': 'Bake: HCL nested more than 100 levels deep',
    'lists that become arguments in HCL': 'Bake: expanding a list into function arguments',
    'splat expressions of HCL': 'Bake: HCL splat expressions',
    'starting a builder of its own': '`docker buildx create --bootstrap`',
    'texts of more than ... letters in bake files': 'Bake: very long strings',
    'the descriptor in ...': 'Descriptor files for `imagetools create --file`',
    'the filter ... of past builds':
      '`docker buildx history` filters other than `status` and `ref`',
    'the format ... of a past build':
      'Showing a `docker buildx history` record in a format other than `pretty`',
    'the function ... of bake files': '',
  },
  'docker compose': {
    '--... of docker compose build':
      '`docker compose build` with `--builder`, `--check`, `--sbom` or `--provenance`',
    'Compose files from elsewhere: ...': 'Remote Compose files',
    'docker compose bridge': '`docker compose bridge`',
    'publishing Compose applications': '`docker compose publish`',
  },
  'system packages': {
    'servers of databases as packages': 'Running a database server installed from a system package',
    'versions of packages': 'Package versions in `apk list` and `apk search`',
  },
  node: {
    '--inspect: no debugger can attach': '`node --inspect` (no debugger can attach)',
    '--watch': '`node --watch`',
    'array methods on others': "Calling mutating array methods on objects that aren't arrays",
    'its help': '`node --help`',
    'type checking': 'Type checking in `tsc`',
    'writing declaration files': 'Writing declaration files in `tsc`',
  },
  npm: {
    '... init, but for yarn init -y':
      '`init` in package managers other than npm, except for `yarn init -y`',
    'installed by name only': "Packages that Drydock doesn't include (a placeholder is installed)",
    'the nearest version is installed':
      "Package versions that Drydock doesn't include (the nearest version is installed)",
    'the questions of npm init': 'The interactive prompts of `npm init`',
    'the script ... was not run':
      'Install scripts that run a placeholder package (they are skipped with a warning)',
  },
  python: {
    '.../__init__.py': '',
    'companion.py': '',
    'a __hash__ or __eq__ of a key that waits or takes long':
      'Dictionary keys whose `__hash__` or `__eq__` blocks or runs for a long time',
    'a method of a key before the program runs':
      "Calling a dictionary key's `__hash__` or `__eq__` before the program starts",
    'a product so large': '`math.factorial` and similar functions with more than 100,000 factors',
    'a range so large': 'Random integers from a range of 2^53 values or more',
    'asynchronous generators': 'Asynchronous generators',
    'building ...: no module lies in it':
      'Installing a local project that contains no Python module',
    'its help': '`python --help`',
    'native code: ... has ...': 'Wheels that contain native code',
    'os.fork() within a call from built-in code': '`os.fork()` in a callback from built-in code',
    'UDP in Python': 'UDP sockets',
  },
  pip: {
    'an index that is not an HTTP URL: ...': "Package indexes that aren't HTTP URLs",
    'checking the hashes of ...': 'Checking the hashes of the packages that Drydock includes',
    'installed by name only': "Packages that Drydock doesn't include (a placeholder is installed)",
    'the question of pip uninstall': 'The confirmation prompt of `pip uninstall` (use `-y`)',
  },
  'npm and pip': {
    'logging in to a registry': 'Logging in to a registry',
  },
  php: {
    'the interactive shell (-r runs a line)':
      'The interactive shell (use `php -r` to run a line of code)',
  },
  memory: {
    '... on more than 32 MiB of data': 'Most built-in functions on more than 32 MiB of data',
    'a buffer larger than 512 MiB': 'Buffers larger than 512 MiB',
    'a collection of more than 4,194,304 keys or objects':
      'Collections of more than 4,194,304 keys or objects',
    'a string longer than 256 MiB': 'Strings longer than 256 MiB',
    'an array of more than 33,554,432 items': 'Arrays of more than 33,554,432 items',
  },
  nginx: {
    '... to a socket file': '`proxy_pass` and similar directives with a Unix socket',
    'blocks in so many blocks': 'Very deeply nested blocks',
    'expires at a time of day': '`expires` with a time of day',
    'nginx: the directive "..."': '',
    'proxy_redirect with a pattern': '`proxy_redirect` with a regular expression',
    'scripts that set variables (...)':
      'Entrypoint scripts that set environment variables (`*.envsh`)',
  },
  apache: {
    'htpasswd: that kind of hash': 'Some hash types in `htpasswd -v`',
    'httpd: CustomLog expr=': '`CustomLog` with `expr=`',
    'httpd: logs through a program': 'Piping logs to a program',
    'httpd: ProxyPass to ...':
      '`ProxyPass` schemes other than `http`, `https`, `fcgi` and `balancer`',
    'httpd: RewriteCond expr': '`RewriteCond expr`',
    'httpd: sections in so many sections': 'Very deeply nested sections',
    'httpd: the directive "..."': 'Some directives (the error names the directive)',
    'httpd: the flag ... of RewriteRule': 'Some `RewriteRule` flags',
    'httpd: the handler "..."': 'Some handlers (the error log names the handler)',
  },
  traefik: {
    'The dashboard': 'The dashboard',
  },
  'flow-proxy': {
    '... of Docker Flow Proxy': 'Some endpoints of the Docker Flow Proxy API',
  },
  'postgres and mysql': {
    '%TYPE of a variable': '`%TYPE` of a variable',
    '... behind CREATE ROLE': 'Some `CREATE ROLE` options',
    '... in a format': 'Some patterns for formatting dates',
    '... when a date is read': 'Some patterns for parsing dates',
    'array_fill of arrays in arrays': '`array_fill` with more than one dimension',
    'arrays of arrays': 'Arrays of arrays',
    'bits that are not written as 0 and 1': 'Bit strings with digits other than 0 and 1',
    'changes of such a table':
      'Multi-table statements that modify something other than a plain table',
    'COLLATE of a column': '`COLLATE` on a column',
    'constraints that are checked later': 'Deferred constraints',
    'COPY of a program': '`COPY` to or from a program',
    'CUBE of more than 12 columns': '`CUBE` with more than 12 columns',
    'cursors in functions': 'Cursors in functions',
    'defaults of domains': 'Default values for domains',
    'DELETE from several tables': '`DELETE` from several tables',
    'EXCLUDE in a window': '`EXCLUDE` in a window frame',
    'EXPLAIN in the format ...': '`EXPLAIN` formats other than text and JSON',
    'functions in the language ...': 'Functions in languages other than SQL and PL/pgSQL',
    'functions written in C': 'Functions written in C',
    'generated columns': 'Generated columns',
    'indexes of expressions': 'Indexes on expressions',
    'INTERVAL before a date': '`INTERVAL` as the left operand in MySQL date arithmetic',
    'JSON paths': 'JSON paths',
    'more than 4096 grouping sets': 'More than 4,096 grouping sets',
    'numbers of so many digits': 'Numbers with a very large number of digits',
    'ON COMMIT of temporary tables': '`ON COMMIT` for temporary tables',
    'ON CONFLICT of a constraint': '`ON CONFLICT` on a constraint in SQLite',
    'pg_sleep of less than nothing': '`pg_sleep` with a negative duration',
    'privileges on columns': 'Column privileges',
    'REFERENCING of a trigger': '`REFERENCING` in a trigger',
    'rowid of a table without INTEGER PRIMARY KEY':
      '`rowid` in a table without an `INTEGER PRIMARY KEY`',
    'rules for SELECT': 'Rules on `SELECT`',
    'sha2 of ... bits': '`sha2` with a length other than 256 bits',
    'slices of slices': 'Slices of array slices',
    "substring with SQL's own patterns": '`substring` with SQL regular expressions',
    'texts of more than 16 million letters': 'Strings longer than 16 million characters',
    "the catalogue's ...": 'Some parts of the PostgreSQL system catalog',
    'to rename columns of tables with checks':
      'Renaming columns in tables with `CHECK` constraints',
    'to_char of what is no number':
      "`to_char` with a numeric format and a value that isn't a number",
    'triggers of views': 'Triggers on views',
    'triggers that fire later': 'Deferred triggers',
    'types made by ...': 'Some forms of `CREATE TYPE`',
  },
  postgres: {
    'ALTER DATABASE ... SET SCHEMA': '`ALTER DATABASE NAME SET SCHEMA`',
    'pg_dump into a folder': 'The directory format of `pg_dump`',
    'results in binary form': 'Query results in binary format',
  },
  psql: {
    'psql with results for another program': 'Piping query results to a program',
  },
  mongo: {
    'array filters of updates': 'Array filters in updates',
    'BSON values of the type ...': 'Some BSON types',
    'documents that are so deep': 'Very deeply nested documents',
  },
  redis: {
    functions: 'Redis functions',
    modules: 'Redis modules',
    'notifications of the key space': 'Keyspace notifications',
    replication: 'Replication',
    'scripts that allocate more than 512 MiB': 'Lua scripts that allocate more than 512 MiB',
    'scripts that run for so long': 'Very long-running Lua scripts',
    'strings of more than 16 MB': 'String values larger than 16 MB',
    'strings of more than 16 million bytes': 'Lua strings longer than 16 million bytes',
    'users beside the default one': 'ACL users other than `default`',
  },
  rabbitmq: {
    AMQP: 'The AMQP protocol',
    'plugins of RabbitMQ': 'Plugins',
  },
  shell: {
    'bash --help': '`bash --help`',
    'fc without -l': '`fc` without `-l`',
  },
  git: {
    "of the Internet's repositories there are only small copies of ...":
      'Cloning from the internet, except for reduced copies of the repositories that lessons use',
  },
  openssl: {
    'enc: ciphers': 'Encryption with `openssl enc` (Base64 encoding works)',
    'extensions in requests': 'Extensions in certificate requests',
    'openssl: the extension ...': 'Some X.509 extensions',
    'req -text': '`openssl req -text`',
    'req with a configuration of your own': '`openssl req` with a custom configuration file',
    'RSA keys of ... bits':
      "RSA key sizes that aren't a multiple of 1,024 bits, or are above 8,192",
  },
  ssh: {
    'anything but -p, -f or -e, and a command':
      '`sshpass` without a command, or without one of `-p`, `-f` and `-e`',
    'from one other machine to another': '`scp` between two remote hosts',
    'other subsystems than sftp': 'Subsystems other than `sftp`',
  },
  tools: {
    'ab: https': '`ab` with HTTPS',
    "apt: for ...: of the machine's packages only ...":
      "`apt` on a node, for most packages other than Docker's",
    'apt: for an engine that goes back to an older version':
      '`apt` on a node, to downgrade Docker Engine',
    "brctl: use 'ip link' or 'docker network'":
      '`brctl` commands other than `show` (use `ip link` or `docker network`)',
    'cal: -j': '`cal -j`',
    'chroot: --userspec with names': '`chroot --userspec` with names instead of numeric IDs',
    'chroot: of a process that runs': '`chrt`, `ionice` and `taskset` on a running process (`-p`)',
    'cowsay: other animals': '`cowsay` with other animals',
    'cowsay: without a terminal': '`sl` without a terminal',
    'cpio: -p': '`cpio -p`',
    'curl: --help': '`curl --help`',
    'dpkg: the packages of the base': '`dpkg` queries about the packages of the base system',
    'httping: https': '`httping` with HTTPS',
    "iptables: rules of one's own: ...": '`iptables` commands that change rules',
    'linuxkit: build of a file at a URL': '`linuxkit build` with a URL',
    'linuxkit: build with the key ...': '`linuxkit build` with some configuration keys',
    'linuxkit: linuxkit pulling ... while Docker has another image of that name':
      '`linuxkit` pulling an image when Docker has a different image with the same name',
    'linuxkit: linuxkit without a running Docker engine':
      '`linuxkit` without a running Docker engine',
    'linuxkit: only "linuxkit build" is, and nothing boots what it makes':
      '`linuxkit` commands other than `build`, and booting the result',
    'lsns: of one namespace': '`lsns` for a single namespace',
    'machine-tools: -i': '`file -i`',
    'netcat: -u': '`nc -u` (netcat over UDP)',
    'nslookup: other questions than that for the addresses of a name':
      '`drill` queries other than address lookups',
    'nslookup: without a name': '`dig` and `host` without a name',
    'packers: --list': '`xz --list`',
    'perl: whole programs of Perl': '`perl` with full programs',
    'programs: the syntax of zsh': '`zsh` syntax',
    'system-info: -x': '`mountpoint -x`',
    'system-info: b: block devices': '`mknod` for block devices',
    'sed: e': '`sed` scripts that use the `e` command',
    'sysctl: -p': '`sysctl -p`',
    'systemctl: --help': '`dockerd --help`',
    'systemctl: -f': '`journalctl -f`',
    'systemctl: lists of units': '`systemctl` listing units',
    'systemctl: matches': '`journalctl` with match arguments',
  },
};
