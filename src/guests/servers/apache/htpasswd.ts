/** The program `htpasswd`: lines with users and hashed passwords (`support/htpasswd.c`). */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { askSecret } from '../ask-secret.ts';
import { bcrypt, bcryptDigits } from '../bcrypt.ts';
import { hashedPassword, passwordFits } from '../password-hashes.ts';

const USAGE = `Usage:
	htpasswd [-cimBdpsDv] [-C cost] passwordfile username
	htpasswd -b[cmBdpsDv] [-C cost] passwordfile username password

	htpasswd -n[imBdps] [-C cost] username
	htpasswd -nb[mBdps] [-C cost] username password
`;

/** Undefined where the second one is another. */
function* passwordOf(flags: string, given: string | undefined): Sys<string | undefined> {
  if (given !== undefined) return given;
  if (flags.includes('i')) return decodeUtf8(yield* sys.read(0)).replace(/\n[^]*$/, '');
  if (flags.includes('v')) return yield* askSecret('Enter password: ');
  const password = yield* askSecret('New password: ');
  return (yield* askSecret('Re-type new password: ')) === password ? password : undefined;
}

function* say(text: string, code: number): Sys<number> {
  yield* sys.write(2, `${text}\n`);
  return code;
}

function* refuse(text: string): Sys<number> {
  yield* sys.sayNotSimulated(`${text}\n`);
  return 125;
}

export function* htpasswd(start: ProcessStart): Sys<number> {
  const words = start.argv.slice(1);
  let flags = '';
  while (/^-./.test(words[0] ?? '')) flags += words.shift()!.slice(1);
  const absent = /[dC25r]/.exec(flags)?.[0];
  if (absent !== undefined) return yield* refuse(`not simulated: htpasswd -${absent}`);
  const file = flags.includes('n') ? undefined : words.shift();
  const [user, given, ...rest] = words;
  const needsPassword = flags.includes('b') && !flags.includes('D');
  if (
    !user ||
    rest.length > 0 ||
    (given !== undefined) !== needsPassword ||
    /[^cimpsBDvnb]/.test(flags)
  ) {
    yield* sys.write(2, USAGE);
    return 2;
  }
  if (file === undefined) {
    const password = yield* passwordOf(flags, given);
    if (password === undefined) return yield* say('htpasswd: password verification error', 3);
    yield* sys.write(1, `${user}:${yield* hashed(password, flags)}\n\n`);
    return 0;
  }
  return yield* change(file, user, given, flags);
}

function* hashed(password: string, flags: string): Sys<string> {
  if (flags.includes('B'))
    return bcrypt(password, `$2y$05$${bcryptDigits(yield* sys.random(16))}`)!;
  const kind = flags.includes('s') ? 'sha1' : flags.includes('p') ? 'plain' : 'apr1';
  return hashedPassword(password, kind, yield* sys.random(8));
}

function* change(
  file: string,
  user: string,
  given: string | undefined,
  flags: string,
): Sys<number> {
  const text = flags.includes('c') ? '' : yield* sys.attempt(sys.readText(file));
  if (text instanceof SysError)
    return yield* say(`htpasswd: cannot modify file ${file}; use '-c' to create it`, 1);
  const lines = text.split('\n').filter((line) => line !== '');
  const at = lines.findIndex((line) => line.startsWith(`${user}:`));
  if (at < 0 && /[Dv]/.test(flags))
    return yield* say(`User ${user} not found`, flags.includes('v') ? 6 : 0);
  const password = flags.includes('D') ? '' : yield* passwordOf(flags, given);
  if (password === undefined) return yield* say('htpasswd: password verification error', 3);
  if (flags.includes('v')) {
    const fits = passwordFits(password, lines[at]!.slice(user.length + 1));
    if (fits === undefined) return yield* refuse('not simulated: htpasswd: this hash type');
    return fits
      ? yield* say(`Password for user ${user} correct.`, 0)
      : yield* say('password verification failed', 3);
  }
  const own = flags.includes('D') ? [] : [`${user}:${yield* hashed(password, flags)}`];
  const all = at < 0 ? [...lines, ...own] : lines.flatMap((line, i) => (i === at ? own : [line]));
  const done = yield* sys.attempt(
    sys.writeFile(file, all.map((line) => `${line}\n`).join(''), 0o644),
  );
  if (done instanceof SysError) return yield* say(`htpasswd: cannot create file ${file}`, 1);
  const verb = flags.includes('D') ? 'Deleting' : at < 0 ? 'Adding' : 'Updating';
  return yield* say(`${verb} password for user ${user}`, 0);
}
