/** Modules of the standard library that are written in Python: the files of ../library, by their dotted names. */
import { SOURCE_MODULES } from '../importing.ts';
import TEXTS from '../texts.json' with { type: 'json' };

const FOLDER = 'library/';
for (const [path, text] of Object.entries(TEXTS))
  if (path.startsWith(FOLDER))
    SOURCE_MODULES.set(path.slice(FOLDER.length, -'.py'.length).replace(/\//g, '.'), text);
