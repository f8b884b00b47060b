/**
 * `edit PATH`: asks the page hosting the terminal to open a file or folder in its editor. This Drydock command
 * leaves the node unchanged. The request is not sent as a terminal escape sequence, because then any printed
 * text could open the editor.
 */
import { sys, type Sys } from '../../kernel/index.ts';
import type { Context, Tool } from '../tool.ts';

function* runEdit(tool: Context): Sys<number> {
  const [name = '.'] = tool.args;
  if (tool.args.length > 1) {
    yield* sys.write(2, 'usage: edit [FILE|DIRECTORY]\n');
    return 2;
  }
  const cwd = yield* sys.getcwd();
  const path = name.startsWith('/') ? name : `${cwd === '/' ? '' : cwd}/${name}`;
  if (yield* sys.edit(path.replace(/\/\.\//g, '/'))) return 0;
  yield* sys.write(2, 'edit: no terminal to show it beside\n');
  return 1;
}

export const edit: Tool = { name: 'edit', plainHelp: true, only: 'gnu', run: runEdit };
