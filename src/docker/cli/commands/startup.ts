/** The commands that people try first on an empty engine. They run without deferred code. */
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
  // The groups give the shortcuts their full names, under which releases list their changes.
  group('container', containerLs),
  group('image', imageLs),
  group('system', systemInfo),
);
