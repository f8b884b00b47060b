/** ssh client authentication: keys first, then a password (OpenSSH `sshconnect2.c`). Also sshpass. */
import { decodeUtf8, fromBase64, toBase64 } from '../../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../../kernel/index.ts';
import { findProgram } from '../../system/running.ts';
import type { Context, Options, Tool } from '../../tool.ts';
import { frame, nextFrame, type Frame, type SshRequest } from './frames.ts';

const HOST_KEY = '/etc/ssh/ssh_host_ed25519_key';
/**
 * The environment variable in which sshpass passes the password to ssh. Real sshpass instead runs ssh in a
 * pseudo-terminal and types the password at the prompt.
 */
const GIVEN_PASSWORD = 'SSHPASS_PASSWORD';
/** Maximum number of password prompts: the default of ssh's NumberOfPasswordPrompts. */
const PROMPTS = 3;

/**
 * True when running directly on a node rather than in a container. A node is recognized by its ssh host key,
 * which, unlike a key made by ssh-keygen, has no `.pub` file next to it.
 */
export function* isMachine(): Sys<boolean> {
  return (yield* sys.exists(HOST_KEY)) && !(yield* sys.exists(`${HOST_KEY}.pub`));
}

/** Offset of the public key's length field in a private key file without a passphrase (`PROTOCOL.key`). */
const PUBLIC_AT = 39;

function* publicHalves(paths: readonly string[]): Sys<string[]> {
  const keys: string[] = [];
  for (const path of paths) {
    const text = yield* sys.attemptExcept(sys.readText(path), 'EINTR');
    if (text instanceof SysError) continue;
    const bytes = fromBase64(text.replace(/-----.*-----|\s/g, ''));
    if (!bytes || bytes.length < PUBLIC_AT + 4) continue;
    const length = new DataView(bytes.buffer, bytes.byteOffset).getUint32(PUBLIC_AT);
    keys.push(toBase64(bytes.subarray(PUBLIC_AT + 4, PUBLIC_AT + 4 + length)));
  }
  return keys;
}

/** Prompts for a password on the terminal. Returns undefined if there is no terminal. */
function* askPassword(prompt: string): Sys<string | undefined> {
  const fd = yield* sys.attemptExcept(sys.open('/dev/tty', { read: true, write: true }), 'EINTR');
  if (fd instanceof SysError) return undefined;
  const before = yield* sys.tcgetattr(fd);
  yield* sys.tcsetattr(fd, { ...before, echo: false });
  yield* sys.write(fd, prompt);
  const line = decodeUtf8(yield* sys.read(fd));
  yield* sys.tcsetattr(fd, before);
  yield* sys.write(fd, '\n');
  yield* sys.close(fd);
  return line.replace(/\n$/, '');
}

/** The first value that `-o` gives to a setting, whose name is in lowercase. */
export const settingOf = ({ all }: Options, name: string): string | undefined =>
  all
    .map(([letter, text = '']) => (letter === 'o' ? text.split(/\s*[= ]\s*/) : []))
    .find(([key]) => key?.toLowerCase() === name)?.[1];

/** Authenticates and returns the server's last reply. */
export function* logIn(
  tool: Context,
  options: Options,
  fd: number,
  host: string,
  request: Omit<SshRequest, 'isTrusted'>,
): Sys<Frame | undefined> {
  const given = (letter: string) =>
    options.all.flatMap(([own, value]) => (own === letter ? [value!] : []));
  const setting = (name: string) => settingOf(options, name);
  const prefers = (method: string) => setting('preferredauthentications')?.includes(method) ?? true;
  function* send(proof: Partial<SshRequest>) {
    yield* sys.write(fd, frame('open', JSON.stringify({ ...request, ...proof })));
    return yield* nextFrame(fd);
  }
  const usual = ['rsa', 'ecdsa', 'ed25519'].map((type) => `${tool.env['HOME']}/.ssh/id_${type}`);
  const files = given('i').length > 0 ? given('i') : usual;
  let answer = yield* send(
    prefers('publickey') ? { isTrusted: yield* isMachine(), keys: yield* publicHalves(files) } : {},
  );
  if (!prefers('password') || setting('batchmode') === 'yes') return answer;
  const known = tool.env[GIVEN_PASSWORD];
  for (let i = 0; i < (known === undefined ? PROMPTS : 1); i++) {
    if (answer?.kind !== 'refused' || !decodeUtf8(answer.body).includes('password')) break;
    if (i > 0) yield* tool.say('Permission denied, please try again.\r\n');
    answer = yield* send({
      password: known ?? (yield* askPassword(`${request.user}@${host}'s password: `)) ?? '',
    });
  }
  return answer;
}

function* runSshpass(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({ short: 'p:f:e', posix: true });
  const file = values.get('f');
  const password =
    values.get('p') ??
    (flags.has('e') ? tool.env['SSHPASS'] : undefined) ??
    (file === undefined ? undefined : (yield* sys.readText(file)).split('\n')[0]);
  if (password === undefined || operands.length === 0)
    return yield* tool.notSimulated('without a command, or without one of -p, -f and -e');
  const path = yield* findProgram(tool.env, operands[0]!);
  if (path === undefined)
    return yield* tool.fail('Failed to run command: No such file or directory', 3);
  return yield* sys.exec(path, operands, { ...tool.env, [GIVEN_PASSWORD]: password });
}

export const sshpass: Tool = { name: 'sshpass', run: runSshpass };
