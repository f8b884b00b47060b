/** Whether directives stand where they may, with as many arguments as they take (`ngx_conf_handler`). */
import { wordTable } from '../../../lib/base/index.ts';
import { KNOWN_DIRECTIVES } from './known-directives.ts';
import { faultAt, type Directive } from './syntax.ts';

const words = (text: string) => new Set(text.trim().split(/\s+/));

/** What is done here, or changes nothing that shows. */
export const SIMULATED = words(`
  user worker_processes pid worker_rlimit_nofile daemon master_process worker_shutdown_timeout
  pcre_jit worker_priority worker_cpu_affinity timer_resolution lock_file working_directory env
  events worker_connections use multi_accept accept_mutex accept_mutex_delay
  http server location upstream types least_conn ip_hash keepalive keepalive_requests keepalive_time
  random zone listen server_name root alias try_files index default_type expires internal
  set if rewrite break return rewrite_log uninitialized_variable_warn map geo
  map_hash_max_size map_hash_bucket_size resolver resolver_timeout
  allow deny satisfy auth_basic auth_basic_user_file auth_delay
  limit_req limit_req_zone limit_req_status limit_req_log_level
  limit_conn limit_conn_zone limit_conn_status limit_conn_log_level limit_rate limit_rate_after
  charset charset_types override_charset source_charset
  autoindex autoindex_exact_size autoindex_localtime stub_status
  sendfile sendfile_max_chunk tcp_nopush tcp_nodelay aio aio_write directio output_buffers
  postpone_output read_ahead
  keepalive_timeout server_tokens client_max_body_size etag send_timeout reset_timedout_connection
  client_body_buffer_size client_header_buffer_size large_client_header_buffers
  client_header_timeout client_body_timeout client_body_temp_path client_body_in_file_only
  client_body_in_single_buffer types_hash_max_size types_hash_bucket_size
  server_names_hash_bucket_size server_names_hash_max_size variables_hash_max_size
  variables_hash_bucket_size server_name_in_redirect port_in_redirect log_not_found log_subrequest
  ignore_invalid_headers underscores_in_headers merge_slashes lingering_close lingering_time
  lingering_timeout request_pool_size connection_pool_size keepalive_disable
  open_file_cache open_file_cache_valid open_file_cache_min_uses open_file_cache_errors
  open_log_file_cache chunked_transfer_encoding
  gzip gzip_vary gzip_comp_level gzip_min_length gzip_proxied gzip_types gzip_disable gzip_buffers
  gzip_http_version gzip_static gunzip
  access_log error_log log_format error_page add_header
  http2 http2_max_concurrent_streams http2_push_preload
  ssl ssl_certificate ssl_certificate_key ssl_protocols ssl_ciphers ssl_prefer_server_ciphers
  ssl_session_cache ssl_session_timeout ssl_session_tickets ssl_dhparam ssl_ecdh_curve
  ssl_buffer_size ssl_stapling ssl_stapling_verify ssl_trusted_certificate ssl_early_data
  proxy_pass proxy_set_header proxy_connect_timeout proxy_read_timeout proxy_send_timeout
  proxy_http_version proxy_buffering proxy_request_buffering proxy_redirect proxy_buffer_size
  proxy_buffers proxy_busy_buffers_size proxy_next_upstream proxy_next_upstream_tries
  proxy_next_upstream_timeout proxy_max_temp_file_size proxy_temp_path proxy_temp_file_write_size
  proxy_hide_header proxy_intercept_errors proxy_socket_keepalive proxy_ignore_client_abort
  proxy_headers_hash_max_size proxy_headers_hash_bucket_size proxy_ignore_headers
  proxy_cache proxy_cache_path proxy_cache_valid proxy_cache_key proxy_cache_bypass proxy_no_cache
  proxy_cache_use_stale proxy_cache_background_update proxy_cache_lock proxy_cache_lock_timeout
  proxy_cache_lock_age proxy_cache_revalidate proxy_cache_min_uses proxy_cache_methods
  fastcgi_pass fastcgi_param fastcgi_index fastcgi_split_path_info fastcgi_buffers
  fastcgi_buffer_size fastcgi_busy_buffers_size fastcgi_buffering fastcgi_request_buffering
  fastcgi_connect_timeout fastcgi_read_timeout fastcgi_send_timeout fastcgi_hide_header
  fastcgi_intercept_errors fastcgi_ignore_client_abort fastcgi_keep_conn fastcgi_temp_path
  fastcgi_temp_file_write_size fastcgi_max_temp_file_size fastcgi_next_upstream
  fastcgi_ignore_headers fastcgi_cache fastcgi_cache_path fastcgi_cache_valid fastcgi_cache_key
  fastcgi_cache_bypass fastcgi_no_cache fastcgi_cache_use_stale fastcgi_cache_background_update
  fastcgi_cache_lock
  proxy_ssl_verify proxy_ssl_verify_depth proxy_ssl_trusted_certificate proxy_ssl_name
  proxy_ssl_server_name proxy_ssl_protocols proxy_ssl_ciphers proxy_ssl_session_reuse
  uwsgi_pass uwsgi_param uwsgi_buffers uwsgi_buffer_size uwsgi_busy_buffers_size uwsgi_buffering
  uwsgi_request_buffering uwsgi_connect_timeout uwsgi_read_timeout uwsgi_send_timeout
  uwsgi_hide_header uwsgi_intercept_errors uwsgi_ignore_client_abort uwsgi_temp_path
  uwsgi_temp_file_write_size uwsgi_max_temp_file_size uwsgi_next_upstream uwsgi_ignore_headers
  uwsgi_cache uwsgi_cache_path uwsgi_cache_valid uwsgi_cache_key uwsgi_cache_bypass uwsgi_no_cache
  uwsgi_cache_use_stale uwsgi_cache_background_update uwsgi_cache_lock scgi_temp_path`);

