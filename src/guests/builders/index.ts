/** Compilers, build tools and installers provided by images and packages. */
import { wordTable, english } from '../../lib/base/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { dotnet } from './dotnet.ts';
import { gradle, jar, java, javac, mvn, mvnw } from './java.ts';
import { cargo, cc } from './native.ts';
import { npmProgram } from './npm-programs.ts';
import { INSTALLERS } from './installers.ts';
import { builtProgram } from './stand-in.ts';

export const BUILDERS: readonly (readonly [name: string, program: Program])[] = [
  ['built-program', builtProgram],
  ['mvn', mvn],
  ['script:mvnw', mvnw],
  ['gradle', gradle],
  ['java', java],
  ['javac', javac],
  ['jar', jar],
  ['dotnet', dotnet],
  ['cargo', cargo],
  ...['gcc', 'g++', 'cc', 'c++', 'clang', 'clang++'].map((name) => [name, cc] as const),
  ['npm-program', npmProgram],
  ...INSTALLERS,
];

export const COMPILES = (name: string) =>
  english`${name} does not compile code: its output is a placeholder`;
const BY_NAME = (name: string) =>
  english`${name} installs placeholder packages, which fail to load`;
const FEW_GEMS = (name: string) =>
  english`${name} installs Sinatra, Rack, WEBrick, redis and Nokogiri; other gems are placeholders`;

/** Programs that do not do their work, by name, with what they do instead. */
export const STAND_INS: Readonly<Record<string, (name: string) => string>> = wordTable({
  ...Object.fromEntries(
    'mvn gradle javac dotnet cargo gcc g++ cc c++ clang clang++'
      .split(' ')
      .map((name) => [name, COMPILES]),
  ),
  ...Object.fromEntries(['composer', 'pecl'].map((name) => [name, BY_NAME])),
  ...Object.fromEntries(['gem', 'bundle'].map((name) => [name, FEW_GEMS])),
  zsh: (name: string) => english`${name} runs bash instead`,
  java: (name: string) =>
    english`${name} does not run Java code: a placeholder replaces a server, and other programs exit`,
  'built-program': (name: string) =>
    english`${name} is a placeholder for a compiled program, and exits immediately`,
  'unsimulated-server': (name: string) => english`${name} is replaced by a placeholder server`,
});
export { limitOfNpmProgram } from './npm-programs.ts';
