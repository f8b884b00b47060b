/** The standard library's place, and the modules in it that are CPython's own. */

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
