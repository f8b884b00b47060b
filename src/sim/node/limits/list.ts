/** What is not simulated. Made of the code: `npx vitest run scripts/limits -u`. */
export const LIMITS = `
images that start nothing real: adminer; ajeetraina/... (5); alexellis2/href-counter;
amazon/aws-cli; amazon/dynamodb-local; amazoncorretto; amouat/dnmonster; anchore/anchore-engine;
apache/airflow; apache/kafka; aquasec/trivy; axllent/mailpit; basi/... (5); bitnami/... (14);
bretfisher/jekyll-serve; browserless/chrome; caddy; cassandra; certbot/certbot;
cloudflare/cloudflared; cloudflare/unsee; codercom/code-server; confluentinc/cp-kafka;
confluentinc/cp-schema-registry; confluentinc/cp-zookeeper; consul; containrrr/watchtower;
couchdb; cypress/included; devopsdockeruh/... (5); diamol/... (38);
docker.elastic.co/apm/apm-server; docker.elastic.co/beats/filebeat;
docker.elastic.co/beats/metricbeat; docker.redpanda.com/redpandadata/redpanda;
docker.redpanda.com/vectorized/redpanda; docker/dockerfile; dockerdemos/lab-db;
dockerdemos/lab-web; dockerdemos/lab-words; dockersamples/... (10); dpage/pgadmin4; drupal;
ealen/echo-server; eclipse-mosquitto; eclipse-temurin; elixir; fluentd; frrouting/frr;
fundamentalsofdocker/ch11-db; fundamentalsofdocker/ch11-web; gcr.io/google-samples/gb-frontend;
gcr.io/google-samples/hello-app; gcr.io/google-samples/node-hello; gcr.io/kaniko-project/executor;
ghcr.io/home-assistant/home-assistant; ghcr.io/open-webui/open-webui; ghcr.io/puppeteer/puppeteer;
ghost; giantswarm/helloworld; gitea/gitea; gitlab/gitlab-ce; gogs/gogs; gogs/gogs-rpi;
google/cadvisor; grafana/grafana; grafana/loki; grafana/promtail; hadolint/hadolint; haproxy;
hashicorp/consul; hashicorp/packer; hashicorp/terraform; hashicorp/vault; in28min/... (9);
influxdb; itzg/minecraft-server; jaegertracing/all-in-one; java; jboss/keycloak; jboss/wildfly;
jc21/nginx-proxy-manager; jekyll/jekyll; jenkins; jenkins/jenkins; jetty; joomla;
jrcs/letsencrypt-nginx-proxy-companion; jupyter/base-notebook; jupyter/datascience-notebook;
jupyter/minimal-notebook; jupyter/scipy-notebook; jwilder/nginx-proxy; keycloak/keycloak; kibana;
kodekloud/simple-webapp; kodekloud/webapp-color; linuxserver/... (5); localstack/localstack;
logstash; maildev/maildev; mailhog/mailhog; mcano/compose-to-swarm;
mcr.microsoft.com/azure-sql-edge; mcr.microsoft.com/mssql/server; mcr.microsoft.com/powershell;
mendhak/http-https-echo; minio/minio; mmumshad/simple-webapp-color; mongo-express; nats; neo4j;
netdata/netdata; nextcloud; nginxproxy/acme-companion; nginxproxy/nginx-proxy; ngrok/ngrok;
nigelpoulton/ddd-book; nigelpoulton/gsd; odoo; ollama/ollama; openjdk; openzipkin/zipkin;
packtworkshops/the-docker-workshop; pammacdotnet/g4lpwd; percona/percona-xtradb-cluster;
phpdockerio/php74-fpm; phpmyadmin; phpmyadmin/phpmyadmin; phusion/baseimage; pihole/pihole;
portainer/agent; portainer/portainer; portainer/portainer-ce; prom/... (6);
provectuslabs/kafka-ui; public.ecr.aws/lambda/provided; pypiserver/pypiserver;
quay.io/argoproj/argocd; quay.io/coreos/etcd; quay.io/keycloak/keycloak; r-base;
redis/redis-stack; redis/redis-stack-server; rediscommander/redis-commander; redmine;
registry.k8s.io/e2e-test-images/agnhost; registry.k8s.io/echoserver; registry.k8s.io/etcd;
registry.k8s.io/pause; sebmoule/vote_result; sebmoule/vote_vote; sebmoule/vote_worker;
selaworkshops/python-app; selenium/hub; selenium/standalone-chrome; sheepkiller/kafka-manager;
sidpalas/devops-directive-docker-course-api-golang;
sidpalas/devops-directive-docker-course-api-node;
sidpalas/devops-directive-docker-course-client-react-nginx; solr; sonarqube; splunk/splunk;
stefanprodan/... (5); stephengrider/multi-client; stephengrider/multi-server;
stephengrider/multi-worker; swarm; swarmpit/swarmpit; swift; teamcloudyuga/rsvpapp; telegraf;
tiangolo/... (5); tomcat; tomee; training/whoami; tutum/nginx; vault; visibilityspots/cloudflared;
wagoodman/dive; weaveworksdemos/... (12); webdevops/php-nginx; wurstmeister/kafka;
wurstmeister/zookeeper; xcellenthub/identicon; xcellenthub/jenkins; xcellenthub/reverse-proxy;
zabbix/zabbix-agent2; zabbix/zabbix-server-mysql; zabbix/zabbix-web-apache-mysql; zookeeper

programs: 7z; ansible; apt-config; aria2c; at; autoconf; automake; aws; az; bats; chage; chromium;
chsh; clusterdb; cmatrix; conntrack; consul; containerd; convert; csplit; ctop; ctr; dialog;
diff3; dircolors; dockerfile-frontend; dpkg-divert; dpkg-query; ebtables; ed; emacs; entr; erl;
etcd; ethtool; expect; fakeroot; fc-list; ffmpeg; ffprobe; findmnt; fio; fish; fping; gdb; getcap;
getfacl; gfortran; git-lfs; gm; gpasswd; gpg; gpg-agent; groff; gs; gzexe; haproxy; hg; hping3;
htop; http; hugo; iconv; identify; idle; iftop; initdb; inotifywait; iotop; iperf; iperf3; ipset;
jlink; jo; jshell; keepalived; keytool; kmod; ld; ldd; locate; login; ltrace; lynx; mc; mongodump;
mongoexport; mongorestore; mongos; mongostat; mtr; mtr-tiny; mysqlsh; ncdu; neofetch; nft; ngrep;
nmap; ntp; ntpdate; numactl; objdump; openresty; openvpn; pandoc; parallel; parted; patchelf;
pg_basebackup; pg_ctl; picocom; pigz; pinky; pkg-config; postfix; privoxy; proftpd; ptx; pv;
pwgen; pydoc; python-config; qemu-img; qemu-system-x86_64; rake; rclone; redis-benchmark;
reindexdb; rename; rethinkdb; rpm; rsync; rsyslog; runcon; runit; runuser; rustc; s3cmd; s6;
screen; script; sdiff; setfacl; setpriv; slabtop; smartctl; sq; sqlite3; squid; ssh-keyscan;
sshfs; start-stop-daemon; stow; stress-ng; strip; supervisorctl; svn; swig; tabs; tcpdump;
terraform; tmux; tor; tshark; ufw; unrar; upnpc; vacuumdb; valgrind; varnishd; vault; vsftpd; w3m;
watchman; whois; wkhtmltopdf; xauth; xmlstarlet; xsltproc; yamllint; zstd

swarm: a swarm with more than 10000 tasks; services that run plugins

docker buildx: .... of an image in a registry; annotations of an image index; annotations of
images; answers of several targets as JSON; bake files of other machines; bake files that reckon
for so long; bcrypt; builds by the driver ...; byteslen; bytesslice; caches of the type ...; can;
chunklist; cidrhost; cidrnetmask; cidrsubnet; cidrsubnets; coalescelist; contexts that are other
targets; convert; csvdecode; devices of builds; directives in templates of HCL; expressions that
are more than 300 deep; formatdate; formatlist; forwarding SSH agents and keys; grouping by for in
HCL; groups or targets that build on more than 100 others; HCL that is nested more than 100 deep;
indent; index; lists that become arguments in HCL; log; parseint; regex; regex_replace; regexall;
rsadecrypt; sethaselement; setintersection; setproduct; setsubtract; setsymmetricdifference;
setunion; signum; splat expressions of HCL; starting a builder of its own; texts of more than ...
letters in bake files; the descriptor in ...; the filter ... of past builds; the format ... of a
past build; the function ... of bake files; timeadd; try; uuidv4; uuidv5

docker: certificate authorities outside the swarm; completion scripts of other shells; contexts in
zip files; dial-stdio to another machine; engine plugins of your own; Kubernetes endpoints of
contexts; more than 512 MiB in a build context or an archive (... MiB); other releases of plugins;
pushing plugins; volumes of a cluster

docker compose: --... of docker compose build; Compose files from elsewhere: ...; docker compose
bridge; publishing Compose applications

the engine: a log of any length; a registry that asks for ...; a sparse file of ... bytes; an
archive of more than 512 MiB; archives compressed with zstd; archives of images without a
manifest.json; BuildKit sessions; copying from and to a volume of a plugin; GET
/debug/pprof/{name:.*}; IPv6 subnets of overlay networks; kernel settings of one interface;
networks without IPv4; other verbs of apt-mark; POST /plugins/create; POST
/plugins/{name:.*}/upgrade; pushing plugins; settings given to start

builds: additional build context ...; solving a definition of the client; words nested more than
500 deep

memory: ... on more than 32 MiB of data; a buffer larger than 512 MiB; a collection of more than
4,194,304 keys or objects; a string longer than 256 MiB; an array of more than 33,554,432 items

npm and pip: logging in to a registry

node: --inspect: no debugger can attach; --watch; array methods on others; cluster; dgram; domain;
http2; inspector; its help; punycode; repl; sqlite; tls; trace_events; type checking; v8; wasi;
writing declaration files

npm: ... init, but for yarn init -y; access; adduser; bugs; deprecate; diff; dist-tag; docs;
doctor; edit; explain; explore; find-dupes; get; help; hook; installed by name only; link; login;
logout; org; outdated; owner; pack; ping; pkg; publish; query; repo; search; shrinkwrap; star;
stars; team; the nearest version is installed; the questions of npm init; the script ... was not
run; token; unpublish; unstar; up; update; upgrade; version; view; whoami

php: the interactive shell (-r runs a line)

python: .../__init__.py; a __hash__ or __eq__ of a key that waits or takes long; a method of a key
before the program runs; a product so large; a range so large; aifc; antigravity; asynchat;
asynchronous generators; asyncore; audioop; binhex; building ...: no module lies in it; cgi;
cgitb; chunk; codeop; companion.py; compileall; cProfile; crypt; ctypes; curses; dis; distutils;
encodings; ensurepip; fcntl; ftplib; genericpath; idlelib; imaplib; imghdr; imp; its help;
lib2to3; mailbox; mailcap; mmap; modulefinder; msilib; msvcrt; native code: ... has ...; netrc;
nis; nntplib; nt; ntpath; nturl2path; opcode; os.fork() within a call from built-in code;
ossaudiodev; pickletools; pipes; plistlib; poplib; profile; pstats; pty; py_compile; pyclbr;
pydoc; pydoc_data; pyexpat; quopri; rlcompleter; smtpd; sndhdr; spwd; sre_compile; sre_constants;
sre_parse; stringprep; sunau; symtable; syslog; tabnanny; telnetlib; this; tkinter; token; trace;
tracemalloc; turtledemo; UDP in Python; uu; venv; wave; webbrowser; winreg; winsound; xdrlib;
xmlrpc; zipapp

pip: an index that is not an HTTP URL: ...; checking the hashes of ...; installed by name only;
the question of pip uninstall

apache: htpasswd: that kind of hash; httpd: CustomLog expr=; httpd: logs through a program; httpd:
ProxyPass to ...; httpd: RewriteCond expr; httpd: sections in so many sections; httpd: the
directive "..."; httpd: the flag ... of RewriteRule; httpd: the handler "..."

flow: ... of Docker Flow Proxy

redis: bf....; bitfield; bitfield_ro; cf....; CLIENT KILL; CLIENT PAUSE; CLIENT TRACKING; cms....;
DUMP; fcall; fcall_ro; ft....; functions; graph....; json....; MEMORY STATS; migrate; modules;
notifications of the key space; pfdebug; pfselftest; psync; replconf; replication; restore;
restore-asking; scripts that allocate more than 512 MiB; scripts that run for so long; ssubscribe;
strings of more than 16 MB; strings of more than 16 million bytes; sunsubscribe; sync; topk....;
ts....; users beside the default one

mongo: $bucketAuto; $changeStream; $collStats; $densify; $documents; $fill; $geoNear;
$graphLookup; $indexStats; $merge; $redact; $search; $setWindowFields; addShard; array filters of
updates; BSON values of the type ...; bulkWrite; collStats; connectionStatus; createRole;
currentOp; documents that are so deep; enableSharding; explain; fsync; getLog; getMore;
getParameter; grantRolesToUser; mapReduce; profile; replSet...; serverStatus; setParameter;
shardCollection; shutdown; top; validate

nginx: ... to a socket file; absolute_redirect; add_after_body; add_before_body;
add_header_inherit; add_trailer; add_trailer_inherit; addition_types; ancient_browser;
ancient_browser_value; auth_request; auth_request_set; autoindex_format; blocks in so many blocks;
charset_map; client_body_early_read; create_full_put_path; dav_access; dav_methods;
debug_connection; debug_points; directio_alignment; disable_symlinks; early_hints; empty_gif;
expires at a time of day; fastcgi_bind; fastcgi_cache_lock_age; fastcgi_cache_lock_timeout;
fastcgi_cache_max_range_offset; fastcgi_cache_methods; fastcgi_cache_min_uses;
fastcgi_cache_revalidate; fastcgi_catch_stderr; fastcgi_force_ranges; fastcgi_limit_rate;
fastcgi_next_upstream_timeout; fastcgi_next_upstream_tries; fastcgi_pass_header;
fastcgi_pass_request_body; fastcgi_pass_request_headers; fastcgi_send_lowat;
fastcgi_socket_keepalive; fastcgi_socket_rcvbuf; fastcgi_socket_sndbuf; fastcgi_store;
fastcgi_store_access; flv; grpc_...; gunzip_buffers; gzip_hash; gzip_no_buffer; gzip_window; hash;
http2_body_preread_size; http2_chunk_size; http2_idle_timeout; http2_max_concurrent_pushes;
http2_max_field_size; http2_max_header_size; http2_max_requests; http2_pool_size; http2_push;
http2_recv_buffer_size; http2_recv_timeout; http2_streams_index_size; http3;
http3_max_concurrent_streams; http3_stream_buffer_size; if_modified_since; keepalive_min_timeout;
least_time; limit_conn_dry_run; limit_except; limit_req_dry_run; load_module; mail; max_headers;
max_ranges; memcached_...; min_delete_depth; mirror; mirror_request_body; modern_browser;
modern_browser_value; mp4; mp4_...; msie_padding; msie_refresh; nginx: the directive "...";
open_file_cache_events; post_action; postpone_gzipping; proxy_bind; proxy_cache_convert_head;
proxy_cache_max_range_offset; proxy_cookie_domain; proxy_cookie_flags; proxy_cookie_path;
proxy_force_ranges; proxy_limit_rate; proxy_method; proxy_pass_header; proxy_pass_request_body;
proxy_pass_request_headers; proxy_pass_trailers; proxy_redirect with a pattern; proxy_send_lowat;
proxy_set_body; proxy_socket_rcvbuf; proxy_socket_sndbuf; proxy_ssl_certificate;
proxy_ssl_certificate_cache; proxy_ssl_certificate_key; proxy_ssl_conf_command; proxy_ssl_crl;
proxy_ssl_password_file; proxy_store; proxy_store_access; quic_...; random_index; real_ip_header;
real_ip_recursive; recursive_error_pages; referer_hash_bucket_size; referer_hash_max_size;
scgi_...; scripts that set variables (...); secure_...; send_lowat; set_real_ip_from; slice;
split_clients; ssi; ssi_...; ssl_certificate_cache; ssl_certificate_compression;
ssl_client_certificate; ssl_conf_command; ssl_crl; ssl_ech_file; ssl_engine;
ssl_object_cache_inheritable; ssl_ocsp; ssl_ocsp_cache; ssl_ocsp_responder; ssl_password_file;
ssl_reject_handshake; ssl_session_ticket_key; ssl_stapling_file; ssl_stapling_responder;
ssl_verify_client; ssl_verify_depth; sticky; stream; sub_...; subrequest_output_buffer_size;
thread_pool; tunnel_...; userid; userid_...; uwsgi_bind; uwsgi_cache_lock_age;
uwsgi_cache_lock_timeout; uwsgi_cache_max_range_offset; uwsgi_cache_methods; uwsgi_cache_min_uses;
uwsgi_cache_revalidate; uwsgi_force_ranges; uwsgi_limit_rate; uwsgi_modifier1; uwsgi_modifier2;
uwsgi_next_upstream_timeout; uwsgi_next_upstream_tries; uwsgi_pass_header;
uwsgi_pass_request_body; uwsgi_pass_request_headers; uwsgi_socket_keepalive; uwsgi_socket_rcvbuf;
uwsgi_socket_sndbuf; uwsgi_ssl_certificate; uwsgi_ssl_certificate_cache;
uwsgi_ssl_certificate_key; uwsgi_ssl_ciphers; uwsgi_ssl_conf_command; uwsgi_ssl_crl;
uwsgi_ssl_name; uwsgi_ssl_password_file; uwsgi_ssl_protocols; uwsgi_ssl_server_name;
uwsgi_ssl_session_reuse; uwsgi_ssl_trusted_certificate; uwsgi_ssl_verify; uwsgi_ssl_verify_depth;
uwsgi_store; uwsgi_store_access; uwsgi_string; valid_referers; worker_rlimit_core

package: servers of databases as packages; versions of packages

postgres: acosd(); acosh(); ALTER DATABASE ... SET SCHEMA; any_value(); asinh(); atanh();
bit_count(); box(); center(); circle(); CLOSE; convert(); convert_from(); convert_to(); cosh();
cot(); covar_pop(); covar_samp(); crc32(); current_query(); DECLARE; FETCH; gen_random_bytes();
get_bit(); get_byte(); IMPORT; inet_client_addr(); inet_server_addr(); LOAD; localtime(); lseg();
make_timestamptz(); MERGE; min_scale(); MOVE; normalize(); parse_ident(); path(); pg_dump into a
folder; plainto_tsquery(); point(); polygon(); query_to_xml(); radius(); regr_intercept();
regr_r2(); regr_slope(); results in binary form; scale(); SECURITY; set_bit(); set_byte();
setweight(); sind(); sinh(); strip(); table_to_xml(); tand(); tanh(); to_ascii(); to_tsquery();
to_tsvector(); trim_scale(); unistr(); upper_inc(); xmlagg(); xmlcomment(); xpath()

psql: bind; copyright; crosstabview; dA; dAc; dAf; dAo; dAp; dC; de; des; det; deu; dew; dF; dFd;
dFp; dFt; dl; dP; dPi; dPt; drds; dRp; dRs; dX; e; edit; ef; errverbose; ev; gdesc; h; H; help;
html; lo_export; lo_import; lo_list; lo_unlink; password; prompt; psql with results for another
program; s; T

rabbitmq: AMQP; plugins of RabbitMQ

registry: garbage-collect

postgres and mysql: %TYPE of a variable; ... behind CREATE ROLE; ... in a format; ... when a date
is read; ALIAS FOR; array_fill of arrays in arrays; arrays of arrays; BEGIN ATOMIC; BINARY; bits
that are not written as 0 and 1; changes of such a table; COLLATE of a column; constraints that
are checked later; COPY of a program; CREATE CONSTRAINT TRIGGER; CUBE of more than 12 columns;
cursors in functions; defaults of domains; DELETE from several tables; EXCLUDE; EXCLUDE in a
window; EXPLAIN in the format ...; functions in the language ...; functions written in C;
generated columns; indexes of expressions; INTERVAL before a date; IS JSON; JSON paths; more than
4096 grouping sets; numbers of so many digits; ON COMMIT of temporary tables; ON CONFLICT of a
constraint; PARTITION BY; pg_sleep of less than nothing; privileges on columns; REFERENCING of a
trigger; rowid of a table without INTEGER PRIMARY KEY; rules for SELECT; SET CONSTRAINTS; SET
PASSWORD; sha2 of ... bits; slices of slices; substring with SQL's own patterns; TABLESAMPLE;
texts of more than 16 million letters; the catalogue's ...; to rename columns of tables with
checks; to_char of what is no number; triggers of views; triggers that fire later; types made by
...; WITHOUT ROWID

traefik: The dashboard

the shell: bash --help; fc without -l

tools: ab: https; apt: for ...: of the machine's packages only ...; apt: for an engine that goes
back to an older version; brctl: use 'ip link' or 'docker network'; cal: -j; chroot: --userspec
with names; chroot: of a process that runs; cowsay: other animals; cowsay: without a terminal;
cpio: -p; curl: --help; dpkg: the packages of the base; httping: https; iptables: rules of one's
own: ...; linuxkit: build of a file at a URL; linuxkit: build with the key ...; linuxkit: linuxkit
pulling ... while Docker has another image of that name; linuxkit: linuxkit without a running
Docker engine; linuxkit: only "linuxkit build" is, and nothing boots what it makes; lsns: of one
namespace; machine-tools: -i; netcat: -u; nslookup: other questions than that for the addresses of
a name; nslookup: without a name; packers: --list; perl: whole programs of Perl; programs: the
syntax of zsh; readlink: -x; readlink: b: block devices; sed: e; sysctl: -p; systemctl: --help;
systemctl: -f; systemctl: lists of units; systemctl: matches

git: am; apply; archive; bisect; blame; bundle; cat-file; clean; format-patch; fsck; gc; grep;
gui; hash-object; lfs; ls-remote; ls-tree; notes; of the Internet's repositories there are only
small copies of ...; rebase; rev-list; shortlog; show-ref; submodule; symbolic-ref; update-index;
worktree; write-tree

openssl: asn1parse; ca; ciphers; cms; crl; ec; enc: ciphers; extensions in requests; genpkey;
openssl: the extension ...; pkcs12; pkcs8; pkey; req -text; req with a configuration of your own;
rsa; RSA keys of ... bits; s_client; s_server; speed

ssh: anything but -p, -f or -e, and a command; from one other machine to another; other subsystems
than sftp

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
`;
