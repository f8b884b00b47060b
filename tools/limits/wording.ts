/**
 * Readable wording for the list of what is not simulated, by subject and message. Error messages often make sense
 * only next to the command that failed, and have "..." where the value is known only at run time. The wording is
 * Markdown and must not contain "; ". An empty string omits a message that is a duplicate or is never printed.
 */
export const WORDING: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  docker: {
    'cluster mounts in a stack file': 'Cluster mounts in a stack file',
    'external certificate authorities': 'External certificate authorities for a swarm',
    'completion scripts for other shells':
      'Generating shell completion scripts with `docker completion`',
    'contexts in zip files': 'Importing a context from a zip file',
    'dial-stdio to another node': '`docker system dial-stdio` to another node',
    'creating engine plugins': 'Creating engine plugins',
    'copying files to or from a plugin volume': '',
    'Kubernetes endpoints in contexts': 'Kubernetes endpoints in contexts',
    'more than 512 MiB in a build context or an archive (... MiB)':
      'Build contexts and archives larger than 512 MiB',
    'upgrading plugins': '`docker plugin upgrade`',
    'pushing plugins': '`docker plugin push`',
  },
  engine: {
    'image layers with a file larger than 512 MiB': 'Image layers with a file larger than 512 MiB',
    'logs of unlimited length': 'Container logs of unlimited length (older lines are dropped)',
    'a registry that asks for ...': 'Registry authentication other than HTTP Basic',
    'a sparse file of ... bytes': 'Sparse files larger than 256 MiB in tar archives',
    'an archive of more than 512 MiB': 'Archives larger than 512 MiB',
    'archives compressed with zstd': 'Archives compressed with zstd',
    'image archives without a manifest.json': 'Image archives without a `manifest.json`',
    'copying files to or from a plugin volume': 'Copying files to or from a plugin volume',
    'GET /debug/pprof/{name:.*}': 'Profiling the engine (`GET /debug/pprof/NAME`)',
    'IPv6 subnets on overlay networks': 'IPv6 subnets on overlay networks',
    'per-interface sysctls': 'Per-interface sysctls (`com.docker.network.endpoint.sysctls`)',
    'POST /plugins/create': 'Creating plugins',
    'POST /plugins/{name:.*}/upgrade': 'Upgrading plugins',
    'pushing plugins': 'Pushing plugins',
    'a request body when starting a container':
      'A request body when starting a container (API versions before 1.24)',
  },
  swarm: {
    'a swarm with more than 20000 tasks': 'More than 20,000 tasks in a swarm',
    "more than 100000 overlay records (a network's tasks times its nodes)":
      'Very large overlay networks in a swarm of over 100 nodes (the number of tasks on a network times the number of nodes on it, summed over all overlay networks, is limited to 100,000)',
    'services that run plugins': 'Services that run plugins',
  },
  builds: {
    'ADD --checksum other than SHA-256': '`ADD --checksum` with a digest other than SHA-256',
    'ADD from a Git repository': '`ADD` from a Git repository',
    'RUN --device': '`RUN --device`',
    'additional build context ...': 'Additional build contexts other than directories and images',
    'build graphs (LLB definitions) sent by the client':
      'Build graphs (LLB definitions) sent by the client',
    'variable expansions nested more than 500 levels deep':
      'Variable expansions nested more than 500 levels deep',
  },
  'docker buildx': {
    '... with the containerd image store':
      'Multi-platform builds, attestations, cache export, and the `oci` and `docker` exporters, with the containerd image store',
    '.... of an image in a registry':
      'The `.Image`, `.SBOM` and `.Provenance` fields in `imagetools inspect --format`',
    'annotations on an image index': 'Annotations on an image index',
    'image annotations': 'Bake: image annotations',
    'JSON output of --call for several targets': 'Bake: JSON output of `--call`',
    'remote Bake definitions': 'Bake: remote definitions (Git or HTTP URLs)',
    'Bake files that take more than a million steps to evaluate':
      'Bake: files that take more than a million steps to evaluate',
    'building with the ... driver': 'Builders with the `kubernetes` or `remote` driver',
    'the cache backend ...': 'Cache backends such as `local`, `gha` and `s3`',
    'using another target as a build context': 'Bake: using another target as a build context',
    'the device entitlement': 'Bake: the `device` entitlement',
    'HCL template directives': 'Bake: HCL template directives',
    'expressions nested more than 300 levels deep':
      'Bake: expressions nested more than 300 levels deep',
    'grouping in HCL for expressions': 'Bake: grouping in HCL `for` expressions',
    'groups or targets that depend on more than 100 others':
      'Bake: groups or targets that depend on more than 100 others',
    'HCL nested more than 100 levels deep': 'Bake: HCL nested more than 100 levels deep',
    'expanding a list into function arguments in HCL':
      'Bake: expanding a list into function arguments',
    'HCL splat expressions': 'Bake: HCL splat expressions',
    '... with the docker-container driver':
      'Features of the `docker-container` driver that the default builder lacks',
    'strings longer than ... characters in Bake files': 'Bake: very long strings',
    'the descriptor in ...': 'Descriptor files for `imagetools create --file`',
    'the build history filter ...': '`docker buildx history` filters other than `status` and `ref`',
    'the build history format ...':
      'Showing a `docker buildx history` record in a format other than `pretty`',
    'the Bake function ...': '',
  },
  'docker compose': {
    'docker compose build --...':
      '`docker compose build` with `--builder`, `--check`, `--sbom` or `--provenance`',
    'remote Compose files: ...': 'Remote Compose files',
    'docker compose bridge': '`docker compose bridge`',
    'publishing Compose applications': '`docker compose publish`',
  },
  'system packages': {
    'other verbs of apt-mark':
      '`apt-mark` commands other than `hold`, `unhold`, `auto`, `manual` and `showmanual`',
    'database servers installed from packages':
      'Running a database server installed from a system package',
    'package versions': 'Package versions in `apk list` and `apk search`',
  },
  node: {
    '--inspect: no debugger can attach': '`node --inspect` (no debugger can attach)',
    'Hot reloading and the allowed-hosts check':
      'Hot reloading and the allowed-hosts check in the Vite and `react-scripts` dev servers',
    'a proxy to ...': "A development server's proxy to a target that isn't an HTTP URL",
    'mutating array methods on non-arrays':
      "Calling mutating array methods on objects that aren't arrays",
    '--help': '`node --help`',
    'type checking': 'Type checking in `tsc`',
    'writing declaration files': 'Writing declaration files in `tsc`',
  },
  npm: {
    '... init, except for yarn init -y':
      '`init` in package managers other than npm, except for `yarn init -y`',
    'installed as a placeholder':
      "Packages that Drydock doesn't include (a placeholder is installed)",
    'the nearest version is installed':
      "Package versions that Drydock doesn't include (another version is installed, usually with the same major version, or else a placeholder)",
    'the interactive prompts of npm init': 'The interactive prompts of `npm init`',
    'the script ... was not run':
      'Install scripts that run a placeholder package (they are skipped with a warning)',
  },
  python: {
    '.../__init__.py': '',
    'companion.py': '',
    'dictionary keys whose __hash__ or __eq__ blocks or runs for a long time':
      'Dictionary keys whose `__hash__` or `__eq__` blocks or runs for a long time',
    'calling __hash__ or __eq__ of a dictionary key before the program starts': '',
    'products of more than 100,000 factors':
      '`math.factorial` and similar functions with more than 100,000 factors',
    'ranges of 2^53 values or more': 'Random integers from a range of 2^53 values or more',
    'asynchronous generators': 'Asynchronous generators',
    'building ...: it contains no Python module':
      'Installing a local project that contains no Python module',
    '--help': '`python --help`',
    'native code: ... contains ...': 'Wheels that contain native code',
    'os.fork() within a call from built-in code':
      '`os.fork()` during an import, or in a callback such as a `sorted` key',
    'UDP in Python': 'UDP sockets',
  },
  pip: {
    'an index that is not an HTTP URL: ...': "Package indexes that aren't HTTP URLs",
    'checking the hashes of ...': 'Checking the hashes of the packages that Drydock includes',
    'installed as a placeholder':
      "Packages that Drydock doesn't include (a placeholder is installed)",
    'the confirmation prompt of pip uninstall':
      'The confirmation prompt of `pip uninstall` (use `-y`)',
  },
  'npm and pip': {
    'logging in to a registry': 'Logging in to an npm or Python package registry',
  },
  php: {
    'the interactive shell (use -r to run a line of code)':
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
    '... to a Unix socket': '`proxy_pass` and similar directives with a Unix socket',
    'very deeply nested blocks': 'Very deeply nested blocks',
    'expires with a time of day': '`expires` with a time of day',
    'nginx: the directive "..."': '',
    'proxy_redirect with a regular expression': '`proxy_redirect` with a regular expression',
    'scripts that set variables (...)':
      'Entrypoint scripts that set environment variables (`*.envsh`)',
  },
  apache: {
    'htpasswd: this hash type': 'Some hash types in `htpasswd -v`',
    'httpd: CustomLog expr=': '`CustomLog` with `expr=`',
    'httpd: piping logs to a program': 'Piping logs to a program',
    'httpd: ProxyPass to ...':
      '`ProxyPass` schemes other than `http`, `https`, `fcgi` and `balancer`',
    'httpd: RewriteCond expr': '`RewriteCond expr`',
    'httpd: very deeply nested sections': 'Very deeply nested sections',
    'httpd: the directive "..."': 'Some directives (the error names the directive)',
    'httpd: the RewriteRule flag ...': 'Some `RewriteRule` flags',
    'httpd: the handler "..."': 'Some handlers (the error log names the handler)',
  },
  traefik: {
    'Placeholder: the dashboard': 'The dashboard',
  },
  'flow-proxy': {
    '... of Docker Flow Proxy': 'Some endpoints of the Docker Flow Proxy API',
  },
  'postgres and mysql': {
    '%TYPE of a variable': '`%TYPE` of a variable in PL/pgSQL (`%TYPE` of a column works)',
    '... in CREATE ROLE': 'Some `CREATE ROLE` options',
    '... in a format': 'Some patterns for formatting dates',
    '... when parsing a date': 'Some patterns for parsing dates',
    'array_fill with more than one dimension': '`array_fill` with more than one dimension',
    'arrays of arrays': 'Arrays of arrays',
    'bit strings with digits other than 0 and 1': 'Bit strings with digits other than 0 and 1',
    'modifying anything but a plain table in a multi-table statement':
      'Multi-table `UPDATE` or `DELETE` in MySQL whose target is a subquery instead of a table',
    'COLLATE on a column': '`COLLATE` on a column',
    "deferred constraints other than PostgreSQL's foreign keys":
      "Deferred constraints other than PostgreSQL's foreign keys",
    'the system catalog column ...': 'Many columns of the system catalogs',
    'COPY to or from a program': '`COPY` to or from a program',
    'CUBE with more than 12 columns': '`CUBE` with more than 12 columns',
    'cursors in functions': 'Cursors in functions',
    'default values for domains': 'Default values for domains',
    'DELETE from several tables': '`DELETE` from several tables',
    'EXCLUDE in a window': '`EXCLUDE` in a window frame',
    'EXPLAIN in the format ...': '`EXPLAIN` formats other than text and JSON',
    'functions in the language ...': 'Functions in languages other than SQL and PL/pgSQL',
    'functions written in C': 'Functions written in C',
    'generated columns': 'Generated columns',
    'indexes on expressions': 'Indexes on expressions',
    'INTERVAL before a date': '`INTERVAL` as the left operand in MySQL date arithmetic',
    'JSON paths': 'JSON path operators (`@?` and `@@`)',
    'more than 4096 grouping sets': 'More than 4,096 grouping sets',
    'numbers with this many digits': 'Numbers with a very large number of digits',
    'ON COMMIT for temporary tables': '`ON COMMIT` for temporary tables',
    'ON CONFLICT on a constraint': '`ON CONFLICT` on a constraint in SQLite',
    'pg_sleep with a negative duration': '`pg_sleep` with a negative duration',
    'privileges on columns': 'Column privileges',
    'REFERENCING in a trigger': '`REFERENCING` in a trigger',
    'rowid in a table without INTEGER PRIMARY KEY':
      '`rowid` in a table without an `INTEGER PRIMARY KEY`',
    'rules for SELECT': 'Rules on `SELECT`',
    'sha2 of ... bits': '`sha2` with a length other than 256 bits',
    'slices of slices': 'Subscripts after an array slice, such as `a[1:2][1]`',
    'substring with SQL regular expressions': '`substring` with SQL regular expressions',
    'strings longer than 16 million characters': 'Strings longer than 16 million characters',
    'the system catalog object ...': 'Some parts of the PostgreSQL system catalog',
    'renaming columns in tables with CHECK constraints':
      'Renaming columns in tables with `CHECK` constraints',
    'to_char with a numeric format and a non-numeric value':
      "`to_char` with a numeric format and a value that isn't a number",
    'PARTITION BY': '`PARTITION BY` in a MySQL `CREATE TABLE`',
    BINARY: '`BINARY` as an operator in MySQL',
    EXCLUDE: '`EXCLUDE` constraints',
    'triggers on views': 'Triggers on views',
    'deferred triggers': 'Deferred triggers',
    'types defined with ...': 'Some forms of `CREATE TYPE`',
  },
  postgres: {
    'ALTER DATABASE ... SET SCHEMA': '`ALTER DATABASE NAME SET SCHEMA`',
    'archives of a real pg_dump': 'Archives that a real `pg_dump` wrote',
    'the directory format of pg_dump': 'The directory format of `pg_dump`',
    'results in binary format': 'Query results in binary format',
  },
  psql: {
    'piping psql results to a program': 'Piping query results to a program',
  },
  mongo: {
    'array filters in updates': 'Array filters in updates',
    'BSON values of the type ...': 'Some BSON types',
    'very deeply nested documents': 'Very deeply nested documents',
  },
  redis: {
    functions: 'Redis functions',
    modules: 'Redis modules',
    'keyspace notifications': 'Keyspace notifications',
    replication: 'Replication',
    'scripts that allocate more than 512 MiB': 'Lua scripts that allocate more than 512 MiB',
    'very long-running scripts': 'Very long-running Lua scripts',
    'strings of more than 16 MB': 'String values larger than 16 MB',
    'strings of more than 16 million bytes': 'Lua strings longer than 16 million bytes',
    'users other than default': 'ACL users other than `default`',
  },
  rabbitmq: {
    AMQP: 'The AMQP protocol',
    'RabbitMQ plugins': 'Plugins',
  },
  shell: {
    'fc without -l': '`fc` without `-l`',
  },
  git: {
    'cloning this repository, because ...':
      'Cloning from the internet without a snapshot, a download from GitHub or a reduced copy',
  },
  openssl: {
    'enc: ciphers': 'Encryption with `openssl enc` (Base64 encoding works)',
    'extensions in requests': 'Extensions in certificate requests',
    'openssl: the extension ...': 'Some X.509 extensions',
    'req -text': '`openssl req -text`',
    'req with a custom configuration file': '`openssl req` with a custom configuration file',
    'RSA keys of ... bits':
      "RSA key sizes that aren't a multiple of 1,024 bits, or are above 8,192",
  },
  ssh: {
    'without a command, or without one of -p, -f and -e':
      '`sshpass` without a command, or without one of `-p`, `-f` and `-e`',
    '-DJLRWwN': '`ssh -D`, `-J`, `-L`, `-N`, `-R`, `-W` and `-w`',
    '-diT': '`sshd -d`, `-i` and `-T`',
    'between two remote hosts': '`scp` between two remote hosts',
    'subsystems other than sftp': 'Subsystems other than `sftp`',
  },
  tools: {
    'ab: https': '`ab` with HTTPS',
    'apt: for ...: on a node, the only available packages are ...':
      "`apt` on a node, for most packages other than Docker's",
    'apt: to downgrade Docker Engine': '`apt` on a node, to downgrade Docker Engine',
    "brctl: use 'ip link' or 'docker network'":
      '`brctl` commands other than `show` (use `ip link` or `docker network`)',
    'ab: -Xt': '`ab -X` and `-t`',
    'accounts: -DRP': '`useradd -D`, `-R` and `-P`',
    'busybox-connect: -ufos': "BusyBox's `nc -u`, `-f`, `-o` and `-s`",
    'machine-tools: -npdz': '`fallocate -n`, `-p`, `-d` and `-z`',
    'probe-tools: -DUAbs': '`arping -D`, `-U`, `-A`, `-b` and `-s`',
    'tool: --help': '`--help` of some tools, such as `jq`, `ssh` and `systemctl`',
    'tool: --version': '`--version` of many tools',
    'cal: -j': '`cal -j`',
    'chroot: --userspec with names': '`chroot --userspec` with names instead of numeric IDs',
    'chroot: -p': '`chrt`, `ionice` and `taskset` on a running process (`-p`)',
    'cowsay: with other animals': '`cowsay` with animals other than the default cow',
    'cowsay: without a terminal': '`sl` without a terminal',
    'cpio: -p': '`cpio -p`',
    'curl: --help': '`curl --help`',
    'httping: https': '`httping` with HTTPS',
    'linuxkit: build with a URL': '`linuxkit build` with a URL',
    'linuxkit: build with the key ...': '`linuxkit build` with some configuration keys',
    'linuxkit: linuxkit pulling ... while Docker has another image of that name':
      '`linuxkit build` pulling an image when the node already has a locally built image of the same name',
    'linuxkit: linuxkit without a running Docker engine':
      '`linuxkit` without a running Docker engine',
    'linuxkit: only "linuxkit build" is supported, and its output cannot be booted':
      '`linuxkit` commands other than `build`, and booting the result',
    'lsns: for a single namespace': '`lsns` for a single namespace',
    'machine-tools: -izfk': '`file -i`, `-z`, `-f` and `-k`',
    'tac: -r': '`tac -r`',
    'unzip: -ZabBLMPTUVWXz': '`unzip -Z`, `-a`, `-P`, `-X` and other rare options',
    'unzip-extract: with compression other than deflate':
      '`unzip` with compression other than deflate',
    'unzip-extract: with encrypted files': '`unzip` with encrypted files',
    'zip: -AbBcCeEFgJklLMnOpPRsStTUvwzZI':
      '`zip -e`, `-P`, `-s`, `-F`, `-T`, `-v` and other rare options',
    'zip: with patterns from a file': '`zip -x @FILE` and `-i @FILE`',
    'zip-write: with 4 GiB or more, or with more than 65,535 files':
      '`zip` with 4 GiB or more, or with more than 65,535 files',
    "bridge: commands other than 'fdb show' and 'link show'":
      '`bridge` commands other than `fdb show` and `link show`',
    'firewall: rules in tables other than filter': '`iptables` rules in tables other than `filter`',
    'journalctl: with match arguments': '`journalctl` with match arguments',
    'machine-tools: an offset past the end of the file':
      '`fallocate` with an offset past the end of the file',
    'machine-tools: anything but the libraries of one Go program':
      '`ldd` with several files, or with a file other than a compiled Go program',
    'systemctl: This unit': '',
    'time-sync: commands other than tracking and makestep':
      '`chronyc` commands other than `tracking` and `makestep`',
    'nslookup: queries other than address lookups': '`drill` queries other than address lookups',
    'nslookup: without a name': '`dig` and `host` without a name to look up',
    'packers: -l': '`xz --list`',
    'perl: full Perl programs':
      '`perl` script files, and one-liners that do more than substitute, transliterate, select or print lines',
    'programs: zsh syntax': '`zsh` syntax',
    'system-info: -x': '`mountpoint -x`',
    'system-info: b: block devices': '`mknod` for block devices',
    'sed: e': '`sed` scripts that use the `e` command',
    'sysctl: -p': '`sysctl -p`',
    'conntrack: -DEFGISUz': '`conntrack` commands other than `-L` and `-C`',
    'tcpdump: -T other than vxlan': '`tcpdump -T` with a type other than `vxlan`',
    'tcpdump: -ttt': '`tcpdump -ttt`',
    'tcpdump: -wrAxXe': '`tcpdump -w`, `-r`, `-A`, `-x`, `-X` and `-e`',
    'tcpdump: filters of more than 500 words': '`tcpdump` filters of more than 500 words',
    'systemctl: --help': '`dockerd --help`',
    'systemctl: without a unit name': 'Listing units by running `systemctl` without a command',
  },
};
