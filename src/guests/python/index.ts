/** The programs in Python images. */
export { python } from './python';
export { pip, pythonModules } from './pip';
export { projectTool } from './uv';
export { virtualenv } from './sites';
