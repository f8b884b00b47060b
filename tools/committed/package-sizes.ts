/** The size tables of apt and pip, from Debian's package index. `guests/sizes/table.ts` describes the format. */
import { debianPackages } from '../../src/api/debian-packages.ts';
import NEWEST from '../../src/guests/python/packages/newest.json' with { type: 'json' };
import OWN from '../../src/guests/python/packages/own.json' with { type: 'json' };
import { knownPackages } from '../../src/guests/servers/package-names.ts';
import { IMAGE_PACKAGES } from '../../src/guests/sizes/image-packages.ts';
import { debianIndex, relationsOf, type DebianIndex, type Fields } from './debian-index.ts';
import type { Files } from './generator.ts';

/** Common packages that package-names.ts accepts by a pattern, and so doesn't list. */
const MORE = `
fonts-dejavu fonts-liberation fonts-noto-cjk fonts-noto-color-emoji freetds-dev libaio-dev
libapache2-mod-php libasound2 libatk-bridge2.0-0 libblas-dev libboost-dev libc-dev libcairo2-dev
libfontconfig libfreetype6-dev libgbm-dev libgd-dev libgdal-dev libgeos-dev libgl1 libgl1-mesa-glx
libglib2.0-0 libgtk-3-0 libhdf5-dev libicu-dev libjemalloc2 libjpeg62-turbo-dev liblapack-dev
libldap2-dev libmagic1 libmariadb-dev libmcrypt-dev libmemcached-dev libnss3 libonig-dev
libopenblas-dev libpango1.0-dev libpcre3-dev libsasl2-dev libsndfile1 libsodium-dev libunwind8
libvips libvips-dev libxml2-utils libxss1 libzip-dev locales-all musl-dev musl-tools openjdk-17-jdk
openjdk-21-jdk php-curl php-fpm php-gd php-mbstring php-mysql php-pgsql php-xml php-zip
poppler-utils postgresql-contrib python3-dev python3-django python3-flask python3-numpy
python3-opencv python3-pandas python3-psycopg2 python3-redis python3-requests python3-tk
python3-yaml ruby-sinatra tesseract-ocr unixodbc-dev`;

/** Names from older releases and other repositories, each with its closest equivalent. */
const EQUIVALENTS = `
containerd.io=containerd docker-ce=docker.io docker-ce-cli=docker-cli docker-ce-cli=docker.io
docker-compose-plugin=docker-compose libgl1-mesa-glx=libgl1 libmysqlclient-dev=libmariadb-dev
libpng12-dev=libpng-dev mysql-client=default-mysql-client mysql-server=default-mysql-server
netcat=netcat-openbsd php5=php php5-mysql=php-mysql php5.6=php python=python3 python-dev=python3-dev
python-opencv=python3-opencv python-pip=python3-pip python-setuptools=python3-setuptools
unrar=unrar-free openjdk-8-jdk=default-jdk openjdk-11-jdk=default-jdk openjdk-8-jre=default-jre
openjdk-11-jre=default-jre git-core=git`;

/** Python projects whose Debian package isn't `python3-` and the project's name. */
const PYTHON_NAMES = `
absl-py=absl attrs=attr beautifulsoup4=bs4 faker=fake-factory pillow=pil
pyjwt=jwt pymdown-extensions=pymdownx pytz=tz pyyaml=yaml scikit-learn=sklearn pywinrm=winrm
mysqlclient=mysqldb pyzmq=zmq pyopenssl=openssl pycrypto=pycryptodome`;

const words = (text: string) => text.trim().split(/\s+/);
const pairs = (text: string) => words(text).map((pair) => pair.split('=') as [string, string]);
const json = (value: unknown) => `${JSON.stringify(value, null, 2)}\n`;
const needsOf = (fields: Fields) => relationsOf(fields, 'Pre-Depends', 'Depends');

/** Installed and download size in KiB. The index doesn't count the bytecode that Python packages compile. */
function sizesOf(fields: Fields): string {
  const isPython = /^(python3-|libpython3.*-(stdlib|minimal)$)/.test(fields['Package']!);
  const isPure = fields['Architecture'] === 'all';
  const growth = !isPython || fields['Package']!.endsWith('-whl') ? 1 : isPure ? 2 : 1.6;
  const installed = Math.round(Number(fields['Installed-Size'] ?? 0) * growth);
  return `${installed} ${Math.ceil(Number(fields['Size']) / 1024)}`;
}

