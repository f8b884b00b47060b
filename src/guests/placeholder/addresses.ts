/**
 * The addresses that the replaced app would listen on. The app's flags come first, then its settings, its
 * sources, its framework's default and `EXPOSE`. Published ports are the last resort, so that a wrong `-p` fails.
 */
import type { PlaceholderContainer, ReplacedApp } from '../../api/index.ts';
import { builtPorts, optionsOf } from '../builders/stand-in.ts';
import type { Settings } from './settings.ts';

export interface Address {
  readonly host: string;
  readonly port: number;
}

const ANY = '0.0.0.0';

/** Server commands, each with its default address and the variables that override its port and host. */
const SERVERS: readonly (readonly [
  command: RegExp,
  address: string,
  port?: string,
  host?: string,
])[] = [
  [/\buvicorn /, 'localhost:8000', 'UVICORN_PORT', 'UVICORN_HOST'],
  [
    /\b(gunicorn|daphne|hypercorn|runserver|artisan serve|fastapi dev|mkdocs serve)\b/,
    'localhost:8000',
  ],
  [/\bapache2/, '80'],
  [/\bphp-fpm/, '9000'],
  [/\bfastapi run\b/, '8000'],
  [/\bflask .*\brun\b/, 'localhost:5000', 'FLASK_RUN_PORT', 'FLASK_RUN_HOST'],
  [/\bstreamlit run\b/, '8501', 'STREAMLIT_SERVER_PORT', 'STREAMLIT_SERVER_ADDRESS'],
  [/\bjupyter\b/, 'localhost:8888', 'JUPYTER_PORT'],
  [/\bflower\b/, '5555', 'FLOWER_PORT'],
  [/\b(rails s|puma\b|next (dev|start))/, '3000', 'PORT', 'BINDING'],
];

const ADDRESS_FLAG =
  /^-[bhHpS]$|^--?(bind(ing)?|host(name)?|ip|port|urls|socket|http(Port|-port|-socket)?|(web\.)?listen(-address)?|addr(ess)?|server\.(port|address))$/;
