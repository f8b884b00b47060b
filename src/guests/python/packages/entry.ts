/** The entries of the simulated package index, which are built from our Python files. */
import TEXTS from './texts.json' with { type: 'json' };

export interface Package {
  /** As its metadata spell it. */
  readonly name: string;
  readonly version: string;
  /** The version that its code is modeled on, if that is another. */
  readonly actualVersion?: string;
  readonly wheel: string;
  readonly bytes: number;
  /** As `pip` prints them: "Collecting Werkzeug>=2.0". */
  readonly requires: readonly string[];
  /** What it needs besides before Python 3.11. */
  readonly older?: readonly string[] | undefined;
  readonly summary: string;
  readonly files: Readonly<Record<string, string | Uint8Array>>;
  /** Folder of its metadata, where it has some among its files. */
  readonly info?: string;
  /** Scripts in /usr/local/bin: module and function. */
  readonly scripts?: Readonly<Record<string, string>>;
  /** What `name[extra]` brings besides. */
  readonly extras?: Readonly<Record<string, readonly string[]>>;
}

const anywhere = 'py3-none-any';
/** A placeholder for the platform tag of a compiled wheel, which `wheelName` fills in. */
export const native = 'native';

export function named(
  name: string,
  version: string,
  bytes: number,
  requires: readonly string[],
  summary: string,
  files: Readonly<Record<string, string>>,
  more: { readonly tag?: string } & Pick<Package, 'scripts' | 'extras'> = {},
): Package {
  const wheel = `${name.replace(/-/g, '_')}-${version}-${more.tag ?? anywhere}.whl`;
  const { scripts, extras } = more;
  return {
    name,
    version,
    wheel,
    bytes,
    requires,
    summary,
    files,
    ...(scripts && { scripts }),
    ...(extras && { extras }),
  };
}

const TEXT_OF: Readonly<Record<string, string>> = TEXTS;
/** Whether a file is from one of Drydock's packages, and not from a real wheel. */
export const isPackageSource = (text: string): boolean => Object.values(TEXT_OF).includes(text);
/** Files of this folder that a package brings, as its RECORD lists them. */
export const filesOf = (module: string, names: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    names
      .split(' ')
      .map((name) => `${module}/${name}.py`)
      .map((path) => [path, TEXT_OF[`packages/${path}`]!]),
  );
/** All files of a folder here, where a package is large. */
export const folderOf = (...modules: readonly string[]): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(TEXT_OF).flatMap(([path, text]) =>
      modules.some((module) => path.startsWith(`packages/${module}/`))
        ? [[path.slice('packages/'.length), text] as const]
        : [],
    ),
  );
/** A file that one package has of another. */
export const shared = (from: string, to: string) => ({ [to]: TEXT_OF[`packages/${from}`]! });
export const marker = (module: string) => ({ [`${module}/__init__.py`]: '' });
