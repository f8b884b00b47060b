/** getopt: parses and reorders a script's arguments. Models util-linux `getopt.c` and BusyBox's copy of it. */
import { type Sys } from '../../kernel/index.ts';
import { type Context, type Tool } from '../tool.ts';

interface Wanted {
  readonly short: string;
  /** Long options and their argument: '' for none, ':' for required, '::' for optional. */
  readonly long: ReadonlyMap<string, string>;
  /** True if an option with a single dash (`-name`) may be a long option. */
  readonly isAlternative: boolean;
}

/** The option parser, which also reports invalid options. */
class Parser {
  private readonly wanted: Wanted;
  private readonly words: readonly string[];
  private readonly isMusl: boolean;
  private readonly quote: (text: string) => string;
  readonly options: string[] = [];
  readonly rest: string[] = [];
  readonly faults: string[] = [];
  private at = 0;

  constructor(
    wanted: Wanted,
    words: readonly string[],
    isMusl: boolean,
    quote: (text: string) => string,
  ) {
    this.wanted = wanted;
    this.words = words;
    this.isMusl = isMusl;
    this.quote = quote;
  }

  run(): void {
    const { short } = this.wanted;
    // If the short option string starts with `+`, the first operand ends option parsing. If it starts with
    // `-`, operands keep their position among the options.
    const stops = short.startsWith('+');
    const mixes = short.startsWith('-');
    while (this.at < this.words.length) {
      const word = this.words[this.at++]!;
      if (word === '--') break;
      if (word.startsWith('--')) this.long(word.slice(2), '--');
      else if (word.startsWith('-') && word !== '-') {
        // A dash and a single letter is a short option, if a short option with that letter exists.
        const isShort = word.length === 2 && this.wanted.short.includes(word[1]!);
        const isLong =
          this.wanted.isAlternative &&
          !isShort &&
          this.namesFor(word.slice(1).split('=')[0]!).length > 0;
        if (isLong) this.long(word.slice(1), '-');
        else this.letters(word);
      } else if (mixes) this.options.push(this.quote(word));
      else {
        this.rest.push(word);
        if (stops) break;
      }
    }
    for (const word of this.words.slice(this.at)) this.rest.push(word);
  }

  private namesFor(name: string): string[] {
    if (this.wanted.long.has(name)) return [name];
    return [...this.wanted.long.keys()].filter((known) => known.startsWith(name));
  }

  private long(text: string, dashes: string): void {
    const cut = text.indexOf('=');
    const name = cut < 0 ? text : text.slice(0, cut);
    const fits = this.namesFor(name);
    if (fits.length === 0)
      return this.fault(`unrecognized option '${dashes}${name}'`, `unrecognized option: ${name}`);
    if (fits.length > 1) {
      const list = fits.map((known) => ` '${dashes}${known}'`).join('');
      return this.fault(
        `option '${dashes}${name}' is ambiguous; possibilities:${list}`,
        `option is ambiguous: ${name}`,
      );
    }
    const kind = this.wanted.long.get(fits[0]!)!;
    const given = cut < 0 ? undefined : text.slice(cut + 1);
    if (kind === '') {
      if (given !== undefined)
        return this.fault(
          `option '${dashes}${fits[0]!}' doesn't allow an argument`,
          `option does not take an argument: ${fits[0]!}`,
        );
      this.options.push(`--${fits[0]!}`);
      return;
    }
    const value = given ?? (kind === ':' ? this.words[this.at++] : '');
    if (value === undefined)
      return this.fault(
        `option '${dashes}${fits[0]!}' requires an argument`,
        `option requires an argument: ${fits[0]!}`,
      );
    this.options.push(`--${fits[0]!}`, this.quote(value));
  }

  private letters(word: string): void {
    const short = this.wanted.short.replace(/^[-+]/, '');
    for (let i = 1; i < word.length; i++) {
      const letter = word[i]!;
      const place = letter === ':' ? -1 : short.indexOf(letter);
      if (place < 0) {
        this.fault(`invalid option -- '${letter}'`, `unrecognized option: ${letter}`);
        continue;
      }
      if (short[place + 1] !== ':') {
        this.options.push(`-${letter}`);
        continue;
      }
      const attached = word.slice(i + 1);
      const value =
        attached !== '' ? attached : short[place + 2] === ':' ? '' : this.words[this.at++];
      if (value === undefined)
        this.fault(
          `option requires an argument -- '${letter}'`,
          `option requires an argument: ${letter}`,
        );
      else this.options.push(`-${letter}`, this.quote(value));
      return;
    }
  }

  private fault(gnu: string, musl: string): void {
    this.faults.push(this.isMusl ? musl : gnu);
  }
}

const shellQuote = (text: string): string => `'${text.replace(/'/g, "'\\''")}'`;
const cshQuote = (text: string): string =>
  `'${text.replace(/['\\!\n]/g, (ch) => (ch === '\n' ? '\\n' : ch === '\\' ? '\\\\' : `'\\${ch}'`))}'`;

function* runGetopt(tool: Context): Sys<number> {
  const { args } = tool;
  // If the first argument has no dash, getopt runs in compatibility mode: that argument is the option string,
  // and the rest are the arguments to parse.
  const isOld = args[0] !== undefined && !args[0].startsWith('-');
  const { flags, values, operands, all } = isOld
    ? { flags: new Set<string>(['u']), values: new Map<string, string>(), operands: args, all: [] }
    : yield* tool.options({
        short: '+ao:l:n:qQs:Tu'.slice(1),
        long: {
          alternative: 'a',
          longoptions: '=l',
          name: '=n',
          options: '=o',
          quiet: 'q',
          'quiet-output': 'Q',
          shell: '=s',
          test: 'T',
          unquoted: 'u',
        },
        posix: true,
      });
  if (flags.has('T')) return 4;
  const words = [...operands];
  const short = values.get('o') ?? words.shift();
  if (short === undefined) {
    if (tool.busybox) return yield* tool.fail('missing optstring argument');
    yield* tool.say(
      "getopt: missing optstring argument\nTry 'getopt --help' for more information.\n",
    );
    return 2;
  }
  const names = all.flatMap(([name, value]) => (name === 'l' ? value!.split(/[, \t\n]+/) : []));
  const long = new Map(
    names
      .filter((name) => name !== '')
      .map((name) => [name.replace(/:+$/, ''), /:*$/.exec(name)![0].slice(0, 2)]),
  );
  const quote = flags.has('u')
    ? (text: string) => text
    : (values.get('s') ?? '').endsWith('csh')
      ? cshQuote
      : shellQuote;
  const parser = new Parser(
    { short, long, isAlternative: flags.has('a') },
    words,
    tool.busybox && !tool.debianBuild,
    quote,
  );
  parser.run();
  if (!flags.has('q'))
    for (const fault of parser.faults)
      yield* tool.say(`${values.get('n') ?? tool.name}: ${fault}\n`);
  if (!flags.has('Q')) {
    const found = [...parser.options, '--', ...parser.rest.map(quote)];
    yield* tool.print(`${found.map((word) => ` ${word}`).join('')}\n`);
  }
  return parser.faults.length > 0 ? 1 : 0;
}

export const getopt: Tool = {
  name: 'getopt',
  longNames: true,
  gnuUsage: `
Usage:
 getopt <optstring> <parameters>
 getopt [options] [--] <optstring> <parameters>
 getopt [options] -o|--options <optstring> [options] [--] <parameters>`,
  helpOnError: true,
  usageStatus: 2,
  usage: 'getopt [OPTIONS] [--] OPTSTRING PARAMS',
  run: runGetopt,
};
