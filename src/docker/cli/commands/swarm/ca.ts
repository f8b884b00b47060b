/**
 * `docker swarm ca`: shows the root certificate; `--rotate` replaces it and waits for the
 * nodes.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import type { Node, SwarmInfo } from '../../../../api/index.ts';
import { encodeUtf8, toHex } from '../../../../lib/base/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { anyArgs, noArgs } from '../../command.ts';
import { get, post } from '../../client.ts';
import { CliError, notSimulated } from '../../errors.ts';
import { line } from '../../invocation.ts';
import { MessageDisplay } from '../../message-display.ts';
import { checkArguments } from '../../usage.ts';
import { readPemFile } from '../../values/pem-file.ts';
import { applyCaFlags, updateQuery } from './spec.ts';

export const swarmCa: Command = {
  kind: 'command',
  name: 'ca',
  usage: '[OPTIONS]',
  summary: 'Display and rotate the root CA',
  flags: [
    {
      name: 'ca-cert',
      type: 'pem-file',
      help: 'Path to the PEM-formatted root CA certificate to use for the new cluster',
    },
    {
      name: 'ca-key',
      type: 'pem-file',
      help: 'Path to the PEM-formatted root CA key to use for the new cluster',
    },
    {
      name: 'cert-expiry',
      type: 'duration',
      help: 'Validity period for node certificates (ns|us|ms|s|m|h) (default 2160h0m0s)',
      preset: '2160h0m0s',
    },
    {
      name: 'detach',
      short: 'd',
      type: 'bool',
      help: 'Exit immediately instead of waiting for the root rotation to converge',
    },
    {
      name: 'external-ca',
      type: 'external-ca',
      help: 'Specifications of one or more certificate signing endpoints',
    },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Suppress progress output' },
    {
      name: 'rotate',
      type: 'bool',
      help:
        'Rotate the swarm CA - if no certificate or key are provided, new ones will be ' +
        'generated',
    },
  ],
  args: anyArgs,
  *run({ flags, path, args }) {
    const texts = new Map<string, string>();
    for (const [name, file] of flags.pemFiles)
      texts.set(name, yield* readPemFile(path, name, file));
    const cert = texts.get('ca-cert') ?? '';
    const key = texts.get('ca-key') ?? '';
    // Check the positional arguments only now, so that errors in the PEM files are reported first. The real
    // client reads those files during flag parsing.
    checkArguments(path, { ...swarmCa, args: noArgs }, args);
    const swarm = yield* get<SwarmInfo>('/swarm');
    if (!flags.bool('rotate')) {
      for (const name of ['ca-cert', 'ca-key', 'cert-expiry', 'external-ca']) {
        if (flags.changed(name))
          throw new CliError(`\`--${name}\` flag requires the \`--rotate\` flag to update the CA`);
      }
      yield* printCa(swarm);
      return;
    }
    const external = flags.list('external-ca').length > 0;
    if (external && !flags.changed('ca-cert'))
      throw new CliError(
        "rotating to an external CA requires the `--ca-cert` flag to specify the external CA's cert " +
          '- to add an external CA with the current root CA certificate, use the `update` command ' +
          'instead',
      );
    if (flags.changed('ca-cert') && !external && !flags.changed('ca-key'))
      throw new CliError(
        'the --ca-cert flag requires that a --ca-key flag and/or --external-ca flag be provided as well',
      );
    if (external) throw notSimulated('external certificate authorities');
    applyCaFlags(swarm.Spec, flags, cert);
    const { CAConfig } = swarm.Spec;
    if (cert !== '') CAConfig.SigningCACert = cert;
    if (key !== '') CAConfig.SigningCAKey = key;
    if (cert === '' && key === '') CAConfig.ForceRotate = (CAConfig.ForceRotate ?? 0) + 1;
    yield* post('/swarm/update', { query: updateQuery(swarm.Version.Index), body: swarm.Spec });
    if (flags.bool('detach')) return;
    yield* rotation(flags.bool('quiet'));
    if (!flags.bool('quiet')) yield* printCa(yield* get<SwarmInfo>('/swarm'));
  },
};

function* printCa(swarm: SwarmInfo): Sys<void> {
  if (!swarm.TLSInfo?.TrustRoot) throw new CliError('No CA information available');
  yield* line(swarm.TLSInfo.TrustRoot.trim());
}

const DIGEST = 'desired root digest';
const CERTIFICATES = '  rotated TLS certificates';
const ROOTS = '  rotated CA certificates';

/** Polls every 200 ms until all nodes use the new root CA (progress/root_rotation.go). */
function* rotation(quiet: boolean): Sys<void> {
  const display = yield* MessageDisplay.onStdout();
  const show = function* (id: string, status: string, done?: number, total = 0): Sys<void> {
    const progress =
      done === undefined ? {} : { progress: { current: done, total, units: 'nodes' } };
    if (!quiet) yield* display.show({ id, status, ...progress });
  };
  // The last line's status is a single space, which keeps the progress bars aligned.
  for (const [id, status] of [
    [DIGEST, ''],
    [CERTIFICATES, ''],
    [ROOTS, ' '],
  ] as const)
    yield* show(id, status, 0);
  for (let done = false; ;) {
    const swarm = yield* get<SwarmInfo>('/swarm');
    if (done) return;
    const nodes = yield* get<Node[]>('/nodes');
    const { TrustRoot, CertIssuerPublicKey } = swarm.TLSInfo;
    const infos = nodes.map(({ Description }) => Description.TLSInfo);
    const issued = infos.filter((info) => info?.CertIssuerPublicKey === CertIssuerPublicKey).length;
    const trusting = infos.filter((info) => info?.TrustRoot === TrustRoot).length;
    const isOver = issued === nodes.length && !swarm.RootRotationInProgress;
    yield* show(DIGEST, `sha256:${toHex(sha256(encodeUtf8(TrustRoot)))}`, 0);
    yield* show(CERTIFICATES, '', issued, nodes.length);
    // Until all certificates have been issued, no node counts as trusting only the new root CA.
    yield* show(ROOTS, ' ', isOver ? trusting : 0, nodes.length);
    done = isOver && trusting === nodes.length;
    yield* sys.sleep(200_000);
  }
}
