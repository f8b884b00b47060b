/** What INFO tells, section by section. What this machine does not count is as in a quiet server. */
import { wordTable } from '../../../lib/base/index.ts';
import { STARTUP_BYTES, residentMemory, usedMemory } from './memory.ts';
import { settingOf } from './settings.ts';
import type { Work } from './work.ts';

const RUN_ID = (seed: number) =>
  Array.from({ length: 5 }, (_, i) =>
    (Math.imul(seed + i + 1, 0x9e3779b1) >>> 0).toString(16).padStart(8, '0'),
  ).join('');

/** As `944.07K`. */
export function humanSize(bytes: number): string {
  if (bytes < 1024) return `${bytes}B`;
  const power = bytes < 1024 ** 2 ? 1 : bytes < 1024 ** 3 ? 2 : 3;
  return `${(bytes / 1024 ** power).toFixed(2)}${' KMG'[power]!}`;
}

type Fields = Readonly<Record<string, string | number>>;

function server({ world, now }: Work): Fields {
  const uptime = Math.floor((now - world.begunAt) / 1000);
  return {
    redis_version: world.version,
    redis_git_sha1: '00000000',
    redis_git_dirty: 0,
    redis_build_id: 'ae4d7c971a948f0',
    redis_mode: 'standalone',
    os: 'Linux x86_64',
    arch_bits: 64,
    monotonic_clock: 'POSIX clock_gettime',
    multiplexing_api: 'epoll',
    atomicvar_api: 'c11-builtin',
    gcc_version: '12.2.0',
    process_id: 1,
    process_supervised: 'no',
    run_id: RUN_ID(world.begunAt),
    tcp_port: settingOf(world, 'port'),
    server_time_usec: now * 1000,
    uptime_in_seconds: uptime,
    uptime_in_days: Math.floor(uptime / 86_400),
    hz: 10,
    configured_hz: 10,
    lru_clock: Math.floor(now / 1000) & 0xffffff,
    executable: '/data/redis-server',
    config_file: '',
    io_threads_active: 0,
  };
}

function memory({ world }: Work): Fields {
  const used = usedMemory(world);
  const most = Number(settingOf(world, 'maxmemory'));
  const resident = residentMemory(world);
  const peak = Math.max(used, world.peakBytes ?? 0);
  const total = world.systemBytes;
  return {
    used_memory: used,
    used_memory_human: humanSize(used),
    used_memory_rss: resident,
    used_memory_rss_human: humanSize(resident),
    used_memory_peak: peak,
    used_memory_peak_human: humanSize(peak),
    used_memory_peak_perc: `${((100 * used) / peak).toFixed(2)}%`,
    used_memory_overhead: STARTUP_BYTES + 392,
    used_memory_startup: STARTUP_BYTES,
    used_memory_dataset: used - STARTUP_BYTES - 392,
    total_system_memory: total,
    total_system_memory_human: humanSize(total),
    used_memory_lua: 32_768,
    used_memory_lua_human: humanSize(32_768),
    number_of_cached_scripts: world.scripts.size,
    number_of_functions: 0,
    maxmemory: most,
    maxmemory_human: humanSize(most),
    maxmemory_policy: settingOf(world, 'maxmemory-policy'),
    mem_fragmentation_ratio: (resident / used).toFixed(2),
    mem_allocator: 'jemalloc-5.3.0',
    active_defrag_running: 0,
    lazyfree_pending_objects: 0,
  };
}

const persistence = ({ world }: Work): Fields => ({
  loading: 0,
  async_loading: 0,
  rdb_changes_since_last_save: world.changes,
  rdb_bgsave_in_progress: 0,
  rdb_last_save_time: Math.floor(world.savedAt / 1000),
  rdb_last_bgsave_status: world.saveFailed ? 'err' : 'ok',
  rdb_last_bgsave_time_sec: -1,
  aof_enabled: Number(settingOf(world, 'appendonly') === 'yes'),
  aof_rewrite_in_progress: 0,
  aof_last_bgrewrite_status: 'ok',
  aof_last_write_status: 'ok',
});

const SECTIONS: Readonly<Record<string, (work: Work) => Fields>> = wordTable({
  Server: server,
  Clients: ({ world }) => ({
    connected_clients: world.visitors.length,
    cluster_connections: 0,
    maxclients: settingOf(world, 'maxclients'),
    blocked_clients: 0,
    tracking_clients: 0,
    clients_in_timeout_table: 0,
  }),
  Memory: memory,
  Persistence: persistence,
  Stats: ({ world }) => ({
    total_connections_received: world.visits,
    total_commands_processed: world.commands,
    instantaneous_ops_per_sec: 0,
    rejected_connections: 0,
    expired_keys: 0,
    evicted_keys: 0,
    pubsub_channels: new Set(world.visitors.flatMap(({ channels }) => channels)).size,
    pubsub_patterns: new Set(world.visitors.flatMap(({ patterns }) => patterns)).size,
  }),
  Replication: ({ world }) => ({
    role: 'master',
    connected_slaves: 0,
    master_failover_state: 'no-failover',
    master_replid: RUN_ID(world.begunAt + 7),
    master_replid2: '0'.repeat(40),
    master_repl_offset: 0,
    second_repl_offset: -1,
    repl_backlog_active: 0,
    repl_backlog_size: settingOf(world, 'repl-backlog-size'),
    repl_backlog_first_byte_offset: 0,
    repl_backlog_histlen: 0,
  }),
  CPU: () => ({
    used_cpu_sys: '0.467071',
    used_cpu_user: '0.692122',
    used_cpu_sys_children: '0.000000',
    used_cpu_user_children: '0.000000',
  }),
  Modules: () => ({}),
  Errorstats: () => ({}),
  Cluster: () => ({ cluster_enabled: 0 }),
  Keyspace: keyspace,
});

function keyspace({ world, now }: Work): Fields {
  const lines = world.databases.flatMap((keys, i) => {
    const times = keys.values().map(({ until }) => until);
    const live = times.filter((until) => until === undefined || until > now);
    if (live.length === 0) return [];
    const left = live.filter((until) => until !== undefined).map((until) => until - now);
    const mean = left.length === 0 ? 0 : left.reduce((a, b) => a + b, 0) / left.length;
    return [[`db${i}`, `keys=${live.length},expires=${left.length},avg_ttl=${Math.floor(mean)}`]];
  });
  return Object.fromEntries(lines) as Fields;
}

export function info(work: Work, wanted: readonly string[]): string {
  const names = wanted.map((name) => name.toLowerCase());
  const isAll = names.length === 0 || names.some((name) => /^(all|default|everything)$/.test(name));
  work.world = work.after();
  return Object.entries(SECTIONS)
    .filter(([name]) => isAll || names.includes(name.toLowerCase()))
    .map(([name, fields]) => {
      const lines = Object.entries(fields(work)).map(([field, value]) => `${field}:${value}\r\n`);
      return `# ${name}\r\n${lines.join('')}`;
    })
    .join('\r\n');
}
