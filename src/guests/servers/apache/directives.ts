/** Which directives there are, where they may stand, and how many arguments they take (`server/config.c`). */
import { wordTable } from '../../../lib/base/index.ts';
import { ARGUMENTS, KNOWN } from './known-directives.ts';
import { faultAt, type Directive } from './syntax.ts';

interface Known {
  readonly module: string;
  readonly where: string;
  readonly override: string;
}

const TABLE: Readonly<Record<string, Known>> = wordTable(
  Object.fromEntries(
    KNOWN.trim()
      .split('\n')
      .flatMap((line) => {
        const [head = '', names = ''] = line.split(': ');
        const [module = '', where = '', override = ''] = head.split(' ');
        return names.split(' ').map((name) => [name.toLowerCase(), { module, where, override }]);
      }),
  ),
);

const COUNTS: Readonly<Record<string, readonly [string, string]>> = wordTable(
  Object.fromEntries(
    ARGUMENTS.trim()
      .split('\n')
      .map((line) => {
        const [, name = '', count = '', help = ''] = /^(\S+) (\S+) (.*)$/.exec(line)!;
        return [name.toLowerCase(), [count, help]];
      }),
  ),
);

const PHRASES: Readonly<Record<string, string>> = {
  1: 'takes one argument',
  2: 'takes two arguments',
  12: 'takes 1-2 arguments',
  23: 'takes two or three arguments',
  123: 'takes one, two or three arguments',
  '+': 'requires at least one argument',
  '2+': 'requires at least two arguments',
};

const fits = (count: string, given: number) =>
  count === '+' ? given >= 1 : count === '2+' ? given >= 2 : count.includes(String(given));

export type Around = 'server' | '<VirtualHost' | '.htaccess' | (string & {});

/** Throws where the directive cannot stand there, or has too many arguments or too few. */
export function checkDirective(
  directive: Directive,
  modules: readonly string[],
  around: Around,
  overrides: readonly string[] = [],
): void {
  const { name, args } = directive;
  const known = TABLE[name.toLowerCase()];
  const isLoaded =
    known?.module === 'mpm'
      ? modules.some((one) => one.startsWith('mpm_'))
      : modules.includes(known?.module ?? '');
  if (!known || !isLoaded)
    throw faultAt(
      `Invalid command '${name}', perhaps misspelled or defined by a module not included in the server configuration`,
      directive,
    );
  const { where, override } = known;
  const isServer = around === 'server' || around === '<VirtualHost';
  const isRefused = around === '.htaccess' && !mayOverride(override, overrides);
  if ((isServer && where === 'section') || isRefused)
    throw faultAt(`${name} not allowed here`, directive);
  if (!isServer && where === 'server')
    throw faultAt(`${name} not allowed in ${around}> context`, directive);
  if (name.startsWith('<') && args.length === 0 && !/^<(Require|Else$)/i.test(name))
    throw faultAt(`${name}> directive requires additional arguments`, directive);
  const [count, help] = COUNTS[name.toLowerCase()] ?? [];
  if (count !== undefined && !fits(count, args.length))
    throw faultAt(`${name} ${PHRASES[count]}, ${help}`, directive);
}

function mayOverride(override: string, overrides: readonly string[]): boolean {
  if (override === '-') return false;
  return override === 'any' || overrides.includes('All') || overrides.includes(override);
}

/** Accepted, although no table applies them. `ignored.ts` says which of them raise a notice. */
export const WITHOUT_EFFECT: ReadonlySet<string> = new Set(
  `
  user group timeout keepalivetimeout maxkeepaliverequests passenv usecanonicalname
  defaultruntimedir
  usecanonicalphysicalport hostnamelookups traceenable enablemmap enablesendfile mutex pidfile
  scoreboardfile coredumpdirectory extendedstatus acceptfilter serverlimit startservers
  minsparethreads maxsparethreads minspareservers maxspareservers maxrequestworkers maxclients
  threadsperchild threadlimit maxconnectionsperchild maxrequestsperchild maxmemfree listenbacklog
  gracefulshutdowntimeout asyncrequestworkerfactor requestreadtimeout limitrequestline
  limitrequestfields limitrequestfieldsize httpprotocoloptions protocols protocolshonororder
  mergeslashes namevirtualhost sendbuffersize receivebuffersize threadstacksize errorlogformat
  setenviftimeout browsermatch browsermatchnocase addoutputfilterbytype deflatecompressionlevel
  deflatememlevel deflatewindowsize deflatebuffersize deflatefilternote indexignore adddescription
  addicon addiconbytype addiconbyencoding defaulticon headername readmename addalt addaltbytype
  addaltbyencoding addlanguage languagepriority forcelanguagepriority addencoding addcharset
  typesconfig proxyrequests proxyvia proxytimeout proxybadheader proxyiobuffersize
  proxyreceivebuffersize sslrandomseed sslsessioncache sslsessioncachetimeout sslprotocol
  sslciphersuite sslhonorciphersuite sslhonorcipherorder sslcompression sslsessiontickets
  sslpassphrasedialog sslproxyprotocol sslproxyciphersuite sslusestapling sslstaplingcache
  ssloptions sslopensslconfcmd registerhttpmethod balancergrowth authbasicauthoritative
  addinputfilter addoutputfilter scriptsock cgidscripttimeout
  limitinternalrecursion allowencodedslashes acceptpathinfo contentdigest rewriteoptions
  `
    .trim()
    .split(/\s+/),
);
