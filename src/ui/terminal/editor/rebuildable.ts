/** Installed packages and build output, which a project leaves behind when it moves. */
const FOLDERS = new Set(['node_modules', 'dist', '__pycache__', '.venv']);

export const isRebuildable = (path: string): boolean =>
  path.split('/').some((name) => FOLDERS.has(name));
