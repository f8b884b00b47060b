/** The programs in Python images. */
export { python } from './python.ts';
export { pip, pythonModules } from './pip.ts';
export { projectTool } from './uv.ts';
export { virtualenv } from './sites.ts';
