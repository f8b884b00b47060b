import { expect, it } from 'vitest';
import { unitOf } from './systemd';

it('starts the backend as it was called, and leaves its clusters alone at the end', () => {
  const command = [
    '/usr/bin/node',
    '/opt/a b/start.mjs',
    '--systemd',
    '--install',
    '--public',
    'https://a/%20$',
  ];
  const unit = unitOf({ command, folder: '/etc' });
  expect(unit).toContain(
    'ExecStart=/usr/bin/node "/opt/a b/start.mjs" --public https://a/%%20$$\n',
  );
  expect(unit).toContain('\nKillMode=process\n');
});
