/**
 * Words that SQL keeps for itself, and what the real servers know and the simulated ones do not: such a
 * word is never called a mistake.
 */
import type { Dialect } from './lexeme.ts';

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** No table, column or alias has such a name without quotes. */
export const RESERVED: Readonly<Record<Dialect, ReadonlySet<string>>> = {
  postgres: words(`
    all analyse analyze and any array as asc asymmetric both case cast check collate column
    constraint create current_catalog current_date current_role current_time
    current_timestamp current_user default deferrable desc distinct do else end except false
    fetch for foreign from grant group having in initially intersect into lateral leading
    limit localtime localtimestamp not null offset on only or order placing primary
    references returning select session_user some symmetric table then to trailing true
    union unique user using variadic when where window with authorization binary collation
    concurrently cross current_schema freeze full ilike inner is isnull join left like
    natural notnull outer overlaps right similar tablesample verbose`),
  mysql: words(`
    accessible add all alter analyze and as asc asensitive before between bigint binary blob
    both by call cascade case change char character check collate column condition
    constraint continue convert create cross current_date current_time current_timestamp
    current_user cursor database databases dec decimal declare default delayed delete desc
    describe deterministic distinct distinctrow div double drop dual each else elseif
    enclosed escaped except exists exit explain false fetch float for force foreign from
    fulltext grant group having high_priority if ignore in index infile inner inout
    insensitive insert int integer intersect interval into is iterate join key keys kill
    leading leave left like limit linear lines load localtime localtimestamp lock long
    longblob longtext loop low_priority match maxvalue mediumblob mediumint mediumtext mod
    modifies natural not null numeric on optimize option optionally or order out outer
    outfile over partition precision primary procedure purge range read reads real recursive
    references regexp release rename repeat replace require resignal restrict return revoke
    right rlike rows schema schemas select sensitive separator set show signal smallint
    spatial specific sql sqlexception sqlstate sqlwarning starting straight_join table
    terminated then tinyblob tinyint tinytext to trailing trigger true undo union unique
    unlock unsigned update usage use using utc_date utc_time utc_timestamp values varbinary
    varchar varying when where while window with write xor zerofill`),
  sqlite: words(`
    add all alter and as autoincrement between case check collate commit constraint create
    default deferrable delete distinct drop else escape except exists foreign from group
    having in index insert intersect into is isnull join limit not notnull null on or order
    primary references returning select set table then to transaction union unique update
    using values when where left right full inner cross natural outer`),
};

/** Words that the real servers take at places where these ones do not. */
export const UNREAD: Readonly<Record<Dialect, ReadonlySet<string>>> = {
  postgres: words(`
    authorization collate collation cube current deferrable document exclude fetch following
    for generated grouping grouping_sets inherits initially into lateral like materialized
    normalize of overlaps overlay partition period placing preceding range recursive rollup
    rows similar some symmetric tablesample tablespace ties uescape unbounded unlogged
    variadic window with within without xmlparse zone xmlelement xmlforest xmlagg only`),
  mysql: words(`
    against always binary collate columns convert cube current dumpfile escaped fields force
    for fulltext generated ignore infile into lateral lines lock match outfile over
    partition procedure range recursive rollup rows separator sounds spatial straight_join
    subpartition system_time temporary use virtual window with after algorithm day_hour
    day_minute day_second distinctrow first group_replication hour_minute hour_second
    minute_second replica slave year_month`),
  sqlite: words(`
    collate current exclude filter following generated groups indexed materialized over
    partition preceding range recursive regexp match rows unbounded virtual window with without`),
};

/** The same for two words beside each other, of which one alone may well be a mistake. */
export const UNREAD_PAIRS: Readonly<Record<Dialect, RegExp>> = {
  postgres: /^((year|day|hour|minute) to|placing .*|\) \.|nulls not|not valid)$/,
  mysql:
    /^(sounds like|member of|persist(_only)? .*|default role|rename user|and (chain|no)|add \(|\) as|.* using)$/,
  sqlite: /^indexed by$/,
};

/** First words of statements: those that nobody reads are not simulated, and no mistakes. */
export const STATEMENTS: Readonly<Record<Dialect, ReadonlySet<string>>> = {
  postgres: words(`
    alter call checkpoint close cluster comment copy create deallocate declare discard do
    drop execute explain fetch import listen load lock merge move notify prepare reassign
    refresh reindex reset security table unlisten vacuum analyze analyse`),
  mysql: words(`
    alter analyze binlog cache call change check checksum clone create deallocate do drop
    execute explain get handler help import install kill load lock optimize prepare purge
    rename repair reset resignal restart shutdown signal stop table uninstall unlock with xa`),
  sqlite: words('alter analyze attach create detach drop explain pragma reindex vacuum with'),
};

/** Functions that the real ones have, beside those that are here. */
export const FUNCTIONS: Readonly<Record<Dialect, ReadonlySet<string>>> = {
  // PostgreSQL has a generated list, which its server consults.
  postgres: new Set(),
  mysql: words(`
    aes_decrypt aes_encrypt any_value asin atan atan2 benchmark bin bin_to_uuid bit_and
    bit_count bit_length bit_or bit_xor charset coercibility collation compress
    connection_id conv convert_tz cos cot crc32 cume_dist date_add date_format dayname
    dayofmonth dayofweek dayofyear degrees dense_rank elt exp export_set extractvalue field
    find_in_set first_value format found_rows from_base64 from_days from_unixtime get_format
    get_lock greatest grouping hex inet_aton inet_ntoa insert instr is_free_lock is_ipv4
    is_uuid is_used_lock lag last_day last_value lead least ln load_file localtime
    localtimestamp locate log log10 log2 lpad make_set makedate maketime md5 microsecond
    monthname nth_value ntile oct octet_length ord percent_rank period_add period_diff pi
    position pow power quarter quote radians rand random_bytes rank regexp_instr regexp_like
    regexp_replace regexp_substr release_all_locks release_lock row_count sec_to_time sha
    sha1 sha2 sign sin sleep soundex space sqrt std stddev stddev_pop stddev_samp
    str_to_date strcmp subtime sysdate tan time time_format time_to_sec timediff
    timestampadd timestampdiff to_base64 to_days to_seconds uncompress unhex unix_timestamp
    updatexml uuid uuid_short uuid_to_bin validate_password_strength var_pop var_samp
    variance week weekday weekofyear weight_string yearweek`),
  sqlite: words(`
    acos acosh asin asinh atan atan2 atanh changes cos cosh degrees format glob
    last_insert_rowid like likelihood likely load_extension log log10 log2 mod printf radians
    randomblob sign sin sinh soundex tan tanh total_changes trunc unlikely zeroblob
    row_number rank dense_rank percent_rank cume_dist ntile lag lead first_value last_value
    nth_value`),
};
const FAMILIES: Readonly<Partial<Record<Dialect, RegExp>>> = {
  mysql: /^(json|st|mbr|gtid|ps|performance_schema)_/,
  sqlite: /^(json|sqlite)_/,
};

/** Functions that the real server has. */
export const isRealFunction = (name: string, dialect: Dialect) =>
  FUNCTIONS[dialect].has(name) || FAMILIES[dialect]?.test(name) === true;
