/**
 * The bundler: turns a page's sources into one script, one style sheet and assets. Nothing is minified or split.
 */
import { sha256Hex } from '../../../docker/content/index.ts';
import { encodeUtf8, english } from '../../../lib/base/index.ts';
import { baseOf, joinPath } from '../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { readIfThere } from '../../builders/stand-in.ts';
import { NotSimulated } from '../fault.ts';
import type { Project } from './project.ts';
import { resolve } from './resolve.ts';
import { BuildError, toCommonJs } from './transform.ts';

const LOADER = `const cache = [];
function load(id) {
  if (cache[id]) return cache[id].exports;
  const module = (cache[id] = { exports: {} }), [run, ids] = modules[id];
  run.call(module.exports, module, module.exports, (name) => (name in ids ? load(ids[name]) : {}));
  return module.exports;
}`;
const exporting = (value: unknown) => `module.exports = ${JSON.stringify(value)};`;

export class Bundle {
  private readonly project: Project;
  /** The output, by path. */
  readonly files = new Map<string, Uint8Array>();
  readonly modules = new Map<
    string,
    { id: number; code: string; awaits: boolean; needs: Map<string, string> }
  >();
  private readonly styles = new Map<string, string>();

  constructor(project: Project) {
    this.project = project;
  }

  *build(): Sys<void> {
    const { root, base, isVite, variables } = this.project;
    const page = joinPath(root, isVite ? '' : 'public', 'index.html');
    const source = yield* readIfThere(page);
    if (source === undefined)
      throw new BuildError(
        isVite
          ? 'Could not resolve entry module "index.html".'
          : 'Could not find a required file.\n  Name: index.html\n  Searched in: public',
      );
    let html = source
      .replace(/<!--.*?-->/gs, '')
      .replace(/%([A-Z]\w*)%/g, (all, name: string) => String(variables[name] ?? all));
    let entry = isVite ? '' : "import '/src/index';";
    for (const [tag, inline] of isVite
      ? html.matchAll(/<script[^>]*type=["']?module[^>]*>(.*?)<\/script>|<(?:link|img)\b[^>]*>/gs)
      : []) {
      const url = /\b(?:src|href)=["']([^"']+)/.exec(tag)?.[1] ?? '';
      if (/^(\w+:|\/\/)/.test(url)) continue;
      const isSource = url !== '' && (yield* sys.exists(joinPath(root, url)));
      const isImport = inline !== undefined || (isSource && tag.includes('stylesheet'));
      if (isImport)
        entry += url ? `import ${JSON.stringify(joinPath('/', url))};\n` : `${inline}\n`;
      html = html.replace(tag, isImport ? '' : tag.replace(url, yield* this.urlOf(url, page)));
    }
    yield* this.addAll(page, entry);
    const name = isVite ? 'index' : 'main';
    let tags = `<script ${isVite ? 'type="module" crossorigin' : 'defer="defer"'} src="${base}${this.emit(`${name}.js`, this.script())}"></script>`;
    if (this.styles.size > 0)
      tags += `<link rel="stylesheet" href="${base}${this.emit(`${name}.css`, [...this.styles.values()].join('\n'))}">`;
    this.files.set('index.html', encodeUtf8(html.replace(/<\/head>|$/, (end) => tags + end)));
  }

  private script(): string {
    const bodies = [...this.modules].map(([source, { code, needs, awaits }]) => {
      const ids = Object.fromEntries(
        [...needs].map(([name, file]) => [name, this.modules.get(file)!.id]),
      );
      // The built-in browser reads this comment, in place of a source map.
      const name = source.replace(`${this.project.root}/`, '').replace(/\s/g, ' ');
      return `[${awaits ? 'async ' : ''}function (module, exports, require) { // ${name}\n${code}\n}, ${JSON.stringify(ids)}]`;
    });
    const globals = [...this.project.defines].flatMap(([name, value]) =>
      /^[\w$]+$/.test(name) ? `var ${name} = ${value};\n` : [],
    );
    return `(() => {\n${globals.join('')}const modules = [\n${bodies.join(',\n')}];\n${LOADER}\nload(0);\n})();\n`;
  }

  /** Visits the modules depth first, which is the order in which their styles apply. */
  private *addAll(page: string, entry: string): Sys<void> {
    const stack = [{ file: page, importer: '', names: [] as string[] }];
    while (stack.length > 0) {
      const { file, importer, names } = stack.pop()!;
      if (!this.modules.has(file)) {
        const text = file === page ? entry : yield* this.load(file);
        const { code, imports, awaits } = toCommonJs(text, file, this.project.defines);
        if (awaits && code.includes('exports.'))
          throw new NotSimulated(`top-level await in ${file}`);
        const needs = new Map<string, string>();
        this.modules.set(file, { id: this.modules.size, code, needs, awaits });
        for (const [name, used] of [...imports].reverse()) {
          const found = yield* this.find(name, file);
          // Packages import Node's modules and optional packages that they don't use in a browser.
          if (!found && file.includes('/node_modules/')) continue;
          if (!found) throw new BuildError(`Could not resolve "${name}" from "${file}"`);
          needs.set(name, found);
          stack.push({ file: found, importer: file, names: used });
        }
      }
      if (names.includes('ReactComponent')) throw new NotSimulated('SVG files as components');
      const { code } = this.modules.get(file)!;
      if (file.includes('/node_modules/') || /module\.exports|_createStarExport/.test(code))
        continue;
      const exported = [
        ...code.matchAll(/(?:exports\. ?|_createNamedExportFrom\(\w+, ')([^\s=',;:})\]]+)/g),
      ];
      const missing = names.find((name) => !exported.some((match) => match[1] === name));
      if (missing)
        throw new BuildError(
          `"${missing}" is not exported by "${file}", imported by "${importer}".`,
        );
    }
  }

