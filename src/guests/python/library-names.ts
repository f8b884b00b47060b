/** Where the standard library lies, and its modules that are not simulated, so that an import of one says so. */

export const libraryPath = (minor: number): string => `/usr/local/lib/python3.${minor}`;
const IN_LIBRARY = /^\/usr\/local\/lib\/python3\.\d+\/(?!site-packages\/)(.*)$/;
/** Where in the library a file lies; undefined for all others. */
export const placeInLibrary = (file: string): string | undefined => IN_LIBRARY.exec(file)?.[1];

/** The version whose features a file may use. Drydock's library and packages serve all versions. */
export const minorFor = (file: string, minor: number): number =>
  /\/lib\/python3[\d.]*\//.test(file) ? Infinity : minor;

/** Modules that are CPython's own files. Run `node tools/packs/make.ts` after changing this list. */
export const CPYTHON_MODULES: ReadonlySet<string> = new Set(
  `_markupbase argparse calendar cmd colorsys configparser difflib filecmp fileinput getopt
  gettext graphlib html.parser ipaddress optparse reprlib sched shlex statistics textwrap timeit
  unittest.mock unittest.util`.split(/\s+/),
);
/** The dotted name of the library module in a file; undefined for files outside the library. */
export const moduleInLibrary = (file: string): string | undefined =>
  placeInLibrary(file)?.slice(0, -'.py'.length).replaceAll('/', '.');

const ADDED = ['zoneinfo graphlib', '', 'tomllib'];
const REMOVED = [
  'asynchat asyncore imp smtpd',
  'aifc audioop cgi cgitb chunk crypt imghdr nntplib pipes sndhdr telnetlib uu',
];
/** Whether Python 3.`minor` lacks a module. The lists start at 3.9 and 3.12. */
export const lacksModule = (minor: number, name: string): boolean =>
  minor < Infinity &&
  [...ADDED.slice(Math.max(0, minor - 8)), ...REMOVED.slice(0, Math.max(0, minor - 11))].some(
    (names) => names.split(' ').includes(name),
  );

export const UNKNOWN_MODULES: ReadonlySet<string> = new Set(
  (
    'abc aifc antigravity argparse array ast asynchat asyncio asyncore audioop bdb binascii binhex bisect bz2 ' +
    'calendar cgi cgitb chunk cmath cmd code codecs codeop colorsys compileall concurrent configparser ' +
    'contextvars copyreg crypt csv ctypes curses dbm decimal difflib dis distutils doctest email ' +
    'encodings ensurepip enum faulthandler fcntl filecmp fileinput fnmatch fractions ftplib gc genericpath getopt ' +
    'getpass gettext glob graphlib grp gzip heapq hmac html imaplib imghdr imp importlib inspect ' +
    'ipaddress keyword linecache locale lzma mailbox mailcap marshal mimetypes mmap modulefinder ' +
    'multiprocessing netrc nis nntplib ntpath numbers opcode operator optparse ossaudiodev pathlib pdb pickle ' +
    'pickletools pipes pkgutil plistlib poplib pprint profile pstats pty pwd py_compile pyclbr ' +
    'pydoc queue quopri readline reprlib resource rlcompleter runpy sched secrets select selectors shelve ' +
    'shlex shutil site smtpd smtplib sndhdr spwd sqlite3 ssl stat statistics stringprep struct ' +
    'sunau symtable sysconfig syslog tabnanny tarfile telnetlib tempfile termios textwrap this ' +
    'timeit tkinter token tokenize trace tracemalloc tty turtle types unicodedata unittest uu venv ' +
    'warnings wave weakref webbrowser winreg winsound wsgiref xdrlib xml xmlrpc zipapp zipfile zipimport zlib ' +
    'zoneinfo dataclasses threading cProfile idlelib lib2to3 msilib msvcrt nt nturl2path pydoc_data pyexpat ' +
    'sre_compile sre_constants sre_parse turtledemo'
  ).split(' '),
);
