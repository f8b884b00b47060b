/** supervisord.conf and the files that it includes. Models Supervisor 4.2 `options.py`. */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';

export type Section = Readonly<Record<string, string>>;

export interface Settings {
  /** By their titles: `supervisord`, `program:web`. */
  readonly sections: ReadonlyMap<string, Section>;
  readonly included: readonly string[];
}

function readSections(text: string, here: string, env: Section): [string, Section][] {
  const sections: [string, Record<string, string>][] = [];
  // An indented line goes on with the one before.
  const lines = text.replace(/^\ufeff/, '').replace(/\s;.*|^[ \t]*[;#].*/gm, '');
  for (const line of lines
    .replace(/\r?\n[ \t]+(?=[^\s[])(?![\w]+\s*=[^"'])/g, ' ')
    .split(/\r?\n/)) {
    const [, title] = /^\s*\[(.+)\]/.exec(line) ?? [];
    if (title !== undefined) sections.push([title, {}]);
    const [, key, value = ''] = /^\s*(\w+)\s*[=:](.*)/.exec(line) ?? [];
    const [own, section] = sections.at(-1) ?? [];
    if (key === undefined || !section) continue;
    section[key.toLowerCase()] = value.trim().replace(/%\((\w+)\)\d*[sd]/g, (gap, name: string) => {
      if (name.startsWith('ENV_')) return env[name.slice(4)] ?? gap;
      return name === 'here' ? here : name === 'program_name' ? own!.replace(/.*:/, '') : gap;
    });
  }
  return sections;
}

const folderOf = (path: string) => (path.includes('/') ? path.replace(/\/[^/]*$/, '') : '.');

/** A pattern has its star in the last part. */
function* filesLike(pattern: string): Sys<string[]> {
  const folder = folderOf(pattern);
  const [before = '', after] = pattern.slice(folder.length + 1).split('*');
  const entries = yield* sys.attempt(sys.readdir(folder));
  return (entries instanceof SysError ? [] : entries)
    .filter(({ name }) =>
      after === undefined ? name === before : name.startsWith(before) && name.endsWith(after),
    )
    .map(({ name }) => `${folder}/${name}`)
    .sort();
}

export function* readSettings(path: string, env: Section): Sys<Settings> {
  const here = folderOf(path);
  const sections = new Map(readSections(yield* sys.readText(path), here, env));
  const included: string[] = [];
  for (const pattern of sections.get('include')?.['files']?.split(/\s+/) ?? [])
    included.push(...(yield* filesLike(pattern.startsWith('/') ? pattern : `${here}/${pattern}`)));
  for (const file of included)
    for (const [title, section] of readSections(yield* sys.readText(file), folderOf(file), env))
      sections.set(title, { ...sections.get(title), ...section });
  return { sections, included };
}

/** As Python's shlex splits a command. */
export const wordsOf = (command: string): string[] =>
  (command.match(/(?:"(?:\\.|[^"\\])*"|'[^']*'|[^\s"'])+/g) ?? []).map((word) =>
    word.replace(
      /"((?:\\.|[^"\\])*)"|'([^']*)'/g,
      (_, double?: string, single?: string) => single ?? double!.replace(/\\(["\\])/g, '$1'),
    ),
  );

/** `A="1",B=2` */
export const variablesOf = (text = ''): Section =>
  Object.fromEntries(
    [...text.matchAll(/(\w+)=(?:"([^"]*)"|'([^']*)'|([^,]*))/g)].map(
      ([, name, double, single, plain]) => [name!, double ?? single ?? plain!],
    ),
  );
