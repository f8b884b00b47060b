/**
 * Names in CPython 3.10's modules that Drydock's modules lack. They distinguish a typo from a feature that isn't
 * simulated. Indented lines continue a module's list, and "-" means that nothing is missing.
 */
const TABLE = `
asyncio: AbstractChildWatcher AbstractEventLoop AbstractEventLoopPolicy AbstractServer BaseEventLoop
  BaseProtocol BaseTransport BufferedProtocol Condition DatagramProtocol DatagramTransport
  DefaultEventLoopPolicy FastChildWatcher IncompleteReadError LimitOverrunError
  MultiLoopChildWatcher PidfdChildWatcher Protocol ReadTransport SafeChildWatcher SelectorEventLoop
  SendfileNotAvailableError Server StreamReader StreamReaderProtocol StreamWriter SubprocessProtocol
  SubprocessTransport ThreadedChildWatcher TimerHandle Transport WriteTransport base_events
  base_futures base_subprocess base_tasks constants coroutine events exceptions format_helpers
  futures get_child_watcher get_event_loop_policy locks log mixins
  protocols queues runners selector_events
  set_child_watcher set_event_loop_policy sslproto staggered streams
  tasks threads transports trsock unix_events
base64: MAXBINSIZE MAXLINESIZE bytes_types decode encode main test
collections: -
contextlib: GenericAlias MethodType abc deque
copy: -
csv: StringIO
dataclasses: FunctionType GenericAlias abc builtins keyword
datetime: datetime_CAPI
enum: -
fnmatch: posixpath
functools: GenericAlias RLock get_cache_token namedtuple recursive_repr
getpass: GetPassWarning fallback_getpass termios unix_getpass win_getpass
glob: escape glob0 glob1 magic_check magic_check_bytes stat
hashlib: -
heapq: -
hmac: digest_size trans_36 trans_5C
html: -
io: BufferedRWPair IncrementalNewlineDecoder abc
json: codecs decoder detect_encoding encoder scanner
logging: BufferingFormatter PlaceHolder RootLogger Template atexit currentframe getLogRecordFactory
  getLoggerClass logMultiprocessing logProcesses logThreads makeLogRecord setLogRecordFactory
  setLoggerClass weakref
math: -
operator: ilshift imatmul irshift
os: GenericAlias Mapping MutableMapping O_ACCMODE O_ASYNC O_DIRECT O_FSYNC O_LARGEFILE
  O_NDELAY O_NOATIME O_RSYNC abc chroot confstr confstr_names ctermid device_encoding eventfd
  eventfd_read eventfd_write execle execlpe fchdir fchmod fchown forkpty fpathconf fstatvfs fwalk
  get_blocking get_inheritable getpriority getresgid getresuid getsid getxattr
  killpg listxattr lockf major makedev minor mknod openpty pathconf pathconf_names pipe2
  posix_fadvise posix_fallocate posix_spawn posix_spawnp pread preadv pwrite pwritev readv
  register_at_fork removexattr sched_get_priority_max sched_get_priority_min sched_getparam
  sched_getscheduler sched_param sched_rr_get_interval sched_setaffinity sched_setparam
  sched_setscheduler sched_yield sendfile set_blocking set_inheritable setegid seteuid
  setpgid setpgrp setpriority setregid setresgid setresuid setreuid setxattr spawnl
  spawnle spawnlp spawnlpe spawnv spawnve spawnvp spawnvpe splice st sysconf sysconf_names tcgetpgrp
  tcsetpgrp ttyname wait3 wait4 waitid waitid_result writev
pathlib: EBADF EINVAL ELOOP ENOENT ENOTDIR S_ISBLK S_ISCHR S_ISDIR S_ISFIFO S_ISLNK S_ISREG S_ISSOCK
  Sequence WindowsPath attrgetter ntpath posixpath urlquote_from_bytes
platform: freedesktop_os_release java_ver libc_ver mac_ver python_branch python_revision
  system_alias uname uname_result win32_edition win32_is_iot win32_ver
posixpath: genericpath os sameopenfile samestat stat sys
pprint: -
queue: deque
random: -
re: DEBUG RegexFlag Scanner T TEMPLATE copyreg sre_compile sre_parse template
secrets: DEFAULT_ENTROPY SystemRandom binascii randbits
shutil: COPY_BUFSIZE ExecError ReadError RegistryError SpecialFileError chown copymode copystat
  get_archive_formats get_unpack_formats make_archive nt posix register_archive_format
  register_unpack_format stat unpack_archive unregister_archive_format unregister_unpack_format
signal: Handlers SIGRTMAX SIGRTMIN Sigmasks pthread_kill set_wakeup_fd sigpending sigtimedwait
  sigwait sigwaitinfo struct_siginfo
socket: AddressFamily AddressInfo CAPI CMSG_LEN CMSG_SPACE EAGAIN EBADF EWOULDBLOCK IntEnum IntFlag
  MsgFlag NETLINK_DNRTMSG NETLINK_FIREWALL NETLINK_IP6_FW NETLINK_NFLOG NETLINK_ROUTE
  NETLINK_USERSOCK NETLINK_XFRM SocketIO SocketKind SocketType array close dup fromfd
  gethostbyaddr getnameinfo getprotobyname
  getservbyname getservbyport has_dualstack_ipv6 has_ipv6 herror htonl htons if_indextoname
  if_nameindex if_nametoindex inet_aton inet_ntoa inet_ntop inet_pton ntohl ntohs recv_fds selectors
  send_fds sethostname
string: -
subprocess: builtins fcntl list2cmdline select selectors
sys: addaudithook audit breakpointhook call_tracing get_asyncgen_hooks
  get_coroutine_origin_tracking_depth getallocatedblocks getdlopenflags hash_info int_info
  path_importer_cache set_asyncgen_hooks set_coroutine_origin_tracking_depth setdlopenflags
  stdlib_module_names thread_info
tempfile: TMP_MAX gettempdirb gettempprefixb template
threading: BrokenBarrierError ThreadError WeakSet activeCount get_native_id getprofile gettrace
  setprofile settrace stack_size
time: clock_getres clock_gettime clock_gettime_ns clock_settime clock_settime_ns get_clock_info
  process_time_ns pthread_getcpuclockid thread_time_ns
traceback: -
types: -
typing: CT_co EXCLUDED_ATTRIBUTES KT MethodDescriptorType MethodWrapperType NamedTupleMeta
  ParamSpecArgs ParamSpecKwargs T T_co T_contra VT VT_co V_co WrapperDescriptorType is_typeddict
  no_type_check_decorator stdlib_re
unittest: BaseTestSuite addModuleCleanup case findTestCases getTestCaseNames load_tests loader
  registerResult removeHandler removeResult result runner signals suite util
uuid: Enum SafeUUID bytes_ int_
warnings: -
`;

/** Read from the table each time: only a program that ends with an error asks. */
export function namesIn(table: string, owner: string): ReadonlySet<string> {
  const row = table.split(`\n${owner}: `)[1]?.split(/\n(?! )/)[0];
  return new Set(row?.split(/\s+/));
}

export const absentNames = (module: string) => namesIn(TABLE, module);
