/** The `php` program (`sapi/cli`). */
import { textOfBytes } from '../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { runScript } from './script.ts';
import { toBytes } from './texts.ts';
import { ownServer } from './web.ts';

const USAGE =
  'Usage: php [options] [-f] <file> [--] [args...]\n   php [options] -r <code> [--] [args...]\n   php [options] -S <addr>:<port> [-t docroot] [router]\n   php [options] -a\n';

// oxlint-disable-next-line max-lines-per-function -- one case for each option
export function* php(start: ProcessStart): Sys<number> {
  const args = start.argv.slice(1);
  let code: string | undefined;
  let folder: string | undefined;
  let address: string | undefined;
  let file: string | undefined;
  let checks = false;
  const settings = new Map<string, string>();
  const define = (text: string) => {
    const [name = '', ...value] = text.split('=');
    settings.set(name, value.length === 0 ? '1' : value.join('='));
  };
  const version = start.env['PHP_VERSION'] ?? '8.2.12';
  while (args[0]?.startsWith('-') === true && file === undefined) {
    const flag = args.shift()!;
    if (flag === '--') break;
    switch (flag) {
      case '-v':
      case '--version':
        yield* sys.write(
          1,
          `PHP ${version} (cli) (built: Nov 21 2023 17:37:13) (NTS)\nCopyright (c) The PHP Group\nZend Engine v${version.replace(/^8/, '4').replace(/^7/, '3')}, Copyright (c) Zend Technologies\n`,
        );
        return 0;
      case '-r':
        code = args.shift() ?? '';
        break;
      case '-f':
        file = args.shift();
        break;
      case '-S':
        address = args.shift() ?? '';
        break;
      case '-t':
        folder = args.shift();
        break;
      case '-l':
        checks = true;
        break;
      case '-d':
        define(args.shift() ?? '');
        break;
      case '-c':
        args.shift();
        break;
      case '-a':
        return yield* prompt(start);
      case '-m':
        code =
          'echo "[PHP Modules]\\n" . implode("\\n", (function () { $x = get_loaded_extensions(); sort($x); return $x; })()) . "\\n\\n[Zend Modules]\\n\\n";';
        break;
      case '-i':
        code = 'phpinfo();';
        break;
      case '-n':
        break;
      case '-h':
      case '--help':
        yield* sys.write(1, USAGE);
        return 0;
      default:
        if (flag.startsWith('-d')) {
          define(flag.slice(2));
          break;
        }
        yield* sys.sayNotSimulated(`php: not simulated: ${flag}\n`);
        return 125;
    }
  }
  if (address !== undefined) return yield* ownServer(start, address, folder, args[0]);
  if (code !== undefined)
    return (yield* runScript({
      file: 'Command line code',
      code: `<?php ${toBytes(code)}`,
      argv: args,
      settings,
      sapi: 'cli',
      env: start.env,
    })).code;
  file ??= args.shift();
  if (file === undefined) {
    const source = textOfBytes(yield* sys.readAll(0, { isHeld: true }));
    return (yield* runScript({
      file: 'Standard input code',
      code: source,
      settings,
      sapi: 'cli',
      env: start.env,
    })).code;
  }
  if (checks) {
    const { code: status } = yield* runScript({
      file,
      code: `<?php if (false) { include '${file}'; }`,
      sapi: 'cli',
      env: start.env,
    });
    yield* sys.write(1, `No syntax errors detected in ${file}\n`);
    return status;
  }
  return (yield* runScript({ file, argv: args, settings, sapi: 'cli', env: start.env })).code;
}

/** Without a terminal it reads all, and ends. */
function* prompt(start: ProcessStart): Sys<number> {
  yield* sys.write(1, 'Interactive shell\n\n');
  if (yield* sys.isatty(0)) {
    yield* sys.sayNotSimulated(
      'php: not simulated: the interactive shell (use -r to run a line of code)\n',
    );
    return 125;
  }
  const source = textOfBytes(yield* sys.readAll(0));
  return (yield* runScript({
    file: 'php shell code',
    code: `<?php ${source}`,
    sapi: 'cli',
    env: start.env,
  })).code;
}