/** Variables with which public images set their own port, such as `GF_SERVER_HTTP_PORT`. */
const IMAGE_PORT = /^PORT$|^SERVER_PORT$|(^|_)(HTTP|LISTEN|APACHE|WEBUI|CLIENT)_PORT(_NUMBER)?$/;
const SOURCE_PORTS = [
  /\.listen\(\s*(?:[^,()\n]{1,60}(?:\|\||\?\?)\s*)?['"]?(\d{2,5})\b/g,
  /\b(?:(?:app|server|http|api)_?)?port\b[^\d\n]{1,60}(\d{2,5})\b(?!\.)/gi,
];

/** Parses `PORT`, `HOST`, `HOST:PORT` or a URL. Any host but a loopback address means all interfaces. */
function parse(text = ''): Partial<Address> {
  const [, host, port] = /^(?:\w+:\/\/)?(.*?)(?:(?:^|:)(\d+))?\/?$/.exec(text) ?? [];
  return {
    ...((host || text.startsWith(':')) && {
      host: /^(localhost$|127\.|\[::1\])/.test(host!) ? '127.0.0.1' : ANY,
    }),
    ...(port && { port: Number(port) }),
  };
}

/** The address in a script's sources. A variable counts only if the sources read it. */
function inSources(sources: string, settings: Settings): Partial<Address> {
  const variables = sources.matchAll(
    /env[\w.]{0,10}[.[(]['"]?((?:(?:APP|SERVER|HTTP|API|NODE\w*)_)?PORT)\b/g,
  );
  const [port] = builtPorts([
    ...[...variables].flatMap(([, name]) => settings.get(name!) ?? []),
    ...SOURCE_PORTS.flatMap((pattern) => [...sources.matchAll(pattern)].map((found) => found[1]!)),
  ]);
  const flask = /\bFlask\(/.test(sources) ? /\bapp\.run\(([^)]*)/.exec(sources)?.[1] : undefined;
  const isLocal =
    /\.(listen|run)\([^()\n]{0,80}['"](localhost|127\.0\.0\.1)['"]/.test(sources) ||
    (flask !== undefined && !/host|0\.0\.0\.0|\*\*/.test(flask));
  return {
    ...(flask !== undefined && { port: 5000 }),
    ...parse(port),
    ...(isLocal && parse('localhost')),
  };
}

/** The app's addresses if it has no flags. */
function configured(
  app: ReplacedApp,
  command: string,
  settings: Settings,
  sources: string,
): Partial<Address>[] {
  const setting = (...keys: string[]) => keys.map((key) => settings.get(key)).find(Boolean);
  const [first, ...others] = app.ports.map(parse);
  if (app.kind === 'image') {
    const moved = [...settings].flatMap(([key, value]) =>
      IMAGE_PORT.test(key) || /^KAFKA_\w*LISTENERS$/.test(key)
        ? (value.match(/\d+(?=,|$)/g) ?? [])
        : [],
    );
    // With several ports, it isn't known which one a variable replaces.
    return (moved.length > 0 && others.length === 0 ? moved : [...app.ports, ...moved]).map(parse);
  }
  if (app.kind === 'compiled') {
    const urls = setting('URLS', 'ASPNETCORE_URLS', 'DOTNET_URLS', 'ASPNETCORE_HTTP_PORTS');
    if (urls) return urls.split(';').map(parse);
    // Java frameworks, whose archives have `files`, don't read PORT.
    const port = setting(
      'SERVER_PORT',
      'QUARKUS_HTTP_PORT',
      'MICRONAUT_SERVER_PORT',
      app.files ? '' : 'PORT',
    );
    const host = setting('SERVER_ADDRESS', 'QUARKUS_HTTP_HOST');
    return [
      { ...first, ...parse(port), ...parse(host) },
      ...others,
      parse(setting('MANAGEMENT_SERVER_PORT')),
    ];
  }
  if (/\bgunicorn\b/.test(command)) {
    const bind = /^bind\s*=\W*?['"]([\w.]*:\d+)/m.exec(sources)?.[1] ?? setting('PORT');
    if (bind !== undefined || /^bind\s*=/m.test(sources)) return [parse(bind)];
  }
  const [, address, port = '', host = ''] =
    SERVERS.find(([pattern]) => pattern.test(command)) ?? [];
  if (address) return [{ ...parse(address), ...parse(setting(port)), ...parse(setting(host)) }];
  const liveReload = /\blivereload\.createServer\(\)/i.test(sources) ? '35729' : '';
  return [inSources(sources, settings), parse(liveReload)];
}

export function addressesOf(
  app: ReplacedApp,
  argv: readonly string[],
  settings: Settings,
  sources: string,
  container: PlaceholderContainer | undefined,
): Address[] {
  const args = [...(settings.get('GUNICORN_CMD_ARGS')?.split(' ') ?? []), ...argv];
  const { values, words } = optionsOf(args, ADDRESS_FLAG);
  const flags = [
    ...values.values(),
    ...(words.includes('runserver') ? words.filter((word) => /(^|:)\d+$/.test(word)) : []),
  ];
  const [first, ...others] = configured(app, argv.join(' '), settings, sources);
  // Proxies name each of their listeners, as in `--entrypoints.web.address=:80`.
  others.push(...args.map((arg) => parse(/^--[\w.-]+\.address=(:\d+)/.exec(arg)?.[1])));
  let main = { ...first };
  for (const flag of flags) main = { ...main, ...parse(flag.split(';')[0]) };
  const { exposed = [], expected = [] } = container ?? {};
  // The ports of an image that Drydock lacks aren't known, so it listens wherever it's expected to.
  const isUnknown = app.kind === 'image' && app.ports.length === 0;
  const guesses = isUnknown
    ? [...exposed, ...expected]
    : main.port
      ? []
      : exposed.length > 0
        ? exposed
        : expected;
  const options = [...argv, settings.get('JAVA_TOOL_OPTIONS'), settings.get('NODE_OPTIONS')].join(
    ' ',
  );
  const debug = /(?:jdwp\S*address|--inspect)=([\w.*:]+)/.exec(options)?.[1];
  return [main, ...others, parse(debug), ...guesses.map((port) => ({ ...main, ...parse(port) }))]
    .map(({ host = ANY, port = 0 }) => ({ host, port }))
    .filter(
      ({ port }, i, all) =>
        port > 0 && port < 65_536 && all.findIndex((each) => each.port === port) === i,
    );
}
