/** The files of embedded databases, such as SQLite, that an app's settings name. */
import { cleanPath, joinPath } from '../../lib/go-compat/index.ts';
import type { Service } from './service.ts';

interface DatabaseFile {
  /** As the setting has it, so it may be relative. */
  readonly path: string;
  readonly variable: string;
  /** The target of the mount that holds the file. */
  readonly mount: string | undefined;
}

const BY_SCHEME = /^(?:jdbc:)?(?:sqlite3?(?:\+\w+)?:|h2:file:)(?:file:)?([\w./-]+)(?:[?;]|$)/i;
const BY_EXTENSION =
  /(?:^|^file:|(?:data ?source|filename)=)([\w./-]+\.(?:db|db3|sqlite3?))(?:[?;]|$)/i;
/** Files that ship with the image, or that nobody would miss. */
const DISPOSABLE = /cache|geo|seed|test|template|fixture|mode=ro\b|immutable|memory|\/te?mp\//i;
/** Folders that images usually work in, and those that Flask and Prisma resolve relative paths against. */
const WORKING_FOLDER =
  /^\/((usr\/)?src|srv|opt|code|work\w*|var\/www(\/html)?)$|\/(app|instance|prisma)$/;

/** The database file in a variable's value. */
export function databasePathIn(value: string): string | undefined {
  const path = (BY_SCHEME.exec(value) ?? BY_EXTENSION.exec(value))?.[1];
  // In `sqlite:///./app.db`, the slashes belong to the URL.
  return path?.replace(/^\/+(?=\.)|^\/\/(?!\/)/, '').replace(/^\/+/, '/');
}

function mountOf(path: string, value: string, { container }: Service): string | undefined {
  const targets = [
    ...(container.Mounts ?? []).map(({ Target = '' }) => cleanPath(Target)),
    ...(container.Configs ?? []).map(({ File }) => File?.Name ?? ''),
  ];
  const holds = (file: string) => targets.find((target) => `${file}/`.startsWith(`${target}/`));
  // After exactly three slashes, SQLAlchemy reads a relative path, and other libraries an absolute one.
  const isAbsolute = path.startsWith('/');
  const absolute = isAbsolute ? holds(cleanPath(path)) : undefined;
  if (absolute || (isAbsolute && !/^sqlite[\w+]*:\/{3}(?!\/)/i.test(value))) return absolute;
  if (container.Dir) return holds(joinPath(container.Dir, path));
  const parts = cleanPath(path).split('/');
  return targets.find(
    (target) => WORKING_FOLDER.test(target) || parts.includes(target.split('/').at(-1)!),
  );
}

export function databaseFiles(service: Service): DatabaseFile[] {
  if (service.product.role === 'store' || service.isJob || service.facts.data === 'none') return [];
  return Object.entries(service.env).flatMap(([variable, value]) => {
    const path = databasePathIn(value);
    // A bare name can be a host, or a file in a folder that the app chooses.
    const isBare = path === value && !value.includes('/');
    if (!path || isBare || DISPOSABLE.test(`${variable} ${value}`)) return [];
    return { path, variable, mount: mountOf(path, value, service) };
  });
}
