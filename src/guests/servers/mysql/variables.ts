/** The variables of a MySQL server, as far as people and dumps ask for them. */
import type { SqlValue } from '../sql/statements.ts';
import type { Flavour } from './flavour.ts';

const COMMON = `
auto_increment_increment=1 auto_increment_offset=1 autocommit=1 back_log=80
character_set_client=utf8mb4 character_set_connection=utf8mb4 character_set_database=utf8mb4
character_set_filesystem=binary character_set_results=utf8mb4 character_set_server=utf8mb4
character_set_system=utf8mb3 datadir=/var/lib/mysql/ default_storage_engine=InnoDB
event_scheduler=ON foreign_key_checks=1 group_concat_max_len=1024
innodb_buffer_pool_size=134217728 innodb_lock_wait_timeout=50 interactive_timeout=28800
lc_time_names=en_US lower_case_table_names=0 max_connections=151 net_read_timeout=30
net_write_timeout=60 port=3306 protocol_version=10 read_only=0 server_id=1
sql_auto_is_null=0 sql_log_bin=1 sql_notes=1 sql_quote_show_create=1 sql_safe_updates=0
sql_select_limit=18446744073709551615 storage_engine=InnoDB system_time_zone=UTC
time_zone=SYSTEM transaction_isolation=REPEATABLE-READ tx_isolation=REPEATABLE-READ
unique_checks=1 version_compile_machine=x86_64 version_compile_os=Linux wait_timeout=28800`;

const MYSQL = `
collation_connection=utf8mb4_0900_ai_ci collation_database=utf8mb4_0900_ai_ci
collation_server=utf8mb4_0900_ai_ci gtid_purged= log_bin=1 max_allowed_packet=67108864
socket=/var/run/mysqld/mysqld.sock
sql_mode=ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,\
ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION`;

const MARIADB = `
collation_connection=utf8mb4_general_ci collation_database=utf8mb4_general_ci
collation_server=utf8mb4_general_ci log_bin=0 max_allowed_packet=16777216
socket=/run/mysqld/mysqld.sock
sql_mode=STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,\
NO_ENGINE_SUBSTITUTION`;

export function variablesOf(
  { isMaria, version }: Flavour,
  hostname: string,
): Record<string, SqlValue> {
  const listed = `${COMMON}${isMaria ? MARIADB : MYSQL}`.trim().split(/\s+/);
  const entries = listed.map((item): [string, SqlValue] => {
    const [name = '', value = ''] = item.split('=');
    return [`@@${name}`, /^\d{1,15}$/.test(value) ? Number(value) : value];
  });
  return {
    ...Object.fromEntries(entries),
    '@@hostname': hostname,
    '@@version': version,
    '@@version_comment': isMaria
      ? 'mariadb.org binary distribution'
      : 'MySQL Community Server - GPL',
  };
}

/** ON and OFF are 1 and 0. */
export function settingOf(value: SqlValue): SqlValue {
  if (typeof value === 'boolean') return Number(value);
  if (typeof value !== 'string') return value;
  const switched = { on: 1, off: 0 }[value.toLowerCase()];
  return switched ?? (/^\d{1,15}$/.test(value) ? Number(value) : value);
}
