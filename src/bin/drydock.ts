/** The installed package's command: `drydock`, `drydock serve` and so on. */
import { servePage } from './page';

declare const DRYDOCK_VERSION: string;

const USAGE = `Drydock: a Docker Swarm that you can see into and break, in a browser tab.

usage: drydock [--host ADDRESS] [--port PORT] [--no-open]
                        serves the page and opens it in the browser
       drydock serve    a headless cluster for docker clients and tests
       drydock real     the page on real engines; needs root on a Linux host
       drydock site     the page as files for your own web server, or as one file
       drydock labs     reads labs that you wrote, and proves that they can be solved

       drydock COMMAND --help    tells the rest
       drydock --version`;

/** Each subcommand is loaded on demand. */
async function main([word = '', ...rest]: readonly string[]): Promise<void> {
  if (word === 'serve') {
    const { serve } = await import('./serve/main');
    return serve(rest, 'drydock serve');
  }
  if (word === 'real') {
    const { real } = await import('../backend/real').catch(tellMissing);
    return real(rest, 'drydock real');
  }
  if (word === 'site') {
    const { writeSite } = await import('./site');
    return writeSite(rest);
  }
  if (word === 'labs') {
    const { verifyLabs } = await import('./labs/main');
    return verifyLabs(rest, 'drydock labs');
  }
  if (word === '--version' || word === '-v') return console.log(DRYDOCK_VERSION);
  if (word === '--help' || word === '-h' || word === 'help') return console.log(USAGE);
  if (word === '' || word.startsWith('-')) return servePage(process.argv.slice(2), USAGE);
  console.error(`drydock has no command "${word}"\n\n${USAGE}`);
  process.exitCode = 2;
}

/**
 * Reports that node-pty is missing. It is the only native dependency, and npm skips it where it isn't
 * available.
 */
function tellMissing(error: NodeJS.ErrnoException): never {
  if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
  console.error('Real engines need the package @lydell/node-pty, which is not installed here.');
  process.exit(1);
}

await main(process.argv.slice(2));
