/** What objects of CPython 3.12's library have and ours have not. A class a paragraph, as in absent-names.ts. */
import { namesIn } from './absent-names.ts';

const TABLE = `
BaseHTTPRequestHandler: MessageClass default_request_version disable_nagle_algorithm
  error_content_type error_message_format finish flush_headers handle_expect_100 handle_one_request
  monthname parse_request rbufsize responses send_response_only setup sys_version timeout wbufsize
  weekdayname
BufferedReader: raw readinto1
BufferedWriter: closefd readall
BytesIO: detach readinto1
ChainMap: fromkeys popitem
Condition: notifyAll
Connection: autocommit getconfig setconfig
Context: Etiny Etop compare_signal compare_total compare_total_mag copy_decimal divmod is_normal
  is_subnormal logb logical_and logical_invert logical_or logical_xor max_mag min_mag next_minus
  next_plus next_toward number_class radix rotate shift to_sci_string
Decimal: compare_signal compare_total compare_total_mag is_normal is_subnormal logb logical_and
  logical_invert logical_or logical_xor max_mag min_mag next_minus next_plus next_toward
  number_class radix rotate shift
DirEntry: is_junction
EmailMessage: del_param get_charset get_charsets get_default_type get_unixfrom raw_items set_charset
  set_default_type set_raw set_type set_unixfrom
Event: isSet
Formatter: default_msec_format formatStack
Future: get_loop
HTTPConnection: blocksize get_proxy_response_headers response_class set_tunnel source_address
HTTPServer: address_family allow_reuse_address allow_reuse_port close_request fileno finish_request
  get_request handle_error handle_timeout request_queue_size server_activate server_bind
  service_actions shutdown_request socket_type timeout verify_request
JSONDecoder: memo object_hook object_pairs_hook parse_array parse_constant parse_float parse_int
  parse_object parse_string scan_once strict
Lock: acquire_lock locked_lock release_lock
LogRecord: taskName
Logger: findCaller getChildren makeRecord root
Match: regs
ParseResult: encode
Pattern: scanner
Popen: encoding errors pipesize text_mode universal_newlines
PosixPath: group hardlink_to is_block_device is_char_device is_fifo is_junction is_mount is_reserved
  is_socket lchmod owner with_segments
Process: authkey sentinel
Queue: all_tasks_done mutex not_empty not_full unfinished_tasks
Random: VERSION gauss_next vonmisesvariate
Request: fragment get_header has_proxy header_items host origin_req_host remove_header selector
  set_proxy type unredirected_hdrs unverifiable
StreamHandler: get_name lock set_name
StringIO: detach line_buffering
Template: flags is_valid pattern
TestCase: enterClassContext
TextIOWrapper: buffer write_through
Thread: isDaemon native_id setName
UUID: bytes_le clock_seq clock_seq_hi_variant clock_seq_low fields time time_hi_version time_mid
ZipFile: metadata_encoding start_dir
_Environ: decodekey decodevalue encodekey encodevalue
_Loop: call_exception_handler connect_accepted_socket connect_read_pipe connect_write_pipe
  create_connection create_datagram_endpoint create_server create_unix_connection create_unix_server
  default_exception_handler get_debug get_exception_handler get_task_factory getnameinfo sendfile
  set_debug set_exception_handler set_task_factory shutdown_asyncgens shutdown_default_executor
  slow_callback_duration sock_recv_into sock_recvfrom sock_recvfrom_into sock_sendfile sock_sendto
  start_tls subprocess_exec subprocess_shell
_TextStream: line_buffering newlines write_through
array: fromunicode
code: co_cellvars co_code co_consts co_exceptiontable co_lines co_linetable co_lnotab co_names
  co_positions co_stacksize replace
date: resolution
datetime: resolution
dict_keys: mapping
flags: bytes_warning count dev_mode dont_write_bytecode hash_randomization ignore_environment index
  int_max_str_digits isolated no_user_site quiet safe_path
float_info: count index max_10_exp min_10_exp min_exp rounds
frame: clear f_builtins f_lasti f_trace f_trace_lines f_trace_opcodes
generator: gi_code gi_frame gi_suspended gi_yieldfrom
memoryview: c_contiguous contiguous f_contiguous strides suboffsets
slice: indices
socket: detach dup get_inheritable recvfrom recvfrom_into recvmsg recvmsg_into sendfile sendmsg
  sendmsg_afalg sendto set_inheritable timeout
time: dst fold max min resolution tzname utcoffset
timezone: max min
version_info: releaselevel serial
`;

export const isAbsentMember = (type: string, name: string): boolean =>
  namesIn(TABLE, type).has(name);
