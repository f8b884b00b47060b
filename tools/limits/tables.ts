/**
 * Lists the unsimulated features that can be derived from the simulator's own lookup tables: images, their
 * programs, packages, directives, functions and modules.
 */
import { isLibraryModule } from '../../src/guests/python/importing.ts';
import '../../src/guests/python/modules/index.ts';
import { namesOf } from '../../src/guests/names/name-list.ts';
import PYTHON from '../../src/guests/names/python.json' with { type: 'json' };
import { KNOWN_DIRECTIVES } from '../../src/guests/servers/nginx/known-directives.ts';
import { SIMULATED } from '../../src/guests/servers/nginx/directives.ts';
import { packagedPrograms } from '../../src/guests/servers/package-names.ts';
import { isSimulatedFunction } from '../../src/guests/servers/sql/compile-call.ts';
import { SqlError } from '../../src/guests/servers/sql/errors.ts';
import { FUNCTIONS, STATEMENTS } from '../../src/guests/servers/sql/keywords.ts';
import { parseStatement } from '../../src/guests/servers/sql/parser.ts';
import { offersByRule, offersIn, repositories } from '../../src/docker/hub/images/index.ts';
import { decodeUtf8 } from '../../src/lib/base/index.ts';
import type { CatalogImage } from '../../src/docker/hub/catalog.ts';
import type { LayerNode } from '../../src/docker/content/index.ts';
import { limitOfProgram } from '../../src/sim/node/limits/programs.ts';

/**
 * Returns the nginx directives that aren't simulated. An nginx module that is missing entirely is listed by the
 * prefix of its directives, such as `uwsgi_*`.
 */
export function nginxDirectives(): string[] {
  const familyOf = (name: string) => name.slice(0, name.indexOf('_') + 1);
  const known = [...KNOWN_DIRECTIVES.keys()];
  const partly = new Set(known.filter((name) => SIMULATED.has(name)).map(familyOf));
  const missing = known.filter((name) => !SIMULATED.has(name));
  const isMany = (family: string) =>
    !partly.has(family) && missing.filter((name) => familyOf(name) === family).length > 2;
  return missing.map((name) => (isMany(familyOf(name)) ? `${familyOf(name)}*` : name));
}

export const pythonModules = (): string[] =>
  namesOf(PYTHON, 'modules')
    .map(({ name }) => name)
    .filter((name) => name !== 'builtins' && !name.includes('.') && !isLibraryModule(name));

/**
 * Returns the SQL features that aren't simulated: statements that the parser rejects (in uppercase), and
 * unimplemented functions.
 */
export function sqlNames(dialect: 'postgres' | 'mysql'): string[] {
  const statements = [...STATEMENTS[dialect]].map((word) => word.toUpperCase());
  const isRefused = (statement: string) => {
    try {
      parseStatement(statement, dialect);
      return false;
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      return error.kind === 'not-simulated' && error.subject === statement;
    }
  };
  const functions = [...FUNCTIONS[dialect]].filter((name) => !isSimulatedFunction(name, dialect));
  return [...statements.filter(isRefused), ...functions.map((name) => `${name}()`)];
}

// --- images

/** Maps the file names of an image's executables to their programs. */
function programsIn({ steps }: CatalogImage): Map<string, string> {
  const found = new Map<string, string>();
  const visit = ({ children, data }: LayerNode, path: string): void => {
    const program = data && /#!drydock (\S+)/.exec(decodeUtf8(data.subarray(0, 128)))?.[1];
    if (program !== undefined) found.set(path, program);
    for (const [name, child] of children ?? []) visit(child, `${path}/${name}`);
  };
  for (const { layer } of steps) if (layer) visit(layer.tree(), '');
  return found;
}

interface Images {
  /** Placeholder images, which start no simulated program. */
  readonly standIns: readonly string[];
  /** Programs that ship in images or packages but are not simulated. */
  readonly programs: readonly string[];
}

export function images(): Images {
  const standIns: string[] = [];
  const programs = new Set<string>();
  const fails = (program: string) => limitOfProgram([program])?.stops === true;
  for (const name of repositories()) {
    const path = name.includes('/') ? name : `library/${name}`;
    const offers = [offersIn(path), offersByRule(path)].find((each) => each.length > 0) ?? [];
    const offer = offers.find(({ tags }) => tags.includes('latest')) ?? offers[0];
    if (!offer) continue;
    const image = offer.image();
    const files = programsIn(image);
    const started = [...(image.config.Entrypoint ?? []), ...(image.config.Cmd ?? [])]
      .map((word) => [...files].find(([file]) => file === word || file.endsWith(`/${word}`))?.[1])
      .filter((program) => program !== undefined);
    // An image's main program is normally the last one that it starts. WordPress is an exception: its simulated
    // entrypoint serves the site itself, and never starts the Apache that CMD names.
    const own = started[0] === 'wordpress' ? started[0] : started.at(-1);
    if (own === 'unsimulated-server' || (own !== undefined && fails(own))) standIns.push(name);
    for (const [file, program] of files)
      if (fails(program) && !program.endsWith('-image'))
        programs.add(file.slice(file.lastIndexOf('/') + 1).replace(/\d+\.[\d.]+/, ''));
  }
  for (const word of packagedPrograms()) {
    const [file = '', program = file] = word.split('=');
    if (fails(program)) programs.add(file);
  }
  return { standIns, programs: [...programs] };
}
