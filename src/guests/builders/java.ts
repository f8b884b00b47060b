/**
 * Java's tools: Maven and Gradle with the files that their builds leave, and java, javac and jar, for which
 * an archive is a text that names a program.
 *
 * Knowingly different: tests are not run, and plugins only make what a project usually has of them.
 */
import { wordTable, decodeGoJson, recordOf } from '../../lib/base/index.ts';
import { joinPath } from '../../lib/go-compat/index.ts';
import { sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import {
  builtPorts,
  copyFolder,
  err,
  filesBelow,
  note,
  optionsOf,
  out,
  readIfThere,
  refuse,
  runBuilt,
  wordsIn,
  writeText,
  type Built,
} from './stand-in.ts';
import { which } from '../servers/which.ts';

const ARCHIVE = 'drydock-archive';

/** An archive has the program's name and ports on one line, and its configuration files as JSON on the next. */
function* writeArchive(path: string, { name, ports, files = {} }: Built): Sys<void> {
  yield* writeText(path, `${ARCHIVE} ${[name, ...ports].join(' ')}\n${JSON.stringify(files)}\n`);
}

function readArchive(path: string, text: string): Built {
  const [first = '', second = ''] = text.split('\n', 2);
  const [mark, name = path, ...ports] = first.split(' ');
  // A real archive lists its file names uncompressed.
  if (mark !== ARCHIVE)
    return { name: path, ports: text.includes('BOOT-INF/') ? ['8080'] : [], files: {} };
  const files = Object.entries(recordOf(decodeGoJson(second))).map(
    ([file, data]) => [file, String(data)] as const,
  );
  return { name, ports, files: Object.fromEntries(files) };
}

function* appIn(folder: string, name: string, project: string): Sys<Built> {
  const files: Record<string, string> = {};
  for (const path of yield* filesBelow(
    `${folder}/src/main/resources`,
    /^application.*\.(properties|ya?ml)$/,
    2,
  ))
    files[path.replace(/.*\//, '')] = (yield* readIfThere(path)) ?? '';
  return { name, ports: yield* portsOf(folder, project), files };
}

const PORTS = [/\bport\((\d{2,5})\)/g, /new (?:ServerSocket|InetSocketAddress)\((\d{2,5})\)/g];

/** Servers have a port by their framework, if the settings name none. */
function* portsOf(folder: string, project: string): Sys<readonly string[]> {
  const files = yield* filesBelow(`${folder}/src/main`, /\.(java|kt)$/);
  const named = builtPorts(yield* wordsIn(files, PORTS));
  if (named.length > 0) return named;
  if (
    /spring-boot-starter-(web|webflux|data-rest|thymeleaf|jersey)|spring-cloud|quarkus|micronaut-http/.test(
      project,
    )
  )
    return ['8080'];
  const configs = yield* filesBelow(`${folder}/src/main`, /\.(properties|ya?ml)$/);
  const configured = yield* wordsIn(configs, [
    /server(?:\.|:\s+)port\s*[=:]\s*(?:\$\{\w+:)?(\d{2,5})/g,
  ]);
  if (configured.length > 0) return configured.slice(0, 1);
  return /spark-core/.test(project) ? ['4567'] : [];
}

const field = (text: string, name: string) =>
  new RegExp(`<${name}>\\s*([^<]+?)\\s*</${name}>`).exec(text)?.[1];

export function* mvn(start: ProcessStart): Sys<number> {
  const { values, words, flags } = optionsOf(
    start.argv.slice(1),
    /^-(f|s|pl|P|T|rf|l|gs|t)$|^--(file|settings|projects|activate-profiles|threads|log-file|global-settings)$/,
  );
  if (flags.some((flag) => /^(-v|--version)$/.test(flag))) {
    yield* out(
      'Apache Maven 3.9.5\nMaven home: /usr/share/maven\nJava version: 17.0.9, vendor: Eclipse Adoptium',
    );
    return 0;
  }
  const file = values.get('-f') ?? values.get('--file') ?? 'pom.xml';
  const text = yield* readIfThere(file);
  const cwd = yield* sys.getcwd();
  if (text === undefined) {
    const asked = values.has('-f')
      ? `POM file ${file} specified with the -f/--file command line argument does not exist`
      : undefined;
    yield* out(
      asked === undefined
        ? `[INFO] Scanning for projects...\n[ERROR] The goal you specified requires a project to execute but there is no POM in this directory (${cwd}). Please verify you invoked Maven from the correct directory. -> [Help 1]`
        : asked,
    );
    return 1;
  }
  if (words.length === 0) {
    yield* out('[ERROR] No goals have been specified for this build. -> [Help 1]');
    return 1;
  }
  yield* out('[INFO] Scanning for projects...');
  const folder = file.includes('/') ? file.slice(0, file.lastIndexOf('/')) : '.';
  const isPacked = words.some((word) =>
    /^(package|verify|install|deploy|assembly:\w+|spring-boot:repackage|jar:jar)$/.test(word),
  );
  if (isPacked || words.some((word) => /^(compile|test-compile|process-classes)$/.test(word)))
    if (!(yield* buildPom(folder, text, isPacked, []))) return 1;
  yield* out('[INFO] ------------------------------------------------------------------------');
  yield* out('[INFO] BUILD SUCCESS');
  if (words.some((word) => /^(spring-boot:run|exec:java|jetty:run|quarkus:dev)$/.test(word)))
    return yield* runBuilt(start, yield* appIn(folder, nameIn(text), text));
  return 0;
}

const nameIn = (pom: string) => field(withoutParent(pom), 'artifactId') ?? 'app';
/** The parent and dependencies have names of their own. */
const withoutParent = (pom: string) =>
  pom.replace(
    /<(parent|dependencies|dependencyManagement|plugins|pluginManagement)>[\s\S]*?<\/\1>/g,
    '',
  );

/** `above`: the folders that have it as a module. False where it is one of its own modules. */
function* buildPom(
  folder: string,
  pom: string,
  isPacked: boolean,
  above: readonly string[],
): Sys<boolean> {
  const own = withoutParent(pom);
  const trail = [...above, joinPath(yield* sys.getcwd(), folder)];
  for (const [, module = ''] of pom.matchAll(/<module>\s*([^<]+?)\s*<\/module>/g)) {
    const text = yield* readIfThere(`${folder}/${module}/pom.xml`);
    if (text === undefined) continue;
    const place = joinPath(trail.at(-1)!, module);
    if (trail.includes(place)) {
      const circle = [...trail, place].map((each) => `${each}/pom.xml`);
      yield* out(
        `[ERROR] [ERROR] Some problems were encountered while processing the POMs:\n[ERROR] Child module ${circle.at(-1)} of ${circle.at(-2)} forms aggregation cycle ${circle.join(' -> ')}`,
      );
      return false;
    }
    if (!(yield* buildPom(`${folder}/${module}`, text, isPacked, trail))) return false;
  }
  const packaging = field(own, 'packaging') ?? 'jar';
  if (packaging === 'pom') return true;
  const target = `${folder}/target`;
  yield* sys.makeDirectories(`${target}/classes`);
  yield* copyFolder(`${folder}/src/main/resources`, `${target}/classes`);
  if (!isPacked) return true;
  const parent = /<parent>[\s\S]*?<\/parent>/.exec(pom)?.[0] ?? '';
  const properties = (text: string) =>
    text.replace(/\$\{(?:project\.)?([\w.-]+)\}/g, (gap, name: string) => field(own, name) ?? gap);
  const version = properties(field(own, 'version') ?? field(parent, 'version') ?? '1.0-SNAPSHOT');
  const name = properties(field(own, 'finalName') ?? `${nameIn(pom)}-${version}`);
  const built = yield* appIn(folder, nameIn(pom), pom);
  yield* writeArchive(`${target}/${name}.${packaging}`, built);
  // Plugins that put everything into one archive have a name of their own for it.
  for (const [plugin] of pom.matchAll(/maven-(?:assembly|shade)-plugin[\s\S]*?<\/plugin>/g)) {
    const whole = properties(field(plugin, 'finalName') ?? name);
    const hasId = plugin.includes('assembly') && field(plugin, 'appendAssemblyId') !== 'false';
    yield* writeArchive(`${target}/${whole}${hasId ? '-jar-with-dependencies' : ''}.jar`, built);
  }
  yield* note('mvn', `target/${name}.${packaging}`);
  return true;
}

export function* gradle(start: ProcessStart): Sys<number> {
  const { values, words, flags } = optionsOf(
    start.argv.slice(1),
    /^-(p|b|x|P|D|I|c)$|^--(project-dir|exclude-task|console|max-workers|gradle-user-home)$/,
  );
  if (flags.some((flag) => /^(-v|--version)$/.test(flag))) {
    yield* out(
      `\n------------------------------------------------------------\nGradle ${start.env['GRADLE_VERSION'] ?? '8.4'}\n------------------------------------------------------------\n`,
    );
    return 0;
  }
  const folder = values.get('-p') ?? values.get('--project-dir') ?? '.';
  const script =
    (yield* readIfThere(`${folder}/build.gradle`)) ??
    (yield* readIfThere(`${folder}/build.gradle.kts`));
  const settings =
    (yield* readIfThere(`${folder}/settings.gradle`)) ??
    (yield* readIfThere(`${folder}/settings.gradle.kts`)) ??
    '';
  const cwd = yield* sys.getcwd();
  if (script === undefined && settings === '') {
    yield* err(
      `\nFAILURE: Build failed with an exception.\n\n* What went wrong:\nDirectory '${cwd}' does not contain a Gradle build.\n`,
    );
    return 1;
  }
  const tasks = words.map((word) => word.replace(/.*:/, ''));
  const text = script ?? '';
  const name =
    /rootProject\.name\s*=\s*['"]([^'"]+)/.exec(settings)?.[1] ?? cwd.replace(/.*\//, '');
  const built = yield* appIn(folder, name, text);
  if (
    tasks.some((task) =>
      /^(build|assemble|jar|bootJar|shadowJar|installDist|war|bootWar)$/.test(task),
    )
  ) {
    const version = /^\s*version\s*=?\s*['"]([^'"]+)/m.exec(text)?.[1];
    const libs = `${folder}/build/libs`;
    const full = version === undefined ? name : `${name}-${version}`;
    yield* copyFolder(`${folder}/src/main/resources`, `${folder}/build/resources/main`);
    yield* writeArchive(`${libs}/${full}.jar`, built);
    if (
      /org\.springframework\.boot/.test(text) &&
      tasks.some((task) => /^(build|assemble)$/.test(task))
    )
      yield* writeArchive(`${libs}/${full}-plain.jar`, built);
    yield* note('gradle', `build/libs/${full}.jar`);
  }
  if (tasks.some((task) => /^(bootRun|run)$/.test(task))) return yield* runBuilt(start, built);
  yield* out('\nBUILD SUCCESSFUL in 21s');
  return 0;
}

/** Maven's wrapper script. If Java or the wrapper's settings are missing, the script itself reports that. */
export function* mvnw(start: ProcessStart): Sys<number> {
  const { argv, env } = start;
  const settings = argv[0]!.replace(/mvnw$/, '.mvn/wrapper/maven-wrapper.properties');
  if ((yield* sys.exists(settings)) && (yield* which('java', env['PATH'] ?? '')))
    return yield* mvn(start);
  return yield* sys.exec('/bin/sh', ['/bin/sh', ...argv], env);
}

/** The scripts `mvnw` and `gradlew` start these classes. */
const WRAPPERS: Readonly<Record<string, typeof mvn>> = wordTable({
  'org.apache.maven.wrapper.MavenWrapperMain': mvn,
  'org.gradle.wrapper.GradleWrapperMain': gradle,
});

export function* java(start: ProcessStart): Sys<number> {
  const { values, words, flags } = optionsOf(
    start.argv.slice(1),
    /^-(jar|cp|classpath|p)$|^--(class-path|module-path|module|add-modules|add-opens|destination)$/,
  );
  const version = versionOf(start);
  if (flags.some((flag) => /^--?version$/.test(flag))) {
    const text = `openjdk version "${version.replace(/^8u/, '1.8.0_')}"\nOpenJDK Runtime Environment\nOpenJDK 64-Bit Server VM`;
    yield* flags.includes('--version') ? out(text) : err(text);
    return 0;
  }
  const jar = values.get('-jar');
  if (jar !== undefined) {
    const text = yield* readIfThere(jar);
    if (text === undefined) {
      yield* err(`Error: Unable to access jarfile ${jar}`);
      return 1;
    }
    if (jar.endsWith('gradle-wrapper.jar'))
      return yield* gradle({ ...start, argv: start.argv.slice(start.argv.indexOf(jar)) });
    // Spring Boot's layered images unpack the archive with a tool that it contains.
    if (flags.some((flag) => flag.startsWith('-Djarmode='))) {
      const folder = values.get('--destination') ?? '.';
      for (const layer of ['dependencies', 'spring-boot-loader', 'snapshot-dependencies'])
        yield* sys.makeDirectories(`${folder}/${layer}`);
      for (const name of [ARCHIVE, jar.replace(/.*\//, '')])
        yield* writeText(`${folder}/application/${name}`, text);
      return 0;
    }
    return yield* runBuilt(start, readArchive(jar, text));
  }
  const [main] = words;
  if (main === undefined) {
    yield* err('Usage: java [options] <mainclass> [args...]\n           (to execute a class)');
    return 1;
  }
  const at = start.argv.indexOf(main);
  const wrapped = Object.hasOwn(WRAPPERS, main) ? WRAPPERS[main] : undefined;
  if (wrapped) return yield* wrapped({ ...start, argv: start.argv.slice(at) });
  // Classes that were taken out of an archive tell what they were.
  const paths = (values.get('-cp') ?? values.get('-classpath') ?? '.').split(':');
  for (const path of paths) {
    const text = yield* readIfThere(
      path.endsWith('.jar') ? path : `${path.replace(/\/\*?$/, '')}/${ARCHIVE}`,
    );
    if (text !== undefined) return yield* runBuilt(start, readArchive(main, text));
  }
  return yield* refuse('java', `running ${main}`);
}

const versionOf = ({ env }: ProcessStart) =>
  /(\d+(?:u\d+|[.\d]*))/.exec(env['JAVA_VERSION'] ?? '')?.[1] ?? '17.0.9';

export function* javac(start: ProcessStart): Sys<number> {
  if (/^--?version$/.test(start.argv[1] ?? '')) {
    yield* out(`javac ${versionOf(start)}`);
    return 0;
  }
  const { values, words } = optionsOf(
    start.argv.slice(1),
    /^-(d|cp|classpath|source|target|encoding)$|^--(release|class-path)$/,
  );
  for (const file of words) {
    const text = yield* readIfThere(file);
    if (text === undefined) {
      yield* err(`error: file not found: ${file}\nUsage: javac <options> <source files>`);
      return 2;
    }
    const name = file.replace(/\.java$/, '');
    const folder = values.get('-d');
    yield* writeText(
      folder === undefined ? `${name}.class` : `${folder}/${name.replace(/.*\//, '')}.class`,
      '',
    );
  }
  yield* note('javac', 'a class');
  return 0;
}

/** `jar -xf app.jar`, in the layers of Spring's guide; `cf` and `tf`. */
export function* jar(start: ProcessStart): Sys<number> {
  const [mode = '', ...files] = start.argv.slice(1);
  const [file = ''] = files;
  if (/c/.test(mode)) {
    yield* writeArchive(file, { name: file.replace(/.*\//, '').replace(/\.jar$/, ''), ports: [] });
    return 0;
  }
  const text = yield* readIfThere(file);
  if (text === undefined) {
    yield* err(`java.io.FileNotFoundException: ${file} (No such file or directory)`);
    return 1;
  }
  const folders = ['BOOT-INF/classes', 'BOOT-INF/lib', 'META-INF', 'org'];
  if (/t/.test(mode)) yield* out(folders.map((folder) => `${folder}/`).join('\n'));
  else {
    for (const folder of folders) yield* sys.makeDirectories(folder);
    for (const folder of ['.', 'BOOT-INF/classes', 'BOOT-INF/lib', 'META-INF'])
      yield* writeText(`${folder}/${ARCHIVE}`, text);
  }
  return 0;
}
