/** The directives that httpd accepts without their effect, and that therefore raise a notice. */
import { WITHOUT_EFFECT } from './directives.ts';
import { isLocal } from './local.ts';
import type { Directive } from './syntax.ts';

/** Directives that are read outside of the tables, or that only tune the server. */
const SILENT = new Set(
  `user group pidfile defaultruntimedir listenbacklog maxrequestworkers maxclients maxkeepaliverequests typesconfig
  enablemmap enablesendfile mutex scoreboardfile coredumpdirectory extendedstatus acceptfilter serverlimit startservers
  minsparethreads maxsparethreads minspareservers maxspareservers threadsperchild threadlimit maxconnectionsperchild
  maxrequestsperchild maxmemfree asyncrequestworkerfactor namevirtualhost sendbuffersize receivebuffersize
  threadstacksize proxyiobuffersize proxyreceivebuffersize balancergrowth scriptsock sslengine sslproxyengine
  sslcertificatefile sslcertificatekeyfile sslrandomseed sslsessioncache sslsessioncachetimeout sslsessiontickets
  sslpassphrasedialog sslcompression`.split(/\s+/),
);
/** Values that say what the simulated server does anyway. */
const AS_SIMULATED =
  /^(Timeout 300|KeepAliveTimeout \d+|(TraceEnable|ProxyRequests|ProxyVia|HostnameLookups|UseCanonicalName) off)$/i;
/** Options of `ProxyPass` that decide how it waits and keeps connections. */
const WORKER_OPTION = /^(\w*timeout|\w+reuse|s?max|ttl|acquire|ping)=/i;

function isIgnored({ name, args }: Directive): boolean {
  const plain = name.toLowerCase();
  if (plain === 'listen') return /^(127\.|localhost)/.test(args[0] ?? '');
  if (isLocal(plain) || SILENT.has(plain) || AS_SIMULATED.test(`${name} ${args[0]}`)) return false;
  return WITHOUT_EFFECT.has(plain) || plain.startsWith('ssl');
}

export const ignoredIn = (list: readonly Directive[]): string[] =>
  list.flatMap((directive) => {
    const { name, args, block } = directive;
    if (block) return ignoredIn(block);
    return isIgnored(directive)
      ? name
      : args.filter((arg) => /^(Proxy|Balancer)/i.test(name) && WORKER_OPTION.test(arg));
  });

/** A `.htaccess` is read for each request, when it is too late to refuse a directive. */
export const ignoredOverrides = (list: readonly Directive[]): string[] =>
  list.flatMap(({ name, block }) => {
    if (block && /^<(files(match)?|limit(except)?)$/i.test(name)) return ignoredOverrides(block);
    return isLocal(name) || SILENT.has(name.toLowerCase()) ? [] : name.replace('<', '');
  });
