/** Compilers, build tools and installers provided by images and packages. */
import { wordTable } from '../../lib/base';
import type { Program } from '../../linux/kernel';
import { dotnet } from './dotnet';
import { gradle, jar, java, javac, mvn } from './java';
import { cargo, cc } from './native';
import { npmProgram } from './npm-programs';
import { INSTALLERS } from './installers';
import { builtProgram } from './stand-in';

export const BUILDERS: readonly (readonly [name: string, program: Program])[] = [
  ['built-program', builtProgram],
  ['mvn', mvn],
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

const COMPILES = 'compiles nothing: what it makes is there, and says so when it runs';
const BY_NAME = 'installs packages by name only: to load one fails';
const FEW_GEMS = 'has Sinatra, Rack, WEBrick, redis and Nokogiri; other gems come by name only';

/** Programs that do not do their work, by name, with what they do instead. */
export const STAND_INS: Readonly<Record<string, string>> = wordTable({
  ...Object.fromEntries(
    'mvn gradle javac dotnet cargo gcc g++ cc c++ clang clang++'
      .split(' ')
      .map((name) => [name, COMPILES]),
  ),
  ...Object.fromEntries(['composer', 'pecl'].map((name) => [name, BY_NAME])),
  ...Object.fromEntries(['gem', 'bundle'].map((name) => [name, FEW_GEMS])),
  zsh: 'is bash under another name',
  java: 'runs no program: a server answers "501 Not Implemented", any other ends',
  'built-program': 'was compiled by name only, and ends at once',
  'unsimulated-server': 'runs, but nothing is in it: requests get "501 Not Implemented"',
});
export { limitOfNpmProgram } from './npm-programs';
