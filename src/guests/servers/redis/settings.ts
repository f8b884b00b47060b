/** What CONFIG knows: names, values of a new server, and what may be written there. */
import { wordTable } from '../../../lib/base/index.ts';
import { globMatches } from './glob.ts';
import { wrongNumber } from './family.ts';
import { OK, failure, unsimulated, type Reply } from './replies.ts';
import type { Table, Work, World } from './work.ts';

const NEW = `
  acl-pubsub-default resetchannels; aclfile; acllog-max-len 128; active-defrag-cycle-max 25;
  active-defrag-cycle-min 1; active-defrag-ignore-bytes 104857600;
  active-defrag-max-scan-fields 1000; active-defrag-threshold-lower 10;
  active-defrag-threshold-upper 100; active-expire-effort 1; activedefrag no;
  activerehashing yes; always-show-logo no; aof-disable-auto-gc no; aof-load-truncated yes;
  aof-rewrite-incremental-fsync yes; aof-timestamp-enabled no; aof-use-rdb-preamble yes;
  aof_rewrite_cpulist; appenddirname appendonlydir; appendfilename appendonly.aof;
  appendfsync everysec; appendonly no; auto-aof-rewrite-min-size 67108864;
  auto-aof-rewrite-percentage 100; bgsave_cpulist; bind * -::*; bind-source-addr; bio_cpulist;
  busy-reply-threshold 5000;
  client-output-buffer-limit normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60;
  client-query-buffer-limit 1073741824; cluster-allow-pubsubshard-when-down yes;
  cluster-allow-reads-when-down no; cluster-allow-replica-migration yes;
  cluster-announce-bus-port 0; cluster-announce-hostname; cluster-announce-ip;
  cluster-announce-port 0; cluster-announce-tls-port 0; cluster-config-file nodes.conf;
  cluster-enabled no; cluster-link-sendbuf-limit 0; cluster-migration-barrier 1;
  cluster-node-timeout 15000; cluster-port 0; cluster-preferred-endpoint-type ip;
  cluster-replica-no-failover no; cluster-replica-validity-factor 10;
  cluster-require-full-coverage yes; cluster-slave-no-failover no;
  cluster-slave-validity-factor 10; crash-log-enabled yes; crash-memcheck-enabled yes;
  daemonize no; databases 16; dbfilename dump.rdb; dir /data; disable-thp yes; dynamic-hz yes;
  enable-debug-command no; enable-module-command no; enable-protected-configs no;
  hash-max-listpack-entries 512; hash-max-listpack-value 64; hash-max-ziplist-entries 512;
  hash-max-ziplist-value 64; hll-sparse-max-bytes 3000; hz 10; ignore-warnings; io-threads 1;
  io-threads-do-reads no; jemalloc-bg-thread yes; latency-monitor-threshold 0;
  latency-tracking yes; latency-tracking-info-percentiles 50 99 99.9; lazyfree-lazy-eviction no;
  lazyfree-lazy-expire no; lazyfree-lazy-server-del no; lazyfree-lazy-user-del no;
  lazyfree-lazy-user-flush no; lfu-decay-time 1; lfu-log-factor 10; list-compress-depth 0;
  list-max-listpack-size -2; list-max-ziplist-size -2; logfile; loglevel notice;
  lua-time-limit 5000; masterauth; masteruser; maxclients 10000; maxmemory 0;
  maxmemory-clients 0; maxmemory-eviction-tenacity 10; maxmemory-policy noeviction;
  maxmemory-samples 5; min-replicas-max-lag 10; min-replicas-to-write 0; min-slaves-max-lag 10;
  min-slaves-to-write 0; no-appendfsync-on-rewrite no; notify-keyspace-events; oom-score-adj no;
  oom-score-adj-values 0 200 800; pidfile; port 6379;
  proc-title-template {title} {listen-addr} {server-mode}; propagation-error-behavior ignore;
  protected-mode no; proto-max-bulk-len 536870912; rdb-del-sync-files no;
  rdb-save-incremental-fsync yes; rdbchecksum yes; rdbcompression yes; repl-backlog-size 1048576;
  repl-backlog-ttl 3600; repl-disable-tcp-nodelay no; repl-diskless-load disabled;
  repl-diskless-sync yes; repl-diskless-sync-delay 5; repl-diskless-sync-max-replicas 0;
  repl-ping-replica-period 10; repl-ping-slave-period 10; repl-timeout 60; replica-announce-ip;
  replica-announce-port 0; replica-announced yes; replica-ignore-disk-write-errors no;
  replica-ignore-maxmemory yes; replica-lazy-flush no; replica-priority 100;
  replica-read-only yes; replica-serve-stale-data yes; replicaof; requirepass;
  sanitize-dump-payload no; save 3600 1 300 100 60 10000; server_cpulist;
  set-max-listpack-entries 128; set-max-listpack-value 64; locale-collate;
  set-max-intset-entries 512; set-proc-title yes; shutdown-on-sigint default;
  shutdown-on-sigterm default; shutdown-timeout 10; slave-announce-ip; slave-announce-port 0;
  slave-ignore-maxmemory yes; slave-lazy-flush no; slave-priority 100; slave-read-only yes;
  slave-serve-stale-data yes; slaveof; slowlog-log-slower-than 10000; slowlog-max-len 128;
  socket-mark-id 0; stop-writes-on-bgsave-error yes; stream-node-max-bytes 4096;
  stream-node-max-entries 100; supervised no; syslog-enabled no; syslog-facility local0;
  syslog-ident redis; tcp-backlog 511; tcp-keepalive 300; timeout 0; tls-auth-clients yes;
  tls-ca-cert-dir; tls-ca-cert-file; tls-cert-file; tls-ciphers; tls-ciphersuites;
  tls-client-cert-file; tls-client-key-file; tls-client-key-file-pass; tls-cluster no;
  tls-dh-params-file; tls-key-file; tls-key-file-pass; tls-port 0; tls-prefer-server-ciphers no;
  tls-protocols; tls-replication no; tls-session-cache-size 20480; tls-session-cache-timeout 300;
  tls-session-caching yes; tracking-table-max-keys 1000000; unixsocket; unixsocketperm 0;
  zset-max-listpack-entries 128; zset-max-listpack-value 64; zset-max-ziplist-entries 128;
  zset-max-ziplist-value 64;
`;
const DEFAULTS: ReadonlyMap<string, string> = new Map(
  NEW.trim()
    .split(/;\s*/)
    .filter(Boolean)
    .map((line) => {
      const at = `${line} `.indexOf(' ');
      return [line.slice(0, at), line.slice(at + 1)] as const;
    }),
);

