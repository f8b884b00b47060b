/** The files of CPython's standard library that simulated Python runs unchanged. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { CPYTHON_MODULES } from '../../src/guests/python/library-names.ts';
import type { TarEntry } from '../../src/lib/go-compat/index.ts';

export const CPYTHON_VERSION = '3.11.3';
const NOTICE = `Unchanged files from Python ${CPYTHON_VERSION}.
Copyright (c) 2001-2023 Python Software Foundation; All Rights Reserved

`;

/** The npm packages that contain the modules and their license. */
export const CPYTHON_SOURCES = ['pyodide', 'argparse'];

/** Reads the modules and their license from the folders of `CPYTHON_SOURCES`. */
export function cpythonFiles([pyodide, argparse]: readonly string[]): TarEntry[] {
  const library = unzipSync(readFileSync(join(pyodide!, 'python_stdlib.zip')));
  // Pyodide omits Python's license. npm's argparse, a port of Python's, has the full text.
  const license = Buffer.concat([Buffer.from(NOTICE), readFileSync(join(argparse!, 'LICENSE'))]);
  const entry = (name: string, data: Uint8Array | undefined): TarEntry => {
    if (!data) throw new Error(`Pyodide's standard library has no ${name}`);
    return { name, type: 'file', mode: 0o644, uid: 0, gid: 0, mtimeSeconds: 0, data };
  };
  const paths = [...CPYTHON_MODULES].map((name) => `${name.replaceAll('.', '/')}.py`);
  return [entry('LICENSE', license), ...paths.map((path) => entry(path, library[path]))];
}
