/** The file actions' commands, run in a container. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../../host/inline/index.ts';
import { commandOf, type FileAction } from './file-commands.ts';

const cluster = new InlineCluster({ nodes: 1 });
const run = (command: string) => cluster.exec('node1', command).stdout;
run('docker run -dit --name one alpine');

test.each(['/a', "/it's a $(b) *", '/"a"\\n!x;', '/tab\tand\nline', '/größe'])('%j', (path) => {
  const text = "-n 100% it's\t\\n $HOME\n";
  const act = (action: FileAction) => {
    const command = commandOf(action, 'one', { path, text, mode: 0o644, isDirectory: false });
    expect(command).not.toContain('\t');
    return run(command);
  };
  for (const action of ['edit', 'append', 'chmod'] as const) act(action);
  expect(act('read')).toBe(`${text}\n`);
  expect(run('docker exec one find / -maxdepth 1 -perm 664')).toBe(`${path}\n`);
  act('delete');
  expect(run('docker diff one')).toBe('');
});