  private *find(specifier: string, importer: string): Sys<string | undefined> {
    const { root, publicDir, aliases, baseUrl } = this.project;
    const [given = '', query = ''] = specifier.split(/(?=\?)/);
    const alias = aliases.find(([from]) => `${given}/`.startsWith(from.replace(/\/?$/, '/')));
    const name = alias ? joinPath(alias[1], given.slice(alias[0].length)) : given;
    for (const folder of name.startsWith('/') ? [root, publicDir, ''] : ['', baseUrl]) {
      const file = yield* resolve(folder ? joinPath(folder, name) : name, importer);
      if (file !== undefined) return file + query;
    }
    return undefined;
  }

  /** Returns the JavaScript that an import of the file stands for. */
  private *load(id: string): Sys<string> {
    const [file = '', query] = id.split('?');
    if (query === 'raw') return exporting(yield* sys.readText(file));
    if (query === 'url') return exporting(yield* this.asset(file));
    if (query !== undefined || /\.(vue|svelte|mdx|wasm)$/.test(file))
      throw new NotSimulated(`importing ${baseOf(id)}`);
    if (/\.[cm]?[jt]sx?$/.test(file)) return yield* sys.readText(file);
    if (file.endsWith('.json')) return `module.exports = ${yield* sys.readText(file)}`;
    return exporting(
      /\.(s?css|sass|less|styl)$/.test(file) ? yield* this.style(file) : yield* this.asset(file),
    );
  }

  /** Adds a style sheet. For a CSS module, returns the generated class names. */
  private *style(file: string, depth = 0): Sys<Record<string, string>> {
    let css = (yield* sys.readText(file)).replace(/\/\*.*?\*\//gs, '');
    const isPlain = file.endsWith('.css') && !/@tailwind|@import .tailwindcss/.test(css);
    if (!isPlain)
      yield* sys.notice(
        this.project.tool,
        english`Sass, Less and Tailwind are not compiled, so some styles are missing.`,
      );
    // Packages such as Bootstrap also ship the compiled form of their Sass.
    for (const [rule, name, sheet] of css.matchAll(
      /@(?:import|use) ["']~?([\w-]+)\/scss\/([\w-]+)(?:\.scss)?["'];/g,
    )) {
      const compiled = yield* this.find(`${name}/dist/css/${sheet}.css`, file);
      if (compiled === undefined || isPlain || depth > 0) continue;
      yield* this.style(compiled, depth + 1);
      css = css.replace(rule, '');
    }
    for (const [rule, name = ''] of isPlain && depth < 8
      ? css.matchAll(/@import (?:url\()?["']~?(?!\/\/)([^"':]+)["']\)?;/g)
      : []) {
      const found = (yield* this.find(`./${name}`, file)) ?? (yield* this.find(name, file));
      if (found === undefined) throw new BuildError(`Could not resolve "${name}" from "${file}"`);
      if (!this.styles.has(found)) yield* this.style(found, depth + 1);
      css = css.replace(rule, '');
    }
    for (const [all, url = ''] of css.matchAll(/url\(["']?([^"'():?#]+)[^():]*\)/g))
      css = css.replace(all, all.replace(url, yield* this.urlOf(url, file)));
    const classes = new Map<string, string>();
    const rename = (_all: string, name: string) =>
      `.${classes.set(name, `_${name}_${sha256Hex(file).slice(0, 5)}`).get(name)}`;
    this.styles.set(
      file,
      file.includes('.module.') ? css.replace(/\.([a-z_][\w-]*)(?=[^{};]*\{)/gi, rename) : css,
    );
    return Object.fromEntries(classes);
  }

  private *urlOf(url: string, importer: string): Sys<string> {
    const file = url.includes('.') && (yield* this.find(url.replace(/^(?=\w)/, './'), importer));
    return file ? yield* this.asset(file) : url;
  }

  private *asset(file: string): Sys<string> {
    const { base, publicDir } = this.project;
    if (publicDir && file.startsWith(`${publicDir}/`))
      return base + file.slice(publicDir.length + 1);
    return base + this.emit(baseOf(file), yield* sys.readFile(file));
  }

  private emit(name: string, content: string | Uint8Array): string {
    const data = typeof content === 'string' ? encodeUtf8(content) : content;
    const [stem, ending = ''] = name.split(/\.(?=\w+$)/);
    const hash = sha256Hex(data).slice(0, 8);
    const kind = /^(js|css)$/.test(ending) ? ending : 'media';
    const path = this.project.isVite
      ? `assets/${stem}-${hash}.${ending}`
      : `static/${kind}/${stem}.${hash}.${ending}`;
    this.files.set(path, data);
    return path;
  }
}
