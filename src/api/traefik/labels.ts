/**
 * The labels that Traefik can decode (`pkg/config/dynamic`). One bad label makes it skip the whole container.
 *
 * Known differences: each major version accepts the fields of its latest release, and TCP and UDP labels aren't
 * checked.
 */
import { parseBoolean, parseInteger } from '../../lib/go-compat/index.ts';

/**
 * Each line has a struct's path and its fields. `*` is a name that the user chooses, `?` allows the struct as a
 * label of its own, and `+` marks what only version 3 has. A field's type is text, unless it's `bool`, `int`, or
 * `any`, which isn't checked.
 */
const FIELDS = `
enable:bool
Docker network lbswarm:bool +allownonrunning:bool
Swarm network lbswarm:bool
http serverstransports:any
http.routers.*? entrypoints middlewares service rule priority:int +rulesyntax +observability:any \
+parentrefs
http.routers.*.TLS? options certresolver domains:any
http.services.*? +middlewares weighted:any mirroring:any failover:any
http.services.*.loadbalancer passhostheader:bool serverstransport responseforwarding:any \
+strategy +passivehealthcheck:any
http.services.*.loadbalancer.Server scheme port +url +weight:int +preservepath:bool
http.services.*.loadbalancer.Sticky?
http.services.*.loadbalancer.Sticky.Cookie? name secure:bool httponly:bool samesite +maxage:int \
+path +domain
http.services.*.loadbalancer.healthcheck scheme path method port:int interval timeout hostname \
followredirects:bool headers:any +mode +status:int +unhealthyinterval
http.middlewares.*? errors:any ratelimit:any forwardauth:any inflightreq:any buffering:any \
circuitbreaker:any compress:any passtlsclientcert:any contenttype:any digestauth:any plugin:any \
+grpcweb:any +encodedcharacters:any
http.middlewares.*.AddPrefix prefix
http.middlewares.*.StripPrefix prefixes forceslash:bool
http.middlewares.*.StripPrefixRegex regex
http.middlewares.*.ReplacePath path
http.middlewares.*.ReplacePathRegex regex replacement
http.middlewares.*.Chain middlewares
http.middlewares.*.IPWhiteList sourcerange ipstrategy:any
http.middlewares.*.IPAllowList sourcerange ipstrategy:any +rejectstatuscode:int
http.middlewares.*.RedirectRegex regex replacement permanent:bool
http.middlewares.*.RedirectScheme scheme port permanent:bool
http.middlewares.*.BasicAuth users usersfile realm removeheader:bool headerfield
http.middlewares.*.Retry attempts:int initialinterval +timeout +maxrequestbodybytes +status \
+disableretryonnetworkerror:bool +retrynonidempotentmethod:bool
http.middlewares.*.Headers customrequestheaders:any customresponseheaders:any \
sslproxyheaders:any accesscontrolallowcredentials:bool accesscontrolallowheaders \
accesscontrolallowmethods accesscontrolalloworiginlist accesscontrolalloworiginlistregex \
accesscontrolexposeheaders accesscontrolmaxage:int addvaryheader:bool allowedhosts \
hostsproxyheaders stsseconds:int stsincludesubdomains:bool stspreload:bool forcestsheader:bool \
framedeny:bool customframeoptionsvalue contenttypenosniff:bool browserxssfilter:bool \
custombrowserxssvalue contentsecuritypolicy +contentsecuritypolicyreportonly publickey \
referrerpolicy permissionspolicy featurepolicy isdevelopment:bool sslredirect:bool \
ssltemporaryredirect:bool sslhost sslforcehost:bool`;

interface Field {
  readonly name: string;
  readonly type: string;
  readonly isNew: boolean;
  readonly mayBeEmpty: boolean;
  readonly fields: Map<string, Field>;
}

function fieldIn(fields: Field['fields'], word: string): Field {
  const [, plus, name = '', mark, type = 'text'] = /^(\+)?([\w*]+)(\?)?(?::(\w+))?$/.exec(word)!;
  const key = name.toLowerCase();
  if (!fields.has(key))
    fields.set(key, { name, type, isNew: !!plus, mayBeEmpty: !!mark, fields: new Map() });
  return fields.get(key)!;
}

const ROOT: Field['fields'] = new Map();
for (const line of FIELDS.trim().split('\n')) {
  const [path = '', ...words] = line.split(' ');
  const fields = path.split('.').reduce((parent, word) => fieldIn(parent, word).fields, ROOT);
  for (const word of words) fieldIn(fields, word);
}

export const isTrue = (value: string) => parseBoolean(value) === true;

function valueError({ name, type, fields, mayBeEmpty }: Field, written: string, value: string) {
  if (fields.size > 0 && !mayBeEmpty)
    return `${written} cannot be a standalone element (type *dynamic.${name})`;
  const parsed = type === 'bool' ? parseBoolean(value) : type === 'int' && parseInteger(value, 0);
  return typeof parsed === 'object' ? parsed.message : undefined;
}

/** The error for a label such as `traefik.http.routers.web.rule`, if Traefik can't decode it. */
export function labelError(label: string, value: string, major: 2 | 3): string | undefined {
  const words = label.split('.').slice(1);
  let fields = ROOT;
  for (const [i, word] of words.entries()) {
    const field = fields.get('*') ?? fields.get(word.toLowerCase().replace(/\[\d+\]$/, ''));
    if (!field || (field.isNew && major === 2)) return `field not found, node: ${word}`;
    if (field.type === 'any') return undefined;
    if (i === words.length - 1) return valueError(field, word, value);
    if (field.fields.size === 0)
      return `invalid node ${word}: ${field.type === 'text' ? 'string' : field.type}`;
    ({ fields } = field);
  }
  return undefined;
}

/** The options of a router, service or middleware, by their lowercase paths. */
export type Settings = ReadonlyMap<string, string>;

/** Groups the labels of one kind by name: `traefik.http.routers.web.rule` is the `rule` of `web`. */
export function namedIn(
  labels: Readonly<Record<string, string>>,
  kind: 'routers' | 'services' | 'middlewares',
): Map<string, Settings> {
  const found = new Map<string, Map<string, string>>();
  for (const [label, value] of Object.entries(labels)) {
    const [, own = '', name = '', option = ''] =
      /^traefik\.http\.(\w+)\.([^.]+)\.(.+)$/i.exec(label) ?? [];
    if (own.toLowerCase() === kind)
      found.set(
        name,
        (found.get(name) ?? new Map<string, string>()).set(option.toLowerCase(), value),
      );
  }
  return found;
}
