/**
 * `python` of images whose Dockerfile installed Flask. The interpreter runs whatever it is given.
 *
 * Knowingly different: the packages are laid out when it first runs, not in a layer of the image.
 */
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { python } from '../python/index.ts';
import { PACKAGES, canonical } from '../python/packages/catalog.ts';
import { python2 } from './python2.ts';

export function* pythonWithFlask(start: ProcessStart): Sys<number> {
  yield* layOut(start);
  return yield* python(start);
}

/** The same in an image of Python 2. */
export function* python2WithFlask(start: ProcessStart): Sys<number> {
  yield* layOut(start);
  return yield* python2(start);
}

function* layOut({ env, resume }: ProcessStart): Sys<void> {
  const version = (env['PYTHON_VERSION'] ?? '3.10.5').split('.').slice(0, 2).join('.');
  const folder = `/usr/local/lib/python${version}/site-packages`;
  if (resume !== undefined || (yield* sys.exists(`${folder}/flask`))) return;
  const wanted = ['flask'];
  for (const name of wanted) {
    const found = PACKAGES.get(name)!;
    for (const text of found.requires) {
      const other = canonical(/^[\w.-]+/.exec(text)![0]);
      if (!wanted.includes(other)) wanted.push(other);
    }
    for (const [file, text] of Object.entries(found.files)) {
      const path = `${folder}/${file}`;
      // Whoever may not write there has no Flask, as Python then says.
      if (!(yield* makeFolders(path))) return;
      yield* sys.attempt(sys.writeFile(path, text, 0o644));
    }
  }
}

function* makeFolders(path: string): Sys<boolean> {
  return !((yield* sys.attempt(sys.makeParents(path, 0o755))) instanceof SysError);
}
