/**
 * The time zone questions that tzdata asks when apt installs it.
 *
 * Known differences: the menus list fewer zones, in one column. Packages that depend on tzdata raise a notice
 * instead of asking.
 */
import { decodeUtf8, english } from '../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { readIfThere } from '../builders/stand-in.ts';
import { isInstalled } from './package-placing.ts';

const ZONES = '/usr/share/zoneinfo';
const AREAS =
  'Africa America Antarctica Australia Arctic Asia Atlantic Europe Indian Pacific SystemV US Etc'.split(
    ' ',
  );
const DEPENDENTS =
  /^(php[\d.]*(-cli|-fpm)?|libapache2-mod-php.*|postgresql|r-base|awscli|python3-tk)$/;
/** These bring Perl's Term::ReadLine, which reads from apt's own pseudo-terminal instead of standard input. */
const WITH_READLINE = ['perl', 'git', 'build-essential', 'dpkg-dev', 'apache2', 'postgresql'];

/** Sets the time zone after apt has unpacked `names`, unless the image already has one. */
export function* configureTimeZone({ env }: ProcessStart, names: readonly string[]): Sys<void> {
  if (yield* sys.exists('/etc/localtime', false)) return;
  const answers = (yield* readIfThere('/var/cache/debconf/config.dat')) ?? '';
  const given = (yield* readIfThere('/etc/timezone'))?.trim();
  const frontend = env['DEBIAN_FRONTEND'] ?? /debconf\/frontend\s+\w+\s+(\w+)/.exec(answers)?.[1];
  const isOld = /^VERSION_ID="1[2-7]\./m.test((yield* readIfThere('/etc/os-release')) ?? '');
  const asks =
    !given &&
    !isOld &&
    frontend?.toLowerCase() !== 'noninteractive' &&
    env['DEBIAN_PRIORITY'] !== 'critical';
  if (!names.includes('tzdata')) {
    if (asks && names.some((name) => DEPENDENTS.test(name)))
      yield* sys.notice(
        'tzdata',
        english`On real Ubuntu, these packages also install tzdata, whose time zone question can hang a build. Set DEBIAN_FRONTEND=noninteractive.`,
      );
    return;
  }
  const preset = /tzdata\/Zones\/(\w+)\s+\w+\s+(\S+)/.exec(answers)?.slice(1).join('/');
  const zone = (asks ? yield* askZone() : given) ?? preset ?? 'Etc/UTC';
  yield* sys.writeFile('/etc/timezone', `${zone}\n`, 0o644);
  yield* sys.symlink(`${ZONES}/${zone}`, '/etc/localtime');
  yield* sys.write(1, `\nCurrent default time zone: '${zone}'\n`);
}

function* askZone(): Sys<string | undefined> {
  yield* sys.write(1, 'Configuring tzdata\n------------------\n');
  const area = yield* choose('geographic area in which you live', 'Geographic area', AREAS);
  if (area === undefined) return undefined;
  if (!(yield* sys.exists(`${ZONES}/${area}`))) {
    yield* sys.notice('tzdata', english`Drydock has no time zones for this area, and uses UTC.`);
    return undefined;
  }
  const entries = yield* sys.readdir(`${ZONES}/${area}`);
  const cities = entries.flatMap(({ name, type }) => (type === 'dir' ? [] : name)).sort();
  const city = yield* choose('city or region corresponding to your time zone', 'Time zone', cities);
  return city && `${area}/${city}`;
}

/** Asks until the answer is a choice or its number. Returns undefined at the end of the input. */
function* choose(
  topic: string,
  prompt: string,
  choices: readonly string[],
): Sys<string | undefined> {
  const menu = choices.map((choice, i) => `  ${i + 1}. ${choice}\n`).join('');
  yield* sys.write(1, `\nPlease select the ${topic}.\n\n${menu}`);
  for (;;) {
    yield* sys.write(1, `${prompt}: `);
    const answer = yield* readAnswer();
    if (answer === undefined) return undefined;
    const choice = choices.find((each, i) => answer === each || answer === String(i + 1));
    if (choice !== undefined) return choice;
  }
}

function* readAnswer(): Sys<string | undefined> {
  // Without a terminal, nothing ever arrives on the pseudo-terminal.
  if (!(yield* sys.isatty(0)))
    for (const name of WITH_READLINE) if (yield* isInstalled(name, 'apt')) yield* sys.poll([]);
  for (let line = ''; ;) {
    const byte = yield* sys.read(0, 1);
    if (byte.length === 0) return undefined;
    line += decodeUtf8(byte);
    if (line.endsWith('\n')) return line.trim();
  }
}
