/** openssl req and x509 -req: creating signing requests and certificates (`apps/req.c`, `apps/x509.c`). */
import { sys, SysError, type Sys } from '../../../kernel/index.ts';
import {
  certificatePem,
  constraintsExtension,
  authorityKeyExtension,
  isAttribute,
  makeCertificate,
  makeRequest,
  nameBytes,
  newKey,
  numberOf,
  privatePem,
  readCertificates,
  readRequest,
  samePublicKey,
  subjectKeyExtension,
  type Name,
} from '../../../../lib/pki/index.ts';
import type { Context } from '../../tool.ts';
import {
  ask,
  fail,
  loadKey,
  loadText,
  nowMs,
  randomStream,
  readArguments,
  store,
  storeAt,
  type Arguments,
} from './arguments.ts';
import { readExtensions, readSections } from './extensions.ts';
import { keyText } from './key-commands.ts';
import { nameText } from './text.ts';

const DAY_MS = 86_400_000;

const QUESTIONS: readonly (readonly [key: string, text: string, preset: string])[] = [
  ['C', 'Country Name (2 letter code)', 'AU'],
  ['ST', 'State or Province Name (full name)', 'Some-State'],
  ['L', 'Locality Name (eg, city)', ''],
  ['O', 'Organization Name (eg, company)', 'Internet Widgits Pty Ltd'],
  ['OU', 'Organizational Unit Name (eg, section)', ''],
  ['CN', 'Common Name (e.g. server FQDN or YOUR name)', ''],
  ['emailAddress', 'Email Address', ''],
];
const INTRODUCTION = `You are about to be asked to enter information that will be incorporated
into your certificate request.
What you are about to enter is what is called a Distinguished Name or a DN.
There are quite a few fields but you can leave some blank
For some fields there will be a default value,
If you enter '.', the field will be left blank.
-----
`;

/** Returns the subject from `-subj /C=AU/CN=x`, or from interactive prompts. */
function* subjectOf(tool: Context, args: Arguments): Sys<Name> {
  const given = args.values.get('subj');
  const name: [string, string][] = [];
  if (given === undefined) {
    yield* tool.say(INTRODUCTION);
    for (const [key, text, preset] of QUESTIONS) {
      const answer = yield* ask(tool, `${text} [${preset}]:`, false);
      const value = answer === '' ? preset : answer === '.' ? '' : answer;
      if (value !== '') name.push([key, value]);
    }
    if (!args.flags.has('x509')) yield* askExtras(tool);
    return name;
  }
  if (!given.startsWith('/'))
    return yield* fail(
      tool,
      `req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... ` +
        `where characters may be escaped by \\. This name is not in that format: '${given}'`,
    );
  for (const part of given.slice(1).split(/\/(?=[A-Za-z]+=)/)) {
    const equals = part.indexOf('=');
    const key = part.slice(0, equals);
    if (!isAttribute(key))
      yield* tool.say(`req: Skipping unknown subject name attribute "${key}"\n`);
    else if (equals < part.length - 1) name.push([key, part.slice(equals + 1)]);
  }
  return name;
}

/**
 * Prompts for a signing request's "extra" attributes (challenge password and company name), and discards the
 * answers, since CAs ignore them.
 */
function* askExtras(tool: Context): Sys<void> {
  yield* tool.say(
    "\nPlease enter the following 'extra' attributes\nto be sent with your certificate request\n",
  );
  yield* ask(tool, 'A challenge password []:', false);
  yield* ask(tool, 'An optional company name []:', false);
}

export function* req(tool: Context): Sys<number> {
  const args = yield* readArguments(
    tool,
    'new x509 nodes noenc sha256 sha512 batch utf8 noout verify text subject',
    'key out days subj passin passout newkey keyout addext in set_serial config extensions',
  );
  const { flags, values } = args;
  if (values.has('config') || values.has('extensions'))
    return yield* tool.notSimulated('req with a custom configuration file');
  if (flags.has('in')) return yield* showRequest(tool, args);
  const random = yield* randomStream();
  const keyFile = values.get('key');
  let key;
  if (keyFile === undefined) {
    const wanted = values.get('newkey') ?? 'rsa:2048';
    const size = /^rsa(?::(\d+))?$/.exec(wanted);
    if (!size || Number(size[1] ?? 2048) % 1024 !== 0)
      return yield* tool.notSimulated(`-newkey ${wanted}`);
    key = newKey(random, Number(size[1] ?? 2048));
    yield* tool.say('...+......+.+.....+++++*...+..+....+++++*..+...+++++\n-----\n');
    const plain = flags.has('nodes') || flags.has('noenc');
    const text = plain ? privatePem(key) : yield* keyText(tool, key, values.get('passout'));
    yield* storeAt(tool, values.get('keyout') ?? 'privkey.pem', text, 0o600);
  } else key = yield* loadKey(tool, keyFile, values.get('passin'));
  const subject = nameBytes(yield* subjectOf(tool, args));
  if (!flags.has('x509')) {
    if (values.has('addext')) return yield* tool.notSimulated('extensions in requests');
    yield* store(args, tool, makeRequest(subject, key));
    return 0;
  }
  const notBefore = yield* nowMs();
  const sections = readSections(values.get('addext') ?? '');
  const more = yield* readExtensions(tool, sections, '', key, key);
  const made = {
    serial: numberOf(random.bytes(20)) >> 1n,
    issuer: subject,
    subject,
    notBefore,
    notAfter: notBefore + Number(values.get('days') ?? 30) * DAY_MS,
    key,
    extensions: [
      subjectKeyExtension(key),
      authorityKeyExtension(key),
      constraintsExtension(true, true),
      ...more.slice(0, -2),
    ],
  };
  yield* store(args, tool, certificatePem(makeCertificate(made, key)));
  return 0;
}

