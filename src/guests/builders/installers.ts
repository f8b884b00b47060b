/**
 * Installers of other languages' packages, which stand there by name: PHP's extensions and Composer,
 * Rust's targets, Node's corepack.
 */
import { english } from '../../lib/base/index.ts';
import { sys, type Program, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { err, errNotSimulated, out, readIfThere, refuse, writeText } from './stand-in.ts';
import { compileError } from './native-dependencies.ts';

const wordsOf = ({ argv }: ProcessStart) => argv.slice(1).filter((arg) => !arg.startsWith('-'));

/** docker-php-ext-install and its relatives: an extension has a line in a file of settings. */
function* phpExtension(start: ProcessStart): Sys<number> {
  const tool = start.argv[0]!.replace(/.*\//, '');
  const folder = `${start.env['PHP_INI_DIR'] ?? '/usr/local/etc/php'}/conf.d`;
  const names = wordsOf(start).filter((word, i, all) => !/^\d+$/.test(word) || all[i - 1] !== '-j');
  if (tool === 'docker-php-ext-configure' || tool === 'docker-php-source') return 0;
  if (tool === 'pecl' && names.shift() !== 'install') return 0;
  for (const name of names) {
    const bare = name.replace(/-[\d.]+\w*$/, '');
    // Before 7.4, PHP bundled some of the libraries.
    const isBundled =
      /^(5|7\.[0-3])\./.test(start.env['PHP_VERSION'] ?? '') && /zip|mbstring/.test(bare);
    const error =
      tool.endsWith('-install') && !isBundled ? yield* compileError('php', bare) : undefined;
    if (error !== undefined) {
      yield* err(`configure: error: ${error}`);
      return 1;
    }
    if (tool === 'pecl') yield* out(`install ok: channel://pecl.php.net/${name}`);
    else yield* writeText(`${folder}/docker-php-ext-${bare}.ini`, `extension=${bare}\n`);
  }
  return 0;
}

function* composer(start: ProcessStart): Sys<number> {
  const [command = ''] = wordsOf(start);
  if (start.argv.includes('--version')) {
    yield* out('Composer version 2.6.5 2023-10-06 10:11:52');
    return 0;
  }
  if (
    !/^(install|update|require|dump-autoload|dumpautoload|create-project|clear-cache|self-update)$/.test(
      command,
    )
  )
    return yield* refuse('composer', `composer ${command}`);
  if (/^(install|update)$/.test(command) && (yield* readIfThere('composer.json')) === undefined) {
    yield* err(
      `Composer could not find a composer.json file in ${yield* sys.getcwd()}\nTo initialize a project, please create a composer.json file. See https://getcomposer.org/basic-usage`,
    );
    return 1;
  }
  yield* writeText('vendor/autoload.php', '<?php\n');
  yield* errNotSimulated(
    'composer: not simulated: the packages in vendor/ are placeholders\nGenerating autoload files',
  );
  return 0;
}

/** `corepack enable`: the other managers of Node's packages are there. */
function* corepack(start: ProcessStart): Sys<number> {
  const [command = '', ...names] = wordsOf(start);
  if (command !== 'enable') return 0;
  for (const name of names.length > 0 ? names : ['yarn', 'pnpm']) {
    const path = `/usr/local/bin/${name}`;
    if (!(yield* sys.exists(path))) yield* sys.writeFile(path, `#!drydock ${name}\n`, 0o755);
  }
  return 0;
}

/** Its subcommands change what a compiler could do. */
function* quiet(): Sys<number> {
  return 0;
}

/** `a2enmod rewrite`: what is on has a file in a folder of its own. */
function* apacheSwitch({ argv }: ProcessStart): Sys<number> {
  const [, way = '', kind = ''] = /a2(en|dis)(mod|site|conf)$/.exec(argv[0] ?? '') ?? [];
  const what = { mod: 'module', site: 'site', conf: 'conf' }[kind]!;
  const folder = `/etc/apache2/${kind === 'mod' ? 'mods' : kind === 'site' ? 'sites' : 'conf'}`;
  for (const word of argv.slice(1).filter((each) => !each.startsWith('-'))) {
    const name = word.replace(/\.conf$/, '');
    const file = `${name}.${kind === 'mod' ? 'load' : 'conf'}`;
    if (way === 'dis') yield* sys.attempt(sys.unlink(`${folder}-enabled/${file}`));
    else {
      yield* sys.makeDirectories(`${folder}-enabled`);
      yield* sys.attempt(
        sys.symlink(`../${folder.slice(13)}-available/${file}`, `${folder}-enabled/${file}`),
      );
    }
    const verb = way === 'en' ? 'Enabling' : `${what[0]!.toUpperCase()}${what.slice(1)}`;
    yield* out(way === 'en' ? `${verb} ${what} ${name}.` : `${verb} ${name} disabled.`);
  }
  yield* out('To activate the new configuration, you need to run:\n  service apache2 restart');
  return 0;
}

/** `apache2ctl` and `service apache2` in the php images, whose Apache reads its configuration once. */
function* apacheControl({ argv: [, ...args], env }: ProcessStart): Sys<number> {
  const command = args.join(' ');
  if (/^-D ?FOREGROUND$/.test(command))
    return yield* sys.exec('/usr/local/bin/apache2-foreground', ['apache2-foreground'], env);
  if (!/^(-k )?(reload|restart|graceful|configtest|-t)$/.test(command)) {
    yield* sys.sayNotSimulated(`not simulated: apache2ctl ${command} in a php image\n`);
    return 125;
  }
  yield* sys.notice(
    'apache2',
    english`Apache isn't reloaded, and its configuration isn't checked. Restart the container to apply a change.`,
  );
  return 0;
}

export const INSTALLERS: readonly (readonly [string, Program])[] = [
  ...['install', 'enable', 'configure'].map(
    (verb) => [`docker-php-ext-${verb}`, phpExtension] as const,
  ),
  ['docker-php-source', phpExtension],
  ['pecl', phpExtension],
  ['composer', composer],
  ['php-apachectl', apacheControl],
  ...['a2enmod', 'a2dismod', 'a2ensite', 'a2dissite', 'a2enconf', 'a2disconf'].map(
    (name) => [name, apacheSwitch] as const,
  ),
  // Settings that show nowhere here.
  ...(
    'locale-gen update-locale localedef add-apt-repository apt-key ' +
    'update-ca-certificates fc-cache setcap dirmngr'
  )
    .split(' ')
    .map((name) => [name, quiet] as const),
  ['rustup', quiet],
  ['corepack', corepack],
];
