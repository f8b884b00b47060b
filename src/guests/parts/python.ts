/** The programs in Python images. */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { pip, projectTool, python, pythonModules, virtualenv } from '../python/index.ts';
import { python2WithFlask, pythonWithFlask } from '../servers/python-with-flask.ts';
import { python2 } from '../servers/python2.ts';

export const programs: ProgramTable = new Map<string, Program>([
  ['python3', python],
  ['pip', pip],
  ['virtualenv', virtualenv],
  ['uv', projectTool],
  ['uvx', projectTool],
  ['poetry', projectTool],
  ['pipenv', projectTool],
  ['python2', python2],
  ['python-with-flask', pythonWithFlask],
  ['python2-with-flask', python2WithFlask],
  ['python-modules', pythonModules],
]);
