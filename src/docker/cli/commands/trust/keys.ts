/**
 * `docker trust key` (docker/cli: cli/command/trust/key_generate.go, key_load.go, notary trustmanager):
 * signer key pairs. The private key is stored in ~/.docker/trust/private under the digest of the public key.
 */
import { goQuote } from '../../../../lib/go-compat/index.ts';
import { sha256 } from '@noble/hashes/sha2.js';
import { RandomStream, encodeUtf8, toBase64, toHex } from '../../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import {
  encryptedPem,
  newKey,
  publicInfo,
  readPrivateKey,
  type PrivateKey,
} from '../../../../lib/pki/index.ts';
import { configPath } from '../../config-file.ts';
import { CliError } from '../../errors.ts';
import { errnoText } from '../../files.ts';
import { askHidden, line, out, type Invocation } from '../../invocation.ts';

const PASSPHRASE = 'DOCKER_CONTENT_TRUST_REPOSITORY_PASSPHRASE';
const PASSPHRASE_LENGTH_MIN = 8;
const ATTEMPTS_MAX = 12;

/** The error message for an invalid key or signer name. */
export function signerNameFlaw(what: string, name: string): string | undefined {
  if (/^[a-z0-9][a-z0-9_-]*$/.test(name)) return undefined;
  const rule = 'must start with lowercase alphanumeric characters and can include "-" or "_"';
  return `${what} name ${goQuote(name)} ${rule} after the first character`;
}

/** Computes a key's ID: the digest of its public key as serialized by The Update Framework. */
function keyId(key: PrivateKey): string {
  const value = `{"private":null,"public":"${toBase64(publicInfo(key))}"}`;
  const type = key.kind === 'ec' ? 'ecdsa' : 'rsa';
  return toHex(sha256(encodeUtf8(`{"keytype":"${type}","keyval":${value}}`)));
}

/** Adds a `role:` header with the key's role to a PEM-encoded key, as notary does. */
function withRole(pem: string, role: string): string {
  return pem.replace('-----\n', `-----\nrole: ${role}\n\n`);
}

export function* generateKey({ name, flags, env }: Invocation): Sys<void> {
  const flaw = signerNameFlaw('key', name);
  if (flaw !== undefined) throw new CliError(flaw);
  const folder = flags.text('dir') || (yield* sys.getcwd());
  const path = `${folder.replace(/\/$/, '')}/${name}.pub`;
  if (yield* sys.exists(path))
    throw new CliError(`public key file already exists: ${goQuote(path)}`);
  yield* line(`Generating key for ${name}...`);
  const key = newKey(new RandomStream(0, toHex(yield* sys.random(32))), 'ec');
  try {
    yield* keepKey(env, key, name);
    const info = toBase64(publicInfo(key))
      .match(/.{1,64}/g)!
      .join('\n');
    const pem = `-----BEGIN PUBLIC KEY-----\n${info}\n-----END PUBLIC KEY-----\n`;
    yield* sys.writeFile(path, withRole(pem, name), 0o600);
  } catch (error) {
    throw new CliError(`failed to generate key for ${name}: ${reasonOf(error)}`);
  }
  yield* line(
    `Successfully generated and loaded private key. Corresponding public key available: ${path}`,
  );
}

export function* loadKey({ name: path, flags, env }: Invocation): Sys<void> {
  const name = flags.text('name');
  const flaw = signerNameFlaw('key', name);
  if (flaw !== undefined) throw new CliError(flaw);
  yield* line(`Loading key from ${goQuote(path)}...`);
  const refuse = (why: string) => new CliError(`refusing to load key from ${path}: ${why}`);
  const text = yield* sys.attempt(function* () {
    const { mode } = yield* sys.stat(path);
    if ((mode & 0o077) !== 0)
      throw refuse(`private key file ${path} must not be readable or writable by others`);
    return yield* sys.readText(path);
  });
  if (text instanceof SysError) throw refuse(`stat ${path}: ${errnoText(text)}`);
  const key = readPrivateKey(text);
  if (typeof key === 'string') {
    const hint = "to add a signer's public key use docker trust signer add";
    const why = `provided file ${path} is not a supported private key - ${hint}`;
    throw new CliError(`error importing key from ${path}: ${why}`);
  }
  try {
    yield* keepKey(env, key, name);
  } catch (error) {
    throw new CliError(`error importing key from ${path}: ${reasonOf(error)}`);
  }
  yield* line(`Successfully imported key from ${path}`);
}

function reasonOf(error: unknown): string {
  if (error instanceof CliError) return error.message;
  if (error instanceof SysError) return errnoText(error);
  throw error;
}

function* keepKey(env: Readonly<Record<string, string>>, key: PrivateKey, role: string): Sys<void> {
  const id = keyId(key);
  const passphrase = env[PASSPHRASE] || (yield* newPassphrase(role, id));
  let folder = configPath(env).replace(/\/config\.json$/, '');
  for (const part of ['', '/trust', '/private']) {
    folder += part;
    if (!(yield* sys.exists(folder))) yield* sys.mkdir(folder, 0o700);
  }
  const pem = withRole(encryptedPem(key, passphrase), role);
  yield* sys.writeFile(`${folder}/${id}.key`, pem, 0o600);
}

/** Prompts for a passphrase and its confirmation, retrying until they match. */
function* newPassphrase(role: string, id: string): Sys<string> {
  const what = `passphrase for new ${role} key with ID ${id.slice(0, 7)}: `;
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const given = yield* askHidden(`Enter ${what}`);
    if (given.length < PASSPHRASE_LENGTH_MIN) {
      if (yield* sys.isatty(0))
        yield* line(
          'Passphrase is too short. Please use a password manager to generate and store a good random passphrase.',
        );
      continue;
    }
    if ((yield* askHidden(`Repeat ${what}`)) === given) return given;
    yield* line('Passphrases do not match. Please retry.');
  }
  const words = 'maximum number of passphrase attempts exceeded';
  yield* out(words);
  throw new CliError(words);
}
