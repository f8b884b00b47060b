/** From texts to a program, or to what the compiler says of them (`cmd/compile`). */
import type { Ignored } from './ignored-options.ts';
import { libraryPackage } from './library-texts.ts';
import { NATIVES } from './natives/index.ts';
import { isSyntax } from './parse.ts';
import { Program, type PackageText } from './program.ts';
import type { Complaint } from './sources.ts';

/** What a build is made of: all packages but the library's, those that others need first. */
export interface Build {
  readonly packages: readonly PackageText[];
  /** The package with `main`. */
  readonly main: string;
  /** Of Go: `1.21.4`. */
  readonly release: string;
  /** Variables that the linker sets. */
  readonly given: Readonly<Record<string, string>>;
  /** The program reports these when it starts, so that a cached build can't hide them. */
  readonly ignored?: readonly Ignored[];
}

export function makeProgram(build: Build): Program {
  const own = new Map(build.packages.map((each) => [each.path, each]));
  return new Program(
    (path) => own.get(path) ?? libraryPackage(path),
    NATIVES,
    build.release,
    build.given,
  );
}

const COMPLAINTS_MAX = 10;
const IMPORT = 'syntax error: missing import path';

/** The compiler's lines, by the place in the text. */
export function complaintsOf(program: Program, complaints: readonly Complaint[]): string[] {
  const { sources } = program;
  const shown = (at: number) => {
    const { file, line, column } = sources.place(at);
    return `${file.name}:${line}:${column}`;
  };
  const placed = complaints
    .filter(({ at }) => at > 0)
    .map(({ at, text }) => ({ at, place: sources.place(at), text }))
    .sort((a, b) => a.at - b.at);
  const lines: string[] = [];
  const seen = new Set<string>();
  let count = 0;
  let last = '';
  for (const { at, place, text } of placed) {
    const key = `${place.file.name}:${place.line}:${text}`;
    if (seen.has(key)) continue;
    seen.add(key);
    if (count++ === COMPLAINTS_MAX) {
      lines.push(`${last}: too many errors`);
      break;
    }
    last = shown(at);
    lines.push(`${last}: ${text.replace(/\0(\d+)\0/g, (_, other) => shown(Number(other)))}`);
  }
  // The go command itself reads what is imported, before the compiler sees it.
  const imports = lines.find((line) => line.endsWith(IMPORT));
  return imports ? [imports.replace(/^\.\//, '').replace('syntax error: ', '')] : lines;
}

/** What is wrong with one package; nothing if it can be built. */
export function checkPackage(program: Program, path: string): string[] {
  const before = program.complaints.length;
  const found = program.load(path);
  if (found && !program.complaints.slice(before).some(isSyntax))
    program.checkerOf(found).checkAll();
  return complaintsOf(program, program.complaints.slice(before));
}
