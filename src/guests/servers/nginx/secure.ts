/**
 * Certificates: `ssl_certificate` and its key, and whom `proxy_ssl_verify` trusts, read at the start
 * (`ngx_http_ssl_module.c`, `ngx_event_openssl.c`).
 */
import { SysError, errnoText, sys, type Sys } from '../../../linux/kernel/index.ts';
import {
  readCertificates,
  readPrivateKey,
  samePublicKey,
  type ServerTls,
} from '../../../lib/pki/index.ts';
import { isOn, valueIn, type ProxyTls, type Scopes } from './settings.ts';
import { ConfigFault, faultAt, type Directive } from './syntax.ts';

export function* readServerTls(scopes: Scopes, listen: Directive): Sys<ServerTls> {
  const file = valueIn(scopes, 'ssl_certificate');
  if (file === undefined)
    throw faultAt('no "ssl_certificate" is defined for the "listen ... ssl" directive', listen);
  const keyFile = valueIn(scopes, 'ssl_certificate_key');
  if (keyFile === undefined)
    throw faultAt(`no "ssl_certificate_key" is defined for certificate "${file}"`, listen);
  if (valueIn(scopes, 'ssl_verify_client') === 'on')
    throw faultAt('not simulated: ssl_verify_client', listen);
  const certificate = yield* readPem(file, 'certificate');
  const key = readPrivateKey(yield* readPem(keyFile, 'certificate key'));
  const [first] = readCertificates(certificate);
  const noStart = '(SSL: error:0480006C:PEM routines::no start line:Expecting: ';
  if (!first)
    throw new ConfigFault(
      `cannot load certificate "${pathOf(file)}": PEM_read_bio_X509_AUX() failed ${noStart}TRUSTED CERTIFICATE)`,
    );
  if (typeof key === 'string')
    throw new ConfigFault(
      `cannot load certificate key "${pathOf(keyFile)}": PEM_read_bio_PrivateKey() failed ${noStart}ANY PRIVATE KEY)`,
    );
  if (!samePublicKey(first.key, key))
    throw new ConfigFault(
      `SSL_CTX_use_PrivateKey("${pathOf(keyFile)}") failed ` +
        '(SSL: error:05800074:x509 certificate routines::key values mismatch)',
    );
  return { certificate, clientRoots: undefined };
}

/** `proxy_ssl_verify`; without it any certificate will do. */
export function* readProxyTls(scopes: Scopes, pass: Directive): Sys<ProxyTls> {
  const verifies = isOn(scopes, 'proxy_ssl_verify');
  const file = valueIn(scopes, 'proxy_ssl_trusted_certificate');
  if (verifies && file === undefined && pass.args[0]!.startsWith('https:'))
    throw faultAt('no proxy_ssl_trusted_certificate for proxy_ssl_verify', pass);
  const roots = file === undefined ? [] : readCertificates(yield* readPem(file, 'certificate'));
  return { verifies, roots, name: valueIn(scopes, 'proxy_ssl_name') ?? '$proxy_host' };
}

const pathOf = (file: string) => (file.startsWith('/') ? file : `/etc/nginx/${file}`);

function* readPem(file: string, what: string): Sys<string> {
  const path = pathOf(file);
  const text = yield* sys.attempt(sys.readText(path));
  if (!(text instanceof SysError)) return text;
  const isDenied = text.errno === 'EACCES';
  throw new ConfigFault(
    `cannot load ${what} "${path}": BIO_new_file() failed (SSL: error:8000000${isDenied ? 'D' : '2'}:system library::` +
      `${errnoText(text.errno)}:calling fopen(${path}, r) error:${isDenied ? '10080002:BIO routines::system lib' : '10000080:BIO routines::no such file'})`,
    { kind: 'file-failed', path, errno: text.errno },
  );
}
