/**
 * `--systemd`, `--install`: a systemd unit that starts the backend with the current command line. Every user can
 * read a unit's settings, with `systemctl show`, so a proxy's password goes into a file that only root can read.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { PRIVATE, replaceFileSync } from '../host/node/write-file.ts';

export interface Call {
  /** The program and its arguments. */
  readonly command: readonly string[];
  readonly folder: string;
  /** Variables for the service, as `NAME=value`. */
  readonly environment?: readonly string[];
}

export const SERVICE_FILES = {
  unit: '/etc/systemd/system/drydock.service',
  secrets: '/etc/drydock/proxy.env',
};

const FLAGS = ['--systemd', '--install'];

export const hasLogin = (variable: string): boolean => /^https_proxy=.*@/i.test(variable);

export function unitOf({ command, folder, environment = [] }: Call, files = SERVICE_FILES): string {
  const words = command.filter((word) => !FLAGS.includes(word)).map(quoted);
  const settings = environment
    .filter((each) => !hasLogin(each))
    // Unlike a command line, this setting doesn't expand `$`.
    .map((each) => `Environment=${quoted(each).replaceAll('$$', '$')}\n`);
  if (environment.some(hasLogin)) settings.push(`EnvironmentFile=${files.secrets}\n`);
  return `[Unit]
Description=Drydock: Docker Swarm clusters for a class
After=network.target

[Service]
ExecStart=${words.join(' ')}
WorkingDirectory=${folder.replaceAll('%', '%%')}
${settings.join('')}# Stop only the server process, so that clusters keep running across a restart.
KillMode=process
Restart=on-failure
RestartSec=2
TasksMax=infinity

[Install]
WantedBy=multi-user.target
`;
}

/** Writes the service's files, and returns their paths. */
export function writeService(call: Call, files = SERVICE_FILES): string[] {
  const secrets = (call.environment ?? []).filter(hasLogin);
  if (secrets.length > 0) writeSecrets(files.secrets, secrets);
  replaceFileSync(files.unit, unitOf(call, files));
  if (secrets.length > 0) return [files.secrets, files.unit];
  rmSync(files.secrets, { force: true });
  return [files.unit];
}

/** Moves a proxy's password out of a unit that version 1.4.0 wrote. Returns whether there was one. */
export function movePassword(files = SERVICE_FILES): boolean {
  if (!existsSync(files.unit)) return false;
  const secrets: string[] = [];
  const unit = readFileSync(files.unit, 'utf8').replace(
    /^Environment=(?:"((?:[^"\\\n]|\\.)*)"|(\S*))\n/gm,
    (line, inQuotes: string | undefined, bare: string) => {
      const variable = (inQuotes?.replace(/\\(.)/g, '$1') ?? bare).replaceAll('%%', '%');
      if (!hasLogin(variable)) return line;
      secrets.push(variable);
      return secrets.length === 1 ? `EnvironmentFile=${files.secrets}\n` : '';
    },
  );
  if (secrets.length === 0) return false;
  writeSecrets(files.secrets, secrets);
  replaceFileSync(files.unit, unit);
  return true;
}

/** Writes variables by the rules for `EnvironmentFile` in systemd.exec(5). */
function writeSecrets(path: string, variables: readonly string[]): void {
  const lines = variables.map(
    (each) => `${each.replace(/["\\`$]/g, '\\$&').replace('=', '="')}"\n`,
  );
  replaceFileSync(path, lines.join(''), PRIVATE);
}

/** Quotes a word by the command line rules of systemd.service(5). */
function quoted(word: string): string {
  const text = word.replaceAll('%', '%%').replaceAll('$', '$$$$');
  return /^[\w@%+=:,./$-]+$/.test(text) ? text : `"${text.replace(/["\\]/g, '\\$&')}"`;
}