/**
 * Accepted directives whose missing effect a client would see. The values in the image's nginx.conf are exempt.
 */
const IGNORED =
  /^(worker_processes (?!auto|1$)|server_tokens (?!on)|(gzip|gzip_static|gunzip|http2|underscores_in_headers|server_name_in_redirect|autoindex_localtime|ssl_stapling|\w+_cache_lock|proxy_cache_revalidate|fastcgi_keep_conn|rewrite_log|log_subrequest|override_charset|ssl_early_data|client_body_in_file_only) on|open_file_cache (?!off)|(master_process|etag|port_in_redirect|merge_slashes|ignore_invalid_headers|chunked_transfer_encoding) off|(worker_(shutdown_timeout|priority|cpu_affinity)|resolver_timeout|limit_req_log_level|charset_types|source_charset|keepalive_disable|proxy_ssl_(protocols|ciphers|verify_depth)|limit_conn|limit_rate|least_conn|random|keepalive_time|auth_delay|working_directory|large_client_header_buffers|ssl_(protocols|ciphers|dhparam|ecdh_curve)|(client_body|client_header|send|\w+_send)_timeout|\w+_next_upstream\w*|proxy_(buffer_size|cache_methods|cache_min_uses|ssl_server_name)) |listen (127\.|localhost))/;

/** Directives that take effect only in some blocks, as `block directive`. */
const MISPLACED = /^(?!http |upstream keepalive_timeout)\w+ keepalive_(timeout|requests)$/;

export const ignoredIn = (list: readonly Directive[], around = 'main'): string[] =>
  list.flatMap(({ name, args, block }) => {
    if (block) return name === 'if' || name in INSIDE ? ignoredIn(block, name) : [];
    const text = [name, ...args].join(' ');
    return IGNORED.test(`${name} ${args.join(' ')}`) || MISPLACED.test(`${around} ${name}`)
      ? [text]
      : [];
  });

/** May stand more than once in a block. */
const MANY = words(`
  server location upstream types listen server_name access_log error_log log_format error_page
  add_header proxy_set_header return gzip_types index env load_module debug_connection include
  set rewrite if allow deny map geo proxy_cache_path limit_req_zone limit_conn_zone limit_req
  limit_conn fastcgi_param uwsgi_param uwsgi_hide_header split_clients auth_request_set
  proxy_cookie_path sub_filter
  proxy_hide_header fastcgi_hide_header fastcgi_cache_path add_trailer proxy_cache_valid
  fastcgi_cache_valid proxy_redirect proxy_pass_header proxy_cookie_domain break set_real_ip_from
  add_before_body mirror ssl_certificate ssl_certificate_key`);

/** Blocks by the letter of what may stand in them; lines of `types` and `map` are no directives. */
const INSIDE: Readonly<Record<string, string>> = wordTable({
  events: 'e',
  http: 'h',
  server: 's',
  location: 'l',
  upstream: 'u',
});
/** An `if` by where it stands. */
const IN_IF: Readonly<Record<string, string>> = wordTable({ s: 'f', l: 'i' });

/** Checks a block and all below it; answers the first known directive that is not simulated. */
export function checkBlock(list: readonly Directive[], place = 'm'): string | undefined {
  let absent: string | undefined;
  const seen = new Set<string>();
  for (const directive of list) {
    const { name, args, block } = directive;
    const rules = KNOWN_DIRECTIVES.get(name);
    if (!rules) throw faultAt(`unknown directive "${name}"`, directive);
    const rule = rules.find(({ places }) => places.includes(place));
    if (!rule) throw faultAt(`"${name}" directive is not allowed here`, directive);
    if (rule.hasBlock !== (block !== undefined))
      throw faultAt(
        block
          ? `directive "${name}" is not terminated by ";"`
          : `directive "${name}" has no opening "{"`,
        directive,
      );
    if (args.length < rule.least || args.length > rule.most)
      throw faultAt(`invalid number of arguments in "${name}" directive`, directive);
    if (rule.isFlag && !/^(on|off)$/i.test(args[0]!))
      throw faultAt(
        `invalid value "${args[0]}" in "${name}" directive, it must be "on" or "off"`,
        directive,
      );
    if (!MANY.has(name) && seen.has(name))
      throw faultAt(`"${name}" directive is duplicate`, directive);
    seen.add(name);
    if (!SIMULATED.has(name)) {
      absent ??= name;
      continue;
    }
    const inside = name === 'if' ? IN_IF[place] : INSIDE[name];
    if (block && inside !== undefined) absent ??= checkBlock(block, inside);
  }
  return absent;
}