/** Returns a function that lists the real packages that satisfy a relation, with apt's choice first. */
function candidatesIn({ packages }: DebianIndex) {
  const providers = new Map<string, string[]>();
  for (const [name, fields] of packages)
    for (const virtual of relationsOf(fields, 'Provides').flat())
      providers.set(virtual, [...(providers.get(virtual) ?? []), name]);
  return (relation: readonly string[]) =>
    [...new Set(relation.flatMap((name) => [name, ...(providers.get(name) ?? [])]))].filter(
      (name) => packages.has(name),
    );
}

function aptTable(index: DebianIndex): string {
  const { packages, listBytes, cacheBytes } = index;
  const candidates = candidatesIn(index);
  const base = new Set(['apt']);
  for (const [name, fields] of packages)
    if (fields['Priority'] === 'required' || fields['Essential'] === 'yes') base.add(name);
  // Debian's images have this in place of usrmerge, which needs Perl.
  if (packages.has('usr-is-merged')) base.add('usr-is-merged');
  const unmet = (relations: string[][]) =>
    relations.map(candidates).filter((all) => all.length > 0 && !all.some((one) => base.has(one)));
  for (const name of base)
    for (const [first] of unmet(needsOf(packages.get(name)!))) base.add(first!);

  const relations = (name: string): string[][][] => {
    const fields = packages.get(name);
    if (fields) return [unmet(needsOf(fields)), unmet(relationsOf(fields, 'Recommends'))];
    const others = pairs(EQUIVALENTS).flatMap(([from, to]) => (from === name ? [to] : []));
    return [unmet([[...others, name]]), []];
  };
  const wanted = [
    ...knownPackages(),
    ...debianPackages().map(({ name }) => name),
    ...words(`${MORE} ${Object.values(IMAGE_PACKAGES.apt).join(' ')}`),
    ...pairs(EQUIVALENTS).map(([name]) => name),
  ];
  const names = new Set(
    wanted.filter((name) => !base.has(name) && (packages.has(name) || relations(name)[0]![0])),
  );
  for (const name of names) for (const [first] of relations(name).flat()) names.add(first!);
  const rows = [...names].sort().map((name) => {
    const [needs, recommends] = relations(name).map((kind) =>
      kind.map((all) => all.filter((one) => names.has(one)).join('|')),
    );
    const sizes = packages.has(name) ? sizesOf(packages.get(name)!) : '0 0';
    return [name, sizes, ...new Set(needs), ...recommends!.map((each) => `?${each}`)].join(' ');
  });
  const recommended = new Set([...base].flatMap((name) => relations(name)[1]!.flat()));
  const line = (all: ReadonlySet<string>) => [...all].sort().join(' ');
  return json({ listBytes, cacheBytes, base: line(base), recommended: line(recommended), rows });
}

function pipTable(indexes: readonly DebianIndex[]): string {
  const packages = new Map(indexes.flatMap((index) => [...index.packages]));
  const renamed = new Map(pairs(PYTHON_NAMES));
  const projects = new Map<string, string>();
  for (const name of [...Object.keys({ ...NEWEST, ...OWN }), ...renamed.keys()].sort()) {
    const found = [renamed.get(name) ?? name, name.replace(/^python-/, '')]
      .map((each) => `python3-${each}`)
      .concat(/^(mkdocs|jupyter)/.test(name) ? [name] : [])
      .find((each) => packages.has(each));
    if (found) projects.set(name, found);
  }
  const projectOf = new Map([...projects].map(([name, debian]) => [debian, name]));
  const rows = [...projects].map(([name, debian]) => {
    const fields = packages.get(debian)!;
    // A relation with alternatives is a backport for older Python versions.
    const needs = needsOf(fields).flatMap((all) => projectOf.get(all.join('|')) ?? []);
    return [name, sizesOf(fields), ...new Set(needs)].join(' ');
  });
  return json(rows);
}

export function packageSizesFiles(): Files {
  const bookworm = debianIndex('bookworm');
  const trixie = debianIndex('trixie');
  return {
    'src/guests/sizes/bookworm.json': aptTable(bookworm),
    'src/guests/sizes/trixie.json': aptTable(trixie),
    'src/guests/sizes/pip.json': pipTable([bookworm, trixie]),
  };
}
