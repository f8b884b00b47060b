/**
 * What modules of CPython 3.10 have and ours have not, so that an error tells a program's own slip from
 * what is not simulated. A module a paragraph; lines that are indented go on.
 */
const TABLE = `
asyncio: AbstractChildWatcher AbstractEventLoop AbstractEventLoopPolicy AbstractServer
  BaseEventLoop BaseProtocol BaseTransport BufferedProtocol Condition DatagramProtocol
  DatagramTransport DefaultEventLoopPolicy FastChildWatcher IncompleteReadError LimitOverrunError
  MultiLoopChildWatcher PidfdChildWatcher Protocol ReadTransport SafeChildWatcher
  SelectorEventLoop SendfileNotAvailableError Server StreamReader StreamReaderProtocol
  StreamWriter SubprocessProtocol SubprocessTransport ThreadedChildWatcher TimerHandle Transport
  WriteTransport base_events base_futures base_subprocess base_tasks constants coroutine
  coroutines create_subprocess_exec create_subprocess_shell events exceptions format_helpers
  futures get_child_watcher get_event_loop_policy locks log mixins open_connection
  open_unix_connection protocols queues run_coroutine_threadsafe runners selector_events
  set_child_watcher set_event_loop_policy sslproto staggered start_server start_unix_server
  streams tasks threads transports trsock unix_events wrap_future
base64: MAXBINSIZE MAXLINESIZE a85decode a85encode b16decode b16encode b32decode b32encode
  b32hexdecode b32hexencode b85decode b85encode binascii bytes_types decode decodebytes encode
  encodebytes main standard_b64decode standard_b64encode test
collections: UserDict UserList UserString
contextlib: AbstractAsyncContextManager AbstractContextManager AsyncContextDecorator
  AsyncExitStack ContextDecorator ExitStack GenericAlias MethodType abc aclosing
  asynccontextmanager deque nullcontext redirect_stderr redirect_stdout wraps
copy: Error dispatch_table error
csv: Dialect Sniffer StringIO excel excel_tab field_size_limit get_dialect list_dialects
  register_dialect unix_dialect unregister_dialect
dataclasses: FunctionType GenericAlias InitVar KW_ONLY abc builtins keyword make_dataclass
datetime: datetime_CAPI
enum: DynamicClassAttribute MappingProxyType
fnmatch: posixpath
functools: GenericAlias RLock WRAPPER_ASSIGNMENTS WRAPPER_UPDATES get_cache_token namedtuple
  partialmethod recursive_repr singledispatchmethod update_wrapper
getpass: GetPassWarning fallback_getpass termios unix_getpass win_getpass
glob: escape glob0 glob1 magic_check magic_check_bytes stat
hashlib: algorithms_available algorithms_guaranteed blake2b blake2s pbkdf2_hmac scrypt sha224
  sha384 sha3_224 sha3_256 sha3_384 sha3_512 shake_128 shake_256
heapq: merge
hmac: digest digest_size trans_36 trans_5C
html: entities
io: BlockingIOError BufferedIOBase BufferedRWPair BufferedRandom BufferedReader BufferedWriter
  DEFAULT_BUFFER_SIZE FileIO IOBase IncrementalNewlineDecoder RawIOBase SEEK_CUR SEEK_END SEEK_SET
  TextIOBase TextIOWrapper UnsupportedOperation abc open open_code text_encoding
json: JSONDecoder codecs decoder detect_encoding encoder scanner
logging: BufferingFormatter Manager PercentStyle PlaceHolder RootLogger StrFormatStyle
  StringTemplateStyle Template atexit currentframe getLogRecordFactory getLoggerClass
  logMultiprocessing logProcesses logThreads makeLogRecord setLogRecordFactory setLoggerClass
  weakref
math: acos acosh asin asinh atanh cosh erf erfc expm1 fmod frexp gamma ldexp lgamma log1p
  nextafter remainder sinh tanh ulp
operator: abs concat countOf delitem iadd iand iconcat ifloordiv ilshift imatmul imod imul index
  indexOf inv invert ior ipow irshift is_not isub itruediv ixor length_hint lshift matmul pos
  rshift setitem
os: DirEntry GenericAlias Mapping MutableMapping O_ACCMODE O_APPEND O_ASYNC O_CLOEXEC O_CREAT
  O_DIRECT O_DIRECTORY O_DSYNC O_EXCL O_FSYNC O_LARGEFILE O_NDELAY O_NOATIME O_NOCTTY O_NOFOLLOW
  O_NONBLOCK O_RDONLY O_RDWR O_RSYNC O_SYNC O_TRUNC O_WRONLY PathLike abc abort access altsep
  chown chroot close closerange confstr confstr_names ctermid curdir defpath device_encoding
  devnull dup dup2 environb eventfd eventfd_read eventfd_write execl execle execlp execlpe execv
  execve execvp execvpe extsep fchdir fchmod fchown fdatasync fdopen fork forkpty fpathconf
  fsdecode fsencode fstat fstatvfs fsync ftruncate fwalk get_blocking get_exec_path
  get_inheritable get_terminal_size getcwdb getegid getenvb geteuid getgid getgrouplist getgroups
  getloadavg getlogin getpgid getpgrp getpriority getresgid getresuid getsid getxattr initgroups
  isatty killpg lchown link listxattr lockf lseek lstat major makedev minor mkfifo mknod nice open
  openpty pardir pathconf pathconf_names pathsep pipe pipe2 popen posix_fadvise posix_fallocate
  posix_spawn posix_spawnp pread preadv putenv pwrite pwritev read readv register_at_fork
  removedirs removexattr renames scandir sched_get_priority_max sched_get_priority_min
  sched_getaffinity sched_getparam sched_getscheduler sched_param sched_rr_get_interval
  sched_setaffinity sched_setparam sched_setscheduler sched_yield sendfile set_blocking
  set_inheritable setegid seteuid setgid setgroups setpgid setpgrp setpriority setregid setresgid
  setresuid setreuid setsid setuid setxattr spawnl spawnle spawnlp spawnlpe spawnv spawnve spawnvp
  spawnvpe splice st stat_result statvfs statvfs_result strerror supports_bytes_environ
  supports_dir_fd supports_effective_ids supports_fd supports_follow_symlinks sync sysconf
  sysconf_names tcgetpgrp tcsetpgrp terminal_size times times_result truncate ttyname umask
  uname_result unsetenv utime wait wait3 wait4 waitid waitid_result waitpid waitstatus_to_exitcode
  write writev
pathlib: EBADF EINVAL ELOOP ENOENT ENOTDIR PureWindowsPath S_ISBLK S_ISCHR S_ISDIR S_ISFIFO
  S_ISLNK S_ISREG S_ISSOCK Sequence WindowsPath attrgetter ntpath posixpath urlquote_from_bytes
platform: architecture freedesktop_os_release java_ver libc_ver mac_ver processor python_branch
  python_build python_compiler python_implementation python_revision python_version_tuple
  system_alias uname uname_result version win32_edition win32_is_iot win32_ver
posixpath: altsep commonpath commonprefix curdir defpath devnull expandvars extsep genericpath
  getatime getctime islink ismount lexists normcase os pardir pathsep samefile sameopenfile
  samestat splitdrive stat supports_unicode_filenames sys
pprint: PrettyPrinter isreadable isrecursive saferepr
queue: deque
random: BPF LOG4 NV_MAGICCONST RECIP_BPF Random SG_MAGICCONST SystemRandom TWOPI betavariate
  expovariate gammavariate gauss getstate lognormvariate normalvariate paretovariate randbytes
  setstate triangular vonmisesvariate weibullvariate
re: A DEBUG L LOCALE RegexFlag Scanner T TEMPLATE U UNICODE copyreg sre_compile sre_parse template
secrets: DEFAULT_ENTROPY SystemRandom binascii randbits
shutil: COPY_BUFSIZE ExecError ReadError RegistryError SpecialFileError chown copyfileobj copymode
  copystat disk_usage get_archive_formats get_terminal_size get_unpack_formats ignore_patterns
  make_archive nt posix register_archive_format register_unpack_format stat unpack_archive
  unregister_archive_format unregister_unpack_format
signal: Handlers ITIMER_PROF ITIMER_REAL ITIMER_VIRTUAL ItimerError NSIG SIGABRT SIGBUS SIGCLD
  SIGCONT SIGFPE SIGILL SIGIO SIGIOT SIGPOLL SIGPROF SIGPWR SIGRTMAX SIGRTMIN SIGSEGV SIGSTOP
  SIGSYS SIGTRAP SIGTSTP SIGTTIN SIGTTOU SIGURG SIGVTALRM SIGWINCH SIGXCPU SIGXFSZ SIG_BLOCK
  SIG_SETMASK SIG_UNBLOCK Sigmasks alarm default_int_handler getitimer getsignal pthread_kill
  pthread_sigmask raise_signal set_wakeup_fd setitimer siginterrupt sigpending sigtimedwait
  sigwait sigwaitinfo strsignal struct_siginfo valid_signals
socket: AddressFamily AddressInfo CAPI CMSG_LEN CMSG_SPACE EAGAIN EBADF EWOULDBLOCK IntEnum
  IntFlag MsgFlag NETLINK_DNRTMSG NETLINK_FIREWALL NETLINK_IP6_FW NETLINK_NFLOG NETLINK_ROUTE
  NETLINK_USERSOCK NETLINK_XFRM SocketIO SocketKind SocketType array close create_server dup
  fromfd getaddrinfo getdefaulttimeout gethostbyaddr gethostbyname_ex getnameinfo getprotobyname
  getservbyname getservbyport has_dualstack_ipv6 has_ipv6 herror htonl htons if_indextoname
  if_nameindex if_nametoindex inet_aton inet_ntoa inet_ntop inet_pton ntohl ntohs recv_fds
  selectors send_fds setdefaulttimeout sethostname socketpair
string: Formatter
subprocess: builtins fcntl list2cmdline select selectors
sys: abiflags addaudithook api_version audit base_exec_prefix base_prefix breakpointhook
  builtin_module_names call_tracing copyright displayhook dont_write_bytecode excepthook
  exec_prefix flags float_info float_repr_style get_asyncgen_hooks
  get_coroutine_origin_tracking_depth getallocatedblocks getdlopenflags getfilesystemencodeerrors
  getfilesystemencoding getprofile getrefcount getswitchinterval gettrace hash_info hexversion
  implementation int_info is_finalizing maxunicode meta_path orig_argv path_hooks
  path_importer_cache platlibdir pycache_prefix set_asyncgen_hooks
  set_coroutine_origin_tracking_depth setdlopenflags setprofile setswitchinterval settrace
  stdlib_module_names thread_info unraisablehook warnoptions
tempfile: SpooledTemporaryFile TMP_MAX TemporaryFile gettempdirb gettempprefix gettempprefixb
  mkstemp mktemp tempdir template
threading: BrokenBarrierError ExceptHookArgs ThreadError WeakSet activeCount excepthook
  get_native_id getprofile gettrace setprofile settrace stack_size
time: clock_getres clock_gettime clock_gettime_ns clock_settime clock_settime_ns get_clock_info
  process_time_ns pthread_getcpuclockid thread_time_ns tzset
traceback: FrameSummary StackSummary TracebackException clear_frames extract_stack extract_tb
  format_list format_tb linecache print_last print_list print_tb walk_stack walk_tb
types: AsyncGeneratorType BuiltinMethodType CellType ClassMethodDescriptorType CodeType
  CoroutineType DynamicClassAttribute EllipsisType FrameType GenericAlias GetSetDescriptorType
  MappingProxyType MemberDescriptorType MethodDescriptorType MethodWrapperType NotImplementedType
  TracebackType UnionType WrapperDescriptorType coroutine new_class prepare_class resolve_bases
typing: ABCMeta AbstractSet AsyncContextManager ByteString CT_co ChainMap Concatenate
  EXCLUDED_ATTRIBUTES ForwardRef GenericAlias ItemsView KT KeysView MappingView
  MethodDescriptorType MethodWrapperType MutableSet NamedTupleMeta ParamSpecArgs ParamSpecKwargs
  Reversible SupportsAbs SupportsBytes SupportsComplex SupportsFloat SupportsIndex SupportsRound T
  T_co T_contra TypeGuard VT VT_co V_co ValuesView WrapperDescriptorType abstractmethod get_args
  get_origin get_type_hints is_typeddict no_type_check_decorator stdlib_re
unittest: BaseTestSuite FunctionTestCase IsolatedAsyncioTestCase TestLoader TestProgram TestResult
  TestSuite TextTestResult TextTestRunner addModuleCleanup case defaultTestLoader expectedFailure
  findTestCases getTestCaseNames installHandler load_tests loader makeSuite registerResult
  removeHandler removeResult result runner signals suite util
uuid: Enum NAMESPACE_DNS NAMESPACE_OID NAMESPACE_URL NAMESPACE_X500 RESERVED_FUTURE
  RESERVED_MICROSOFT RESERVED_NCS RFC_4122 SafeUUID bytes_ getnode int_ uuid1 uuid3 uuid5
warnings: WarningMessage catch_warnings defaultaction filters formatwarning onceregistry
  resetwarnings showwarning warn_explicit
`;

/** Read from the table each time: only a program that ends with an error asks. */
export function namesIn(table: string, owner: string): ReadonlySet<string> {
  const row = table.split(`\n${owner}: `)[1]?.split(/\n(?! )/)[0];
  return new Set(row?.split(/\s+/));
}

export const absentNames = (module: string) => namesIn(TABLE, module);