const CHOICES: Readonly<Record<string, string>> = wordTable({
  'maxmemory-policy':
    'volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction',
  loglevel: 'debug, verbose, notice, warning',
  appendfsync: 'everysec, always, no',
  supervised: 'upstart, systemd, auto, no',
});
/** Only at the start. */
const FIXED =
  /^(databases|appendfilename|appenddirname|logfile|daemonize|supervised|pidfile|unixsocket(perm)?|io-threads|cluster-enabled|cluster-config-file|always-show-logo|set-proc-title|syslog-.*|tcp-backlog|aclfile|rdbchecksum|enable-.*)$/;
const SIZES =
  /^(maxmemory(-clients)?|repl-backlog-size|auto-aof-rewrite-min-size|proto-max-bulk-len|client-query-buffer-limit)$/;
const UNITS: Readonly<Record<string, number>> = wordTable({
  '': 1,
  b: 1,
  k: 1e3,
  kb: 1024,
  m: 1e6,
  mb: 1024 ** 2,
  g: 1e9,
  gb: 1024 ** 3,
});

const SIMULATED =
  /^(appendonly|bind|daemonize|dbfilename|dir|port|protected-mode|requirepass|save|stop-writes-on-bgsave-error|tcp-backlog|tcp-keepalive)$/;

/** The settings that differ from their defaults, but have no effect here. */
export const ignoredSettings = ({ settings }: World): string[] =>
  settings
    .keys()
    .filter((name) => !SIMULATED.test(name) && settings.get(name) !== DEFAULTS.get(name));

export const isSetting = (name: string): boolean => DEFAULTS.has(name);
export const settingOf = ({ settings }: World, name: string): string =>
  settings.get(name) ?? DEFAULTS.get(name) ?? '';

/** The value as it is kept, or what is wrong with it. */
export function readSetting(
  name: string,
  value: string,
): { readonly value: string } | { readonly fault: string } {
  const standard = DEFAULTS.get(name)!;
  const choices = CHOICES[name];
  if (choices !== undefined) {
    const own = value.toLowerCase();
    if (choices.split(', ').includes(own)) return { value: own };
    return { fault: `argument(s) must be one of the following: ${choices}` };
  }
  if (SIZES.test(name)) {
    const [, digits, unit = ''] = /^(\d+)([a-z]*)$/i.exec(value) ?? [];
    const factor = UNITS[unit.toLowerCase()];
    if (digits === undefined || factor === undefined)
      return { fault: 'argument must be a memory value' };
    return { value: String(Number(digits) * factor) };
  }
  if (standard === 'yes' || standard === 'no') {
    const isPlain = /^(yes|no)$/i.test(value);
    return isPlain ? { value: value.toLowerCase() } : { fault: "argument must be 'yes' or 'no'" };
  }
  if (/^\d+$/.test(standard)) {
    if (!/^-?\d+$/.test(value)) return { fault: "argument couldn't be parsed into an integer" };
    if (value.startsWith('-'))
      return { fault: 'argument must be between 0 and 2147483647 inclusive' };
  }
  return { value };
}

function set(work: Work, args: readonly string[]): Reply {
  if (args.length % 2 === 1) return wrongNumber('config|set');
  let { settings } = work.world;
  for (let i = 0; i < args.length; i += 2) {
    const name = args[i]!.toLowerCase();
    if (!isSetting(name))
      return failure(`ERR Unknown option or number of arguments for CONFIG SET - '${args[i]!}'`);
    const about = `ERR CONFIG SET failed (possibly related to argument '${args[i]!}') - `;
    if (FIXED.test(name)) return failure(`${about}can't set immutable config`);
    if (name === 'notify-keyspace-events' && args[i + 1] !== '')
      return unsimulated('ERR keyspace notifications are not simulated');
    if (/^(bind|port|dir)$/.test(name))
      return unsimulated(`ERR CONFIG SET ${name} is not simulated`);
    const read = readSetting(name, args[i + 1]!);
    if ('fault' in read) return failure(about + read.fault);
    settings = settings.with(name, read.value);
  }
  work.world = { ...work.world, settings };
  return OK;
}

function get(work: Work, patterns: readonly string[]): Reply {
  const names = [...DEFAULTS.keys()].filter((name) =>
    patterns.some((pattern) => globMatches(pattern.toLowerCase(), name)),
  );
  return names.flatMap((name) => [name, settingOf(work.world, name)]);
}

export const CONFIG: Table = [
  ['GET', -3, get],
  ['SET', -4, set],
  ['RESETSTAT', 2, () => OK],
  ['REWRITE', 2, () => failure('ERR The server is running without a config file')],
];