function* showRequest(tool: Context, args: Arguments): Sys<number> {
  const file = args.values.get('in')!;
  const text = yield* loadText(tool, file, 'X509 request');
  const request = readRequest(text);
  if (!request) return yield* fail(tool, `Unable to load X509 request from file ${file}`);
  if (args.flags.has('text')) return yield* tool.notSimulated('req -text');
  if (args.flags.has('verify'))
    yield* tool.say(
      `Certificate request self-signature ${request.valid ? 'verify OK' : 'did not match the contents'}\n`,
    );
  if (args.flags.has('subject')) yield* tool.print(`subject=${nameText(request.subject)}\n`);
  if (!args.flags.has('noout')) yield* store(args, tool, text);
  return 0;
}

/** `x509 -req`: signs a request with a CA, or self-signs it. */
export function* signRequest(tool: Context, args: Arguments): Sys<number> {
  const { values } = args;
  const file = values.get('in');
  const request = readRequest(yield* loadText(tool, file, 'certificate request input'));
  if (!request) return yield* fail(tool, 'Unable to load X509 request');
  if (!request.valid)
    return yield* fail(tool, 'Certificate request self-signature did not match the contents');
  yield* tool.say(`Certificate request self-signature ok\nsubject=${nameText(request.subject)}\n`);
  const authority = values.get('CA');
  const ownKey = values.get('key') ?? values.get('signkey');
  if (authority === undefined && ownKey === undefined)
    return yield* fail(
      tool,
      'We need a private key to sign with, use -key or -CAkey or -CA with private key',
    );
  const passin = values.get('passin');
  const keyFile = authority === undefined ? ownKey! : (values.get('CAkey') ?? authority);
  const what = authority === undefined ? 'private key' : 'CA private key';
  const [ca] =
    authority === undefined
      ? []
      : readCertificates(yield* loadText(tool, authority, 'CA certificate'));
  if (authority !== undefined && !ca)
    return yield* fail(tool, `Could not read CA certificate from ${authority}`);
  const key = yield* loadKey(tool, keyFile, passin, what);
  if (ca && !samePublicKey(ca.key, key))
    return yield* fail(tool, 'CA certificate and CA private key do not match');
  const notBefore = yield* nowMs();
  const extfile = values.get('extfile');
  const text = extfile === undefined ? '' : yield* loadText(tool, extfile, 'extensions');
  const section = values.get('extensions') ?? '';
  const sections = readSections(text);
  if (!sections.has(section))
    return yield* fail(tool, `Error checking extension section ${section}`);
  const made = {
    serial: yield* nextSerial(tool, args),
    issuer: ca?.subjectBytes ?? request.subjectBytes,
    subject: request.subjectBytes,
    notBefore,
    notAfter: notBefore + Number(values.get('days') ?? 30) * DAY_MS,
    key: request.key,
    extensions: yield* readExtensions(tool, sections, section, request.key, key),
  };
  yield* store(args, tool, certificatePem(makeCertificate(made, key)));
  return 0;
}

/** Returns the next serial number, from the serial file stored next to the CA certificate. */
function* nextSerial(tool: Context, { flags, values }: Arguments): Sys<bigint> {
  const given = values.get('set_serial');
  if (given !== undefined) return BigInt(given);
  const fresh = numberOf((yield* randomStream()).bytes(20)) >> 1n;
  const file =
    values.get('CAserial') ??
    values
      .get('CA')
      ?.replace(/\.[^./]*$/, '')
      .concat('.srl');
  if (file === undefined) return fresh;
  const text = yield* sys.attempt(sys.readText(file));
  const known = text instanceof SysError ? undefined : /^[\da-f]+$/i.exec(text.trim())?.[0];
  if (known === undefined && !flags.has('CAcreateserial')) return fresh;
  const serial = known === undefined ? fresh : BigInt(`0x${known}`) + 1n;
  yield* storeAt(tool, file, `${serial.toString(16).toUpperCase().padStart(40, '0')}\n`, 0o644);
  return serial;
}
