/**
 * `docker trust signer add` and `remove` (docker/cli: cli/command/trust/signer_add.go, signer_remove.go).
 * Both commands need a notary server.
 */
import { goQuote } from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import { notaryFailure, notaryReason } from '../../content-trust.ts';
import { CliError } from '../../errors.ts';
import { errnoText } from '../../files.ts';
import { err, line, type Invocation } from '../../invocation.ts';
import { signerNameFlaw } from './keys.ts';

/** The role that all signers of a repository share. */
const RESERVED = 'releases';

export function* addSigner({ flags, args }: Invocation): Sys<void> {
  const [name = '', ...repositories] = args;
  const flaw = signerNameFlaw('signer', name);
  if (flaw !== undefined) throw new CliError(flaw);
  if (name === RESERVED)
    throw new CliError(`${RESERVED} is a reserved keyword, please use a different signer name`);
  const files = flags.words('key');
  if (files.length === 0)
    throw new CliError('path to a public key must be provided using the `--key` flag');
  for (const file of files) yield* checkPublicKey(file);
  for (const repository of repositories) {
    yield* line(`Adding signer ${goQuote(name)} to ${repository}...`);
    yield* err(`${(yield* notaryFailure(repository)).message}\n\n`);
  }
  throw new CliError(`Failed to add signer to: ${repositories.join(', ')}`);
}

function* checkPublicKey(file: string): Sys<void> {
  const text = yield* sys.attempt(sys.readText(file));
  if (text instanceof SysError) {
    const why = `open ${file}: ${errnoText(text)}`;
    throw new CliError(`unable to read public key from file: ${why}`);
  }
  const label = /-----BEGIN ([A-Z0-9 ]+)-----/.exec(text)?.[1];
  if (label === 'PUBLIC KEY' || label === 'CERTIFICATE') return;
  const why =
    label === undefined
      ? 'no valid public key found'
      : `unsupported PEM block type ${goQuote(label)}, expected CERTIFICATE or PUBLIC KEY`;
  throw new CliError(`could not parse public key from file: ${file}: ${why}`);
}

export function* removeSigner({ args }: Invocation): Sys<void> {
  const [name = '', ...repositories] = args;
  for (const repository of repositories) {
    yield* line(`Removing signer ${goQuote(name)} from ${repository}...`);
    const why =
      name === RESERVED
        ? `${RESERVED} is a reserved keyword and cannot be removed`
        : `error retrieving signers for ${repository}: ${yield* notaryReason(repository)}`;
    yield* err(`${why}\n\n`);
  }
  throw new CliError(`Error removing signer from: ${repositories.join(', ')}`);
}
