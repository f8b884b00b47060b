/**
 * `air`, which many projects in Go use while they are worked on: builds the program anew when a file changes, as
 * `.air.toml` says, and starts it.
 */
import type { ProcessStart, Sys } from '../../../linux/kernel/index.ts';
import { isRerun, rerun } from '../../builders/rerun.ts';
import { optionsOf, out, readIfThere } from '../../builders/stand-in.ts';
import { releaseOf } from './release.ts';

const VERSION = 'v1.61.7';
const banner = (release: string) =>
  `\n  __    _   ___  \n / /\\  | | | |_) \n/_/--\\ |_| |_| \\_ ${VERSION}, built with Go go${release}\n`;

export function* air(start: ProcessStart): Sys<number> {
  if (isRerun(start.resume)) return yield* rerun(start.resume, start);
  const { values, words } = optionsOf(start.argv.slice(1), /^-c$|^--build\.\w+$/);
  if (words[0] === '-v') {
    yield* out(banner(releaseOf(start.env)));
    return 0;
  }
  const settings = (yield* readIfThere(values.get('-c') ?? '.air.toml')) ?? '';
  const setting = (name: string): string | undefined => {
    const [, mark = '', text] =
      new RegExp(`^\\s*${name}\\s*=\\s*(["'])(.*?)\\1`, 'm').exec(settings) ?? [];
    return mark === '"' ? text?.replace(/\\(.)/g, '$1') : text;
  };
  const command = values.get('--build.cmd') ?? setting('cmd') ?? 'go build -o ./tmp/main .';
  const binary = values.get('--build.bin') ?? setting('full_bin') ?? setting('bin') ?? './tmp/main';
  const list = /^\s*include_ext\s*=\s*\[([^\]]*)\]/m.exec(settings)?.[1];
  const endings = [...(list ?? '"go", "tpl", "tmpl", "html"').matchAll(/["']([^"']+)["']/g)];
  yield* out(`${banner(releaseOf(start.env))}\nwatching .\n!exclude tmp`);
  const argv = ['sh', '-c', `echo building...; ${command} && { echo running...; exec ${binary}; }`];
  const plan = {
    name: 'air',
    argv,
    folders: ['.'],
    endings: endings.map(([, ending]) => ending!),
    ignored: ['./tmp', './vendor', './testdata'],
  };
  return yield* rerun(plan, start);
}
