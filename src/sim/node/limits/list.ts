/** Features that are not simulated. Do not edit: `npx vitest run scripts/limits -u` generates this file. */
export const LIMITS = `
docker: Build contexts and archives larger than 512 MiB; Creating engine plugins; docker plugin
push; docker plugin upgrade; docker system dial-stdio to another node; External certificate
authorities for a swarm; Generating shell completion scripts with docker completion; Importing a
context from a zip file; Kubernetes endpoints in contexts

engine: A request body when starting a container (API versions before 1.24); Archives compressed
with zstd; Archives larger than 512 MiB; Container logs of unlimited length (older lines are
dropped); Copying files to or from a plugin volume; Creating plugins; Image archives without a
manifest.json; Image layers with a file larger than 512 MiB; IPv6 subnets on overlay networks;
NFS, CIFS and Ceph volumes; Per-interface sysctls (com.docker.network.endpoint.sysctls); Profiling
the engine (GET /debug/pprof/NAME); Pushing plugins; Registry authentication other than HTTP
Basic; Sparse files larger than 256 MiB in tar archives; Upgrading plugins

swarm: More than 20,000 tasks in a swarm; Services that run plugins; Very large overlay networks
in a swarm of over 100 nodes (the number of tasks on a network times the number of nodes on it,
summed over all overlay networks, is limited to 100,000)

builds: Additional build contexts other than directories and images; Build graphs (LLB
definitions) sent by the client; Variable expansions nested more than 500 levels deep

docker buildx: Annotations on an image index; Bake: expanding a list into function arguments;
Bake: expressions nested more than 300 levels deep; Bake: files that take more than a million
steps to evaluate; Bake: grouping in HCL for expressions; Bake: groups or targets that depend on
more than 100 others; Bake: HCL nested more than 100 levels deep; Bake: HCL splat expressions;
Bake: HCL template directives; Bake: image annotations; Bake: JSON output of --call; Bake: remote
definitions (Git or HTTP URLs); Bake: the device entitlement; Bake: using another target as a
build context; Bake: very long strings; bcrypt; Building with a builder from docker buildx create;
byteslen; bytesslice; Cache backends such as local, gha and s3; can; chunklist; cidrhost;
cidrnetmask; cidrsubnet; cidrsubnets; coalescelist; convert; csvdecode; Descriptor files for
imagetools create --file; docker buildx create --bootstrap; docker buildx history filters other
than status and ref; formatdate; formatlist; indent; index; log; parseint; regex; regex_replace;
regexall; rsadecrypt; sethaselement; setintersection; setproduct; setsubtract;
setsymmetricdifference; setunion; Showing a docker buildx history record in a format other than
pretty; signum; The .Image, .SBOM and .Provenance fields in imagetools inspect --format; timeadd;
try; uuidv4; uuidv5

docker compose: docker compose bridge; docker compose build with --builder, --check, --sbom or
--provenance; docker compose publish; Remote Compose files

placeholder images: adminer; ajeetraina/* (5 images); alexellis2/href-counter; amazon/aws-cli;
amazon/dynamodb-local; amazoncorretto; amouat/dnmonster; anchore/anchore-engine; apache/airflow;
apache/kafka; aquasec/trivy; axllent/mailpit; basi/* (5 images); bitnami/* (14 images);
bretfisher/jekyll-serve; browserless/chrome; caddy; cassandra; certbot/certbot;
cloudflare/cloudflared; cloudflare/unsee; codercom/code-server; confluentinc/cp-kafka;
confluentinc/cp-schema-registry; confluentinc/cp-zookeeper; consul; containrrr/watchtower;
couchdb; cypress/included; devopsdockeruh/* (5 images); diamol/* (38 images);
docker.elastic.co/apm/apm-server; docker.elastic.co/beats/filebeat;
docker.elastic.co/beats/metricbeat; docker.redpanda.com/redpandadata/redpanda;
docker.redpanda.com/vectorized/redpanda; docker/dockerfile; dockerdemos/lab-db;
dockerdemos/lab-web; dockerdemos/lab-words; dockersamples/* (10 images); dpage/pgadmin4; drupal;
ealen/echo-server; eclipse-mosquitto; eclipse-temurin; elixir; fluentd; frrouting/frr;
fundamentalsofdocker/ch11-db; fundamentalsofdocker/ch11-web; gcr.io/google-samples/gb-frontend;
gcr.io/google-samples/hello-app; gcr.io/google-samples/node-hello; gcr.io/kaniko-project/executor;
ghcr.io/home-assistant/home-assistant; ghcr.io/open-webui/open-webui; ghcr.io/puppeteer/puppeteer;
ghost; giantswarm/helloworld; gitea/gitea; gitlab/gitlab-ce; gogs/gogs; gogs/gogs-rpi;
google/cadvisor; grafana/grafana; grafana/loki; grafana/promtail; hadolint/hadolint; haproxy;
hashicorp/consul; hashicorp/packer; hashicorp/terraform; hashicorp/vault; in28min/* (9 images);
influxdb; itzg/minecraft-server; jaegertracing/all-in-one; java; jboss/keycloak; jboss/wildfly;
jc21/nginx-proxy-manager; jekyll/jekyll; jenkins; jenkins/jenkins; jetty; joomla;
jrcs/letsencrypt-nginx-proxy-companion; jupyter/base-notebook; jupyter/datascience-notebook;
jupyter/minimal-notebook; jupyter/scipy-notebook; jwilder/nginx-proxy; keycloak/keycloak; kibana;
kodekloud/simple-webapp; kodekloud/webapp-color; linuxserver/* (5 images); localstack/localstack;
logstash; maildev/maildev; mailhog/mailhog; mcano/compose-to-swarm;
mcr.microsoft.com/azure-sql-edge; mcr.microsoft.com/mssql/server; mcr.microsoft.com/powershell;
mendhak/http-https-echo; minio/minio; mmumshad/simple-webapp-color; mongo-express; nats; neo4j;
netdata/netdata; nextcloud; nginxproxy/acme-companion; nginxproxy/nginx-proxy; ngrok/ngrok;
nigelpoulton/ddd-book; nigelpoulton/gsd; odoo; ollama/ollama; openjdk; openzipkin/zipkin;
packtworkshops/the-docker-workshop; pammacdotnet/g4lpwd; percona/percona-xtradb-cluster;
phpdockerio/php74-fpm; phpmyadmin; phpmyadmin/phpmyadmin; phusion/baseimage; pihole/pihole;
portainer/agent; portainer/portainer; portainer/portainer-ce; prom/* (6 images);
provectuslabs/kafka-ui; public.ecr.aws/lambda/provided; pypiserver/pypiserver;
quay.io/argoproj/argocd; quay.io/coreos/etcd; quay.io/keycloak/keycloak; r-base;
redis/redis-stack; redis/redis-stack-server; rediscommander/redis-commander; redmine;
registry.k8s.io/e2e-test-images/agnhost; registry.k8s.io/echoserver; registry.k8s.io/etcd;
registry.k8s.io/pause; sebmoule/vote_result; sebmoule/vote_vote; sebmoule/vote_worker;
selaworkshops/python-app; selenium/hub; selenium/standalone-chrome; sheepkiller/kafka-manager;
sidpalas/devops-directive-docker-course-api-golang;
sidpalas/devops-directive-docker-course-api-node;
sidpalas/devops-directive-docker-course-client-react-nginx; solr; sonarqube; splunk/splunk;
stefanprodan/* (5 images); stephengrider/multi-client; stephengrider/multi-server;
stephengrider/multi-worker; swarm; swarmpit/swarmpit; swift; teamcloudyuga/rsvpapp; telegraf;
tiangolo/* (5 images); tomcat; tomee; training/whoami; tutum/nginx; vault;
visibilityspots/cloudflared; wagoodman/dive; weaveworksdemos/* (12 images); webdevops/php-nginx;
wurstmeister/kafka; wurstmeister/zookeeper; xcellenthub/identicon; xcellenthub/jenkins;
xcellenthub/reverse-proxy; zabbix/zabbix-agent2; zabbix/zabbix-server-mysql;
zabbix/zabbix-web-apache-mysql; zookeeper

programs: 7z; ansible; apt-config; aria2c; at; autoconf; automake; aws; az; bats; chage; chromium;
chsh; clusterdb; cmatrix; conntrack; consul; containerd; convert; csplit; ctop; ctr; dialog;
diff3; dircolors; dockerfile-frontend; dpkg-divert; dpkg-query; ebtables; ed; emacs; entr; erl;
etcd; ethtool; expect; fakeroot; fc-list; ffmpeg; ffprobe; findmnt; fio; fish; fping; gdb; getcap;
getfacl; gfortran; git-lfs; gm; gpasswd; gpg; gpg-agent; groff; gs; gzexe; haproxy; hg; hping3;
htop; http; hugo; iconv; identify; idle; iftop; initdb; inotifywait; iotop; iperf; iperf3; ipset;
jlink; jo; jshell; keepalived; keytool; kmod; ld; locate; login; ltrace; lynx; mc; mongodump;
mongoexport; mongorestore; mongos; mongostat; mtr; mtr-tiny; mysqlsh; ncdu; neofetch; nft; ngrep;
nmap; ntp; numactl; objdump; openresty; openvpn; pandoc; parallel; parted; patchelf;
pg_basebackup; pg_ctl; picocom; pigz; pinky; pkg-config; postfix; privoxy; proftpd; ptx; pv;
pwgen; pydoc; python-config; qemu-img; qemu-system-x86_64; rake; rclone; redis-benchmark;
reindexdb; rename; rethinkdb; rpm; rsync; rsyslog; runcon; runit; runuser; rustc; s3cmd; s6;
screen; script; sdiff; setfacl; setpriv; slabtop; smartctl; sq; sqlite3; squid; ssh-keyscan;
sshfs; start-stop-daemon; stow; stress-ng; strip; supervisorctl; svn; swig; tabs; tcpdump;
terraform; tmux; tor; tshark; unrar; upnpc; vacuumdb; valgrind; varnishd; vault; vsftpd; w3m;
watchman; whois; wkhtmltopdf; xauth; xmlstarlet; xsltproc; yamllint; zstd

system packages: apt-mark commands other than hold, unhold, auto, manual and showmanual; Package
versions in apk list and apk search; Running a database server installed from a system package

node: A development server's proxy to a target that isn't an HTTP URL; Calling mutating array
methods on objects that aren't arrays; cluster; dgram; domain; Hot reloading and the allowed-hosts
check in the Vite and react-scripts dev servers; http2; inspector; node --help; node --inspect (no
debugger can attach); punycode; repl; sqlite; tls; trace_events; Type checking in tsc; v8; wasi;
Writing declaration files in tsc

npm: access; adduser; bugs; deprecate; diff; dist-tag; docs; doctor; edit; explain; explore;
find-dupes; get; help; hook; init in package managers other than npm, except for yarn init -y;
Install scripts that run a placeholder package (they are skipped with a warning); link; login;
logout; org; outdated; owner; pack; Package versions that Drydock doesn't include (another version
is installed, usually with the same major version, or else a placeholder); Packages that Drydock
doesn't include (a placeholder is installed); ping; pkg; publish; query; repo; search; shrinkwrap;
star; stars; team; The interactive prompts of npm init; token; unpublish; unstar; up; update;
upgrade; version; view; whoami

python: aifc; antigravity; asynchat; Asynchronous generators; asyncore; audioop; binhex; cgi;
cgitb; chunk; codeop; compileall; cProfile; crypt; ctypes; curses; Dictionary keys whose __hash__
or __eq__ blocks or runs for a long time; dis; distutils; encodings; ensurepip; fcntl; ftplib;
genericpath; idlelib; imaplib; imghdr; imp; Installing a local project that contains no Python
module; lib2to3; mailbox; mailcap; math.factorial and similar functions with more than 100,000
factors; mmap; modulefinder; msilib; msvcrt; netrc; nis; nntplib; nt; ntpath; nturl2path; opcode;
os.fork() during an import, with several threads, or in a callback such as a sorted key;
ossaudiodev; pickletools; pipes; plistlib; poplib; profile; pstats; pty; py_compile; pyclbr;
pydoc; pydoc_data; pyexpat; python --help; quopri; Random integers from a range of 2^53 values or
more; rlcompleter; smtpd; sndhdr; spwd; sre_compile; sre_constants; sre_parse; stringprep; sunau;
symtable; syslog; tabnanny; telnetlib; this; tkinter; token; trace; tracemalloc; turtledemo; UDP
sockets; uu; venv; wave; webbrowser; Wheels that contain native code; winreg; winsound; xdrlib;
xmlrpc; zipapp

pip: Checking the hashes of the packages that Drydock includes; Package indexes that aren't HTTP
URLs; Packages that Drydock doesn't include (a placeholder is installed); The confirmation prompt
of pip uninstall (use -y)

npm and pip: Logging in to an npm or Python package registry

php: The interactive shell (use php -r to run a line of code)

memory: Arrays of more than 33,554,432 items; Buffers larger than 512 MiB; Collections of more
than 4,194,304 keys or objects; Most built-in functions on more than 32 MiB of data; Strings
longer than 256 MiB

nginx: absolute_redirect; add_after_body; add_before_body; add_header_inherit; add_trailer;
add_trailer_inherit; addition_types; ancient_browser; ancient_browser_value; auth_request;
auth_request_set; autoindex_format; charset_map; client_body_early_read; create_full_put_path;
dav_access; dav_methods; debug_connection; debug_points; directio_alignment; disable_symlinks;
early_hints; empty_gif; Entrypoint scripts that set environment variables (*.envsh); expires with
a time of day; fastcgi_bind; fastcgi_cache_lock_age; fastcgi_cache_lock_timeout;
fastcgi_cache_max_range_offset; fastcgi_cache_methods; fastcgi_cache_min_uses;
fastcgi_cache_revalidate; fastcgi_catch_stderr; fastcgi_force_ranges; fastcgi_limit_rate;
fastcgi_next_upstream_timeout; fastcgi_next_upstream_tries; fastcgi_pass_header;
fastcgi_pass_request_body; fastcgi_pass_request_headers; fastcgi_send_lowat;
fastcgi_socket_keepalive; fastcgi_socket_rcvbuf; fastcgi_socket_sndbuf; fastcgi_store;
fastcgi_store_access; flv; grpc_*; gunzip_buffers; gzip_hash; gzip_no_buffer; gzip_window; hash;
http2_body_preread_size; http2_chunk_size; http2_idle_timeout; http2_max_concurrent_pushes;
http2_max_field_size; http2_max_header_size; http2_max_requests; http2_pool_size; http2_push;
http2_recv_buffer_size; http2_recv_timeout; http2_streams_index_size; http3;
http3_max_concurrent_streams; http3_stream_buffer_size; if_modified_since; keepalive_min_timeout;
least_time; limit_conn_dry_run; limit_except; limit_req_dry_run; load_module; mail; max_headers;
max_ranges; memcached_*; min_delete_depth; mirror; mirror_request_body; modern_browser;
modern_browser_value; mp4; mp4_*; msie_padding; msie_refresh; open_file_cache_events; post_action;
postpone_gzipping; proxy_bind; proxy_cache_convert_head; proxy_cache_max_range_offset;
proxy_cookie_domain; proxy_cookie_flags; proxy_cookie_path; proxy_force_ranges; proxy_limit_rate;
proxy_method; proxy_pass and similar directives with a Unix socket; proxy_pass_header;
proxy_pass_request_body; proxy_pass_request_headers; proxy_pass_trailers; proxy_redirect with a
regular expression; proxy_send_lowat; proxy_set_body; proxy_socket_rcvbuf; proxy_socket_sndbuf;
proxy_ssl_certificate; proxy_ssl_certificate_cache; proxy_ssl_certificate_key;
proxy_ssl_conf_command; proxy_ssl_crl; proxy_ssl_password_file; proxy_store; proxy_store_access;
quic_*; random_index; real_ip_header; real_ip_recursive; recursive_error_pages;
referer_hash_bucket_size; referer_hash_max_size; scgi_bind; scgi_buffer_size; scgi_buffering;
scgi_buffers; scgi_busy_buffers_size; scgi_cache; scgi_cache_background_update; scgi_cache_bypass;
scgi_cache_key; scgi_cache_lock; scgi_cache_lock_age; scgi_cache_lock_timeout;
scgi_cache_max_range_offset; scgi_cache_methods; scgi_cache_min_uses; scgi_cache_path;
scgi_cache_revalidate; scgi_cache_use_stale; scgi_cache_valid; scgi_connect_timeout;
scgi_force_ranges; scgi_hide_header; scgi_ignore_client_abort; scgi_ignore_headers;
scgi_intercept_errors; scgi_limit_rate; scgi_max_temp_file_size; scgi_next_upstream;
scgi_next_upstream_timeout; scgi_next_upstream_tries; scgi_no_cache; scgi_param; scgi_pass;
scgi_pass_header; scgi_pass_request_body; scgi_pass_request_headers; scgi_read_timeout;
scgi_request_buffering; scgi_send_timeout; scgi_socket_keepalive; scgi_socket_rcvbuf;
scgi_socket_sndbuf; scgi_store; scgi_store_access; scgi_temp_file_write_size; secure_*;
send_lowat; set_real_ip_from; slice; split_clients; ssi; ssi_*; ssl_certificate_cache;
ssl_certificate_compression; ssl_client_certificate; ssl_conf_command; ssl_crl; ssl_ech_file;
ssl_engine; ssl_object_cache_inheritable; ssl_ocsp; ssl_ocsp_cache; ssl_ocsp_responder;
ssl_password_file; ssl_reject_handshake; ssl_session_ticket_key; ssl_stapling_file;
ssl_stapling_responder; ssl_verify_client; ssl_verify_depth; sticky; stream; sub_*;
subrequest_output_buffer_size; thread_pool; tunnel_*; userid; userid_*; uwsgi_bind;
uwsgi_cache_lock_age; uwsgi_cache_lock_timeout; uwsgi_cache_max_range_offset; uwsgi_cache_methods;
uwsgi_cache_min_uses; uwsgi_cache_revalidate; uwsgi_force_ranges; uwsgi_limit_rate;
uwsgi_modifier1; uwsgi_modifier2; uwsgi_next_upstream_timeout; uwsgi_next_upstream_tries;
uwsgi_pass_header; uwsgi_pass_request_body; uwsgi_pass_request_headers; uwsgi_socket_keepalive;
uwsgi_socket_rcvbuf; uwsgi_socket_sndbuf; uwsgi_ssl_certificate; uwsgi_ssl_certificate_cache;
uwsgi_ssl_certificate_key; uwsgi_ssl_ciphers; uwsgi_ssl_conf_command; uwsgi_ssl_crl;
uwsgi_ssl_name; uwsgi_ssl_password_file; uwsgi_ssl_protocols; uwsgi_ssl_server_name;
uwsgi_ssl_session_reuse; uwsgi_ssl_trusted_certificate; uwsgi_ssl_verify; uwsgi_ssl_verify_depth;
uwsgi_store; uwsgi_store_access; uwsgi_string; valid_referers; Very deeply nested blocks;
worker_rlimit_core

apache: CustomLog with expr=; Piping logs to a program; ProxyPass schemes other than http, https,
fcgi and balancer; RewriteCond expr; Some directives (the error names the directive); Some
handlers (the error log names the handler); Some hash types in htpasswd -v; Some RewriteRule
flags; Very deeply nested sections

traefik: The dashboard

flow-proxy: Some endpoints of the Docker Flow Proxy API

postgres and mysql: %TYPE of a variable in PL/pgSQL (%TYPE of a column works); ALIAS FOR;
array_fill with more than one dimension; Arrays of arrays; BEGIN ATOMIC; BINARY as an operator in
MySQL; Bit strings with digits other than 0 and 1; COLLATE on a column; Column privileges; COPY to
or from a program; CREATE CONSTRAINT TRIGGER; CUBE with more than 12 columns; Cursors in
functions; Default values for domains; Deferred constraints other than PostgreSQL's foreign keys;
Deferred triggers; DELETE from several tables; EXCLUDE constraints; EXCLUDE in a window frame;
EXPLAIN formats other than text and JSON; Functions in languages other than SQL and PL/pgSQL;
Functions written in C; Generated columns; Indexes on expressions; INTERVAL as the left operand in
MySQL date arithmetic; IS JSON; JSON path operators (@? and @@); Many columns of the system
catalogs; More than 4,096 grouping sets; Multi-table UPDATE or DELETE in MySQL whose target is a
subquery instead of a table; Numbers with a very large number of digits; ON COMMIT for temporary
tables; ON CONFLICT on a constraint in SQLite; PARTITION BY in a MySQL CREATE TABLE; pg_sleep with
a negative duration; REFERENCING in a trigger; Renaming columns in tables with CHECK constraints;
rowid in a table without an INTEGER PRIMARY KEY; Rules on SELECT; SET PASSWORD; sha2 with a length
other than 256 bits; Some CREATE ROLE options; Some forms of CREATE TYPE; Some parts of the
PostgreSQL system catalog; Some patterns for formatting dates; Some patterns for parsing dates;
Strings longer than 16 million characters; Subscripts after an array slice, such as a[1:2][1];
substring with SQL regular expressions; TABLESAMPLE; to_char with a numeric format and a value
that isn't a number; Triggers on views; WITHOUT ROWID

postgres: acosd(); acosh(); ALTER DATABASE NAME SET SCHEMA; any_value(); asinh(); atanh();
bit_count(); box(); center(); circle(); CLOSE; convert(); convert_from(); convert_to(); cosh();
cot(); covar_pop(); covar_samp(); crc32(); current_query(); DECLARE; FETCH; gen_random_bytes();
get_bit(); get_byte(); IMPORT; inet_client_addr(); inet_server_addr(); LOAD; localtime(); lseg();
make_timestamptz(); MERGE; min_scale(); MOVE; normalize(); parse_ident(); path();
plainto_tsquery(); point(); polygon(); Query results in binary format; query_to_xml(); radius();
regr_intercept(); regr_r2(); regr_slope(); scale(); SECURITY; set_bit(); set_byte(); setweight();
sind(); sinh(); strip(); table_to_xml(); tand(); tanh(); The directory format of pg_dump;
to_ascii(); to_tsquery(); to_tsvector(); trim_scale(); unistr(); upper_inc(); xmlagg();
xmlcomment(); xpath()

psql: \\bind; \\copyright; \\crosstabview; \\dA; \\dAc; \\dAf; \\dAo; \\dAp; \\dC; \\de; \\des;
\\det; \\deu; \\dew; \\dF; \\dFd; \\dFp; \\dFt; \\dl; \\dP; \\dPi; \\dPt; \\drds; \\dRp; \\dRs;
\\dX; \\e; \\edit; \\ef; \\errverbose; \\ev; \\gdesc; \\h; \\H; \\help; \\html; \\lo_export;
\\lo_import; \\lo_list; \\lo_unlink; \\password; \\prompt; \\s; \\T; Piping query results to a
program

mysql: aes_decrypt(); aes_encrypt(); ANALYZE; asin(); atan(); atan2(); benchmark(); bin_to_uuid();
BINLOG; bit_length(); CACHE; CALL; CHANGE; charset(); CHECK; CHECKSUM; CLONE; coercibility();
collation(); compress(); convert_tz(); cos(); cot(); DEALLOCATE; degrees(); DO; EXECUTE;
export_set(); extractvalue(); from_base64(); GET; get_format(); get_lock(); HANDLER; HELP; IMPORT;
INSTALL; is_free_lock(); is_ipv4(); is_used_lock(); is_uuid(); KILL; LOAD; load_file(); log();
log10(); log2(); make_set(); makedate(); maketime(); microsecond(); OPTIMIZE; ord(); period_add();
period_diff(); PREPARE; PURGE; radians(); random_bytes(); regexp_instr(); regexp_like();
regexp_replace(); regexp_substr(); release_all_locks(); release_lock(); REPAIR; RESET; RESIGNAL;
RESTART; SHUTDOWN; SIGNAL; sin(); soundex(); STOP; subtime(); tan(); time_format(); timediff();
timestampadd(); to_base64(); to_seconds(); uncompress(); unhex(); UNINSTALL; updatexml();
uuid_short(); uuid_to_bin(); validate_password_strength(); weight_string(); XA; yearweek()

mongo: $bucketAuto; $changeStream; $collStats; $densify; $documents; $fill; $geoNear;
$graphLookup; $indexStats; $merge; $redact; $search; $setWindowFields; addShard; Array filters in
updates; bulkWrite; collStats; connectionStatus; createRole; currentOp; enableSharding; explain;
fsync; getLog; getMore; getParameter; grantRolesToUser; mapReduce; profile; replSet*;
serverStatus; setParameter; shardCollection; shutdown; Some BSON types; top; validate; Very deeply
nested documents

redis: ACL users other than default; bf.*; bitfield; bitfield_ro; cf.*; CLIENT KILL; CLIENT PAUSE;
CLIENT TRACKING; cms.*; DUMP; fcall; fcall_ro; ft.*; graph.*; json.*; Keyspace notifications; Lua
scripts that allocate more than 512 MiB; Lua strings longer than 16 million bytes; MEMORY STATS;
migrate; pfdebug; pfselftest; psync; Redis functions; Redis modules; replconf; Replication;
restore; restore-asking; ssubscribe; String values larger than 16 MB; sunsubscribe; sync; topk.*;
ts.*; Very long-running Lua scripts

rabbitmq: Plugins; The AMQP protocol

registry: garbage-collect

shell: bash --help; fc without -l

git: am; apply; archive; bisect; blame; bundle; cat-file; clean; Cloning from the internet, except
for reduced copies of the repositories that lessons use; format-patch; fsck; gc; grep; gui;
hash-object; lfs; ls-remote; ls-tree; notes; rebase; rev-list; shortlog; show-ref; submodule;
symbolic-ref; update-index; worktree; write-tree

openssl: asn1parse; ca; ciphers; cms; crl; ec; Encryption with openssl enc (Base64 encoding
works); Extensions in certificate requests; genpkey; openssl req -text; openssl req with a custom
configuration file; pkcs12; pkcs8; pkey; rsa; RSA key sizes that aren't a multiple of 1,024 bits,
or are above 8,192; s_client; s_server; Some X.509 extensions; speed

ssh: scp between two remote hosts; sshpass without a command, or without one of -p, -f and -e;
Subsystems other than sftp

tools: ab with HTTPS; apt on a node, for most packages other than Docker's; apt on a node, to
downgrade Docker Engine; brctl commands other than show (use ip link or docker network); bridge
commands other than fdb show and link show; cal -j; chronyc commands other than tracking and
makestep; chroot --userspec with names instead of numeric IDs; chrt, ionice and taskset on a
running process (-p); cowsay with animals other than the default cow; cpio -p; curl --help; dig
and host without a name to look up; dockerd --help; dpkg queries about the packages of the base
system; drill queries other than address lookups; fallocate with an offset past the end of the
file; file -i; httping with HTTPS; iptables rules in tables other than filter; journalctl -k;
journalctl with match arguments; ldd with several files, or with a file other than a compiled Go
program; linuxkit build pulling an image when the node already has a locally built image of the
same name; linuxkit build with a URL; linuxkit build with some configuration keys; linuxkit
commands other than build, and booting the result; linuxkit without a running Docker engine;
Listing units by running systemctl without a command; lsns for a single namespace; mknod for block
devices; mountpoint -x; perl script files, and one-liners that do more than substitute,
transliterate, select or print lines; sed scripts that use the e command; sl without a terminal;
sysctl -p; xz --list; zsh syntax
`;
