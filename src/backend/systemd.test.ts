import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { movePassword, unitOf, writeService } from './systemd.ts';

it('starts the backend with the same command line, and leaves its clusters running when it stops', () => {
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

const NO_PROXY = 'NO_PROXY=a.test, b.test';
const environment = [
  NO_PROXY,
  'HTTPS_PROXY=http://me:$%40@proxy.test',
  'https_proxy=me:"a b"@proxy.test',
];
const SECRETS =
  'HTTPS_PROXY="http://me:\\$%40@proxy.test"\nhttps_proxy="me:\\"a b\\"@proxy.test"\n';
const call = { command: ['node'], folder: '/', environment };
const read = (path: string) => readFileSync(path, 'utf8');

function ownFiles() {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-unit-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return { unit: join(folder, 'drydock.service'), secrets: join(folder, 'drydock/proxy.env') };
}

function expectProtected(files: ReturnType<typeof ownFiles>): void {
  expect(read(files.unit)).toContain(
    `\nEnvironment="${NO_PROXY}"\nEnvironmentFile=${files.secrets}\n#`,
  );
  expect(read(files.unit)).not.toContain('me:');
  expect(read(files.secrets)).toBe(SECRETS);
  if (process.platform !== 'win32') expect(statSync(files.secrets).mode & 0o777).toBe(0o600);
}

it("keeps a proxy's password in a file that only root can read, for as long as there is one", () => {
  const files = ownFiles();
  mkdirSync(dirname(files.secrets));
  writeFileSync(files.secrets, '', { mode: 0o644 });
  writeService(call, files);
  expectProtected(files);
  writeService({ ...call, environment: ['HTTPS_PROXY=http://proxy.test/%20$'] }, files);
  expect(read(files.unit)).toContain('\nEnvironment=HTTPS_PROXY=http://proxy.test/%%20$\n#');
  expect(existsSync(files.secrets)).toBe(false);
});

it('moves the password out of a unit of version 1.4.0, and changes nothing else', () => {
  const files = ownFiles();
  expect(movePassword(files)).toBe(false);
  const older = String.raw`Environment=HTTPS_PROXY=http://me:$%%40@proxy.test
Environment="https_proxy=me:\"a b\"@proxy.test"`;
  const wanted = `${unitOf(call, files)}# The operator's note\n`;
  writeFileSync(
    files.unit,
    wanted.replace(/^EnvironmentFile.*/m, () => older),
  );
  expect([movePassword(files), movePassword(files)]).toEqual([true, false]);
  expectProtected(files);
  expect(read(files.unit)).toBe(wanted);
});
