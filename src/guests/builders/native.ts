/** Compilers to machine code: cargo and rustc, gcc and its relatives. */
import { sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import {
  builtPorts,
  err,
  filesBelow,
  note,
  optionsOf,
  out,
  readIfThere,
  refuse,
  wordsIn,
  writeProgram,
  writeText,
} from './stand-in.ts';

const RUST_BYTES = 4_194_304;
const C_BYTES = 16_384;
const RUST_PORTS = [
  /(?:0\.0\.0\.0|127\.0\.0\.1|localhost|\[::\]):(\d{2,5})/g,
  /\[\s*\d+,\s*\d+,\s*\d+,\s*\d+\s*\],\s*(\d{2,5})/g,
  /\("(?:[\d.]+)",\s*(\d{2,5})\)/g,
];

export function* cargo(start: ProcessStart): Sys<number> {
  const [command = '', ...args] = start.argv.slice(1).filter((arg) => !arg.startsWith('+'));
  const { values, words, flags } = optionsOf(
    args,
    /^-(p|j|Z|F)$|^--(target|target-dir|bin|package|manifest-path|features|profile|name|root|version|git|tag|jobs|path|recipe-path)$/,
  );
  switch (command) {
    case '--version':
    case '-V':
      yield* out(`cargo ${start.env['RUST_VERSION'] ?? '1.73.0'}`);
      return 0;
    case 'new':
    case 'init': {
      const folder = words[0] === undefined ? '' : `${words[0]}/`;
      const name = values.get('--name') ?? (words[0] ?? (yield* sys.getcwd())).replace(/.*\//, '');
      yield* writeText(
        `${folder}Cargo.toml`,
        `[package]\nname = "${name}"\nversion = "0.1.0"\nedition = "2021"\n\n[dependencies]\n`,
      );
      const isLibrary = flags.includes('--lib');
      yield* writeText(
        `${folder}src/${isLibrary ? 'lib' : 'main'}.rs`,
        isLibrary ? '' : 'fn main() {\n    println!("Hello, world!");\n}\n',
      );
      yield* err(`     Created ${isLibrary ? 'library' : 'binary (application)'} package`);
      return 0;
    }
    case 'build':
    case 'b':
    case 'install':
      return yield* buildCrate(command, values, words, flags, start);
    case 'fetch':
    case 'update':
    case 'clean':
    case 'vendor':
    case 'check':
    case 'chef':
    case 'generate-lockfile':
      return (yield* readIfThere('Cargo.toml')) === undefined && command !== 'chef'
        ? yield* noManifest()
        : 0;
    default:
      return yield* refuse('cargo', `cargo ${command}`);
  }
}

function* noManifest(): Sys<number> {
  yield* err(
    `error: could not find \`Cargo.toml\` in \`${yield* sys.getcwd()}\` or any parent directory`,
  );
  return 101;
}

function* buildCrate(
  command: string,
  values: ReadonlyMap<string, string>,
  words: readonly string[],
  flags: readonly string[],
  { env }: ProcessStart,
): Sys<number> {
  const home = `${values.get('--root') ?? env['CARGO_HOME'] ?? '/usr/local/cargo'}/bin`;
  if (command === 'install' && words.length > 0) {
    for (const name of words) {
      yield* writeProgram(`${home}/${name}`, { name, ports: [] }, RUST_BYTES);
      yield* note('cargo', name);
    }
    return 0;
  }
  const folder = values.get('--path') ?? '.';
  const text = yield* readIfThere(`${folder}/Cargo.toml`);
  if (text === undefined) return yield* noManifest();
  const names = [...text.matchAll(/\[\[bin\]\][^[]*?\bname\s*=\s*"([^"]+)"/g)].map(
    ([, name]) => name!,
  );
  const own = /\[package\][^[]*?\bname\s*=\s*"([^"]+)"/.exec(text)?.[1];
  if (names.length === 0 && own !== undefined) names.push(own);
  const isRelease = flags.some((flag) => /^(--release|-r)$/.test(flag)) || command === 'install';
  const target = values.get('--target');
  const base = values.get('--target-dir') ?? env['CARGO_TARGET_DIR'] ?? `${folder}/target`;
  const profile = values.get('--profile') ?? (isRelease ? 'release' : 'debug');
  const ports = builtPorts(yield* wordsIn(yield* filesBelow(folder, /\.rs$/), RUST_PORTS));
  const isWeb = target?.startsWith('wasm') === true;
  for (const name of names) {
    const file = isWeb ? `${name}.wasm` : name;
    const path =
      command === 'install'
        ? `${home}/${name}`
        : `${base}/${target === undefined ? '' : `${target}/`}${profile}/${file}`;
    yield* writeProgram(path, { name, ports }, RUST_BYTES);
    yield* note('cargo', path);
  }
  return 0;
}

/** gcc, g++, cc, clang: `-o NAME`, `-c`. */
export function* cc(start: ProcessStart): Sys<number> {
  const tool = start.argv[0]!.replace(/.*\//, '');
  const { values, words, flags } = optionsOf(start.argv.slice(1), /^-(o|I|L|x|include|isystem)$/);
  if (flags.some((flag) => /^(--version|-v)$/.test(flag))) {
    yield* out(`${tool} (GCC) 12.2.0`);
    return 0;
  }
  const missing: string[] = [];
  for (const file of words) if ((yield* readIfThere(file)) === undefined) missing.push(file);
  for (const file of missing) yield* err(`${tool}: error: ${file}: No such file or directory`);
  if (missing.length === words.length) {
    yield* err(`${tool}: fatal error: no input files\ncompilation terminated.`);
    return 1;
  }
  if (missing.length > 0) return 1;
  const isObject = flags.includes('-c');
  const [first = ''] = words;
  const object = `${first.replace(/.*\//, '').replace(/\.\w+$/, '')}.o`;
  const path = values.get('-o') ?? (isObject ? object : 'a.out');
  yield* writeProgram(path, { name: path.replace(/.*\//, ''), ports: [] }, C_BYTES);
  yield* note(tool, path);
  return 0;
}
