/** The commands that people try first on an empty engine. They work before the rest of the CLI is downloaded. */
import { shortcut, type Command, type Group } from '../command.ts';
import { containerLs } from './container/ls.ts';
import { imageLs } from './image/ls.ts';
import { systemInfo } from './system/info.ts';
import { version } from './top/version.ts';

const group = (name: string, ...commands: (Command | Group)[]): Group => ({
  kind: 'group',
  name,
  summary: '',
  commands,
});

export const startupRoot = group(
  'docker',
  version,
  shortcut('ps', containerLs),
  shortcut('images', imageLs),
  shortcut('info', systemInfo),
  // Also register the full command names, such as `container ls` for `ps`, because the differences between
  // Docker versions are looked up by full name.
  group('container', containerLs),
  group('image', imageLs),
  group('system', systemInfo),
);
