/** The commands that people try first on an empty engine. They work before the rest of the CLI is downloaded. */
import { shortcut, type Command, type Group } from '../command';
import { containerLs } from './container/ls';
import { imageLs } from './image/ls';
import { systemInfo } from './system/info';
import { version } from './top/version';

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
