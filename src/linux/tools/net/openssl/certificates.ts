/** openssl x509 and verify: inspecting certificates (`apps/x509.c`, `apps/verify.c`). */
import { sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { toHex } from '../../../../lib/base/index.ts';
import type { Sys } from '../../../kernel/index.ts';
import {
  certificatePem,
  checkChain,
  isIssuedBy,
  pem,
  publicInfo,
  readCertificates,
  type Certificate,
} from '../../../../lib/pki/index.ts';
import type { Context } from '../../tool.ts';
import { fail, loadText, nowMs, readArguments, store } from './arguments.ts';
import { signRequest } from './requests.ts';
import { certificateText, nameText, timeText } from './text.ts';

export function* x509(tool: Context): Sys<number> {
  const args = yield* readArguments(
    tool,
    'req noout text subject issuer dates startdate enddate serial fingerprint pubkey sha256 sha1 ' +
      'CAcreateserial',
    'in out days CA CAkey CAserial extfile extensions passin signkey key set_serial checkend',
  );
  if (args.flags.has('req')) return yield* signRequest(tool, args);
  const file = args.values.get('in');
  const [certificate] = readCertificates(yield* loadText(tool, file, 'certificate'));
  if (!certificate) {
    const from = file ?? '<stdin>';
    return yield* fail(tool, `Could not read certificate from ${from}\nUnable to load certificate`);
  }
  const ending = args.values.get('checkend');
  if (ending !== undefined) {
    const ends = (yield* nowMs()) + Number(ending) * 1000 > certificate.notAfter;
    yield* tool.print(`Certificate will ${ends ? '' : 'not '}expire\n`);
    return ends ? 1 : 0;
  }
  // Print the requested fields in the order of their options on the command line.
  for (const flag of args.flags) yield* tool.print(printed(certificate, flag, args.flags));
  if (!args.flags.has('noout')) yield* store(args, tool, certificatePem(certificate.bytes));
  return 0;
}

function printed(certificate: Certificate, flag: string, flags: ReadonlySet<string>): string {
  const { subject, issuer, notBefore, notAfter, serial, bytes, key } = certificate;
  const start = `notBefore=${timeText(notBefore)}\n`;
  const end = `notAfter=${timeText(notAfter)}\n`;
  switch (flag) {
    case 'text':
      return certificateText(certificate);
    case 'subject':
      return `subject=${nameText(subject)}\n`;
    case 'issuer':
      return `issuer=${nameText(issuer)}\n`;
    case 'dates':
      return start + end;
    case 'startdate':
      return start;
    case 'enddate':
      return end;
    case 'serial': {
      const digits = serial.toString(16).toUpperCase();
      return `serial=${digits.length % 2 === 1 ? '0' : ''}${digits}\n`;
    }
    case 'fingerprint': {
      const [name, digest] = flags.has('sha256')
        ? ['sha256', sha256(bytes)]
        : ['SHA1', sha1(bytes)];
      const hex = toHex(digest as Uint8Array).toUpperCase();
      return `${name as string} Fingerprint=${hex.match(/../g)!.join(':')}\n`;
    }
    case 'pubkey':
      return pem('PUBLIC KEY', publicInfo(key));
    default:
      return '';
  }
}

/** Runs `openssl verify`. The node trusts no CAs except those given explicitly. */
export function* verify(tool: Context): Sys<number> {
  const args = yield* readArguments(tool, 'verbose show_chain', 'CAfile untrusted purpose');
  const caFile = args.values.get('CAfile');
  const roots =
    caFile === undefined ? [] : readCertificates(yield* loadText(tool, caFile, 'certificate file'));
  const untrusted = args.values.get('untrusted');
  const between =
    untrusted === undefined
      ? []
      : readCertificates(yield* loadText(tool, untrusted, 'untrusted certificates'));
  const now = yield* nowMs();
  let status = 0;
  for (const file of args.operands) {
    const [certificate] = readCertificates(yield* loadText(tool, file, 'certificate file'));
    if (!certificate) return yield* fail(tool, `Could not read certificate file from ${file}`, 2);
    const why = problem(certificate, [certificate, ...between], roots, now);
    if (why === undefined) {
      yield* tool.print(`${file}: OK\n`);
      continue;
    }
    yield* tool.flush();
    yield* tool.say(
      `${nameText(certificate.subject)}\nerror ${why}\nerror ${file}: verification failed\n`,
    );
    status = 2;
  }
  return status;
}

function problem(
  certificate: Certificate,
  chain: readonly Certificate[],
  roots: readonly Certificate[],
  now: number,
): string | undefined {
  switch (checkChain(chain, roots, now, undefined)) {
    case undefined:
      return undefined;
    case 'expired':
      return '10 at 0 depth lookup: certificate has expired';
    case 'not yet valid':
      return '9 at 0 depth lookup: certificate is not yet valid';
    default:
      return isIssuedBy(certificate, certificate)
        ? '18 at 0 depth lookup: self-signed certificate'
        : '20 at 0 depth lookup: unable to get local issuer certificate';
  }
}
