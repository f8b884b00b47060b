/**
 * Hugo's rules for the pages that it doesn't publish.
 * Untranslated: its messages are for lab authors.
 */
import { isMarkdown } from '../../format/paths.ts';
import { nameOf } from './addresses.ts';
import { matchesGlob, withFolders } from './globs.ts';
import { flagOf, listOf, settingsIn, textsOf, timeOf, type Settings } from './settings.ts';

/** The front matter of a page, by its path in the site's folder of pages. */
export type Heads = (path: string) => Settings | undefined;

/** Hugo's content formats: Markdown, HTML, AsciiDoc, Org, Pandoc and reStructuredText. */
export const isHugoPage = (path: string): boolean =>
  /\.(mdx?|markdown|mdown|html?|ad|adoc|asciidoc|org|pandoc|pdc|rst)$/i.test(path);

const isSection = (path: string) => nameOf(path).startsWith('_index.');

/** A page's settings, with those that its sections and the site cascade to it. The nearest wins. */
function cascaded(path: string, heads: Heads, config: Settings): Settings {
  const address = `/${path.toLowerCase().replace(/(^|\/)_?index\.[^/]+$|\.\w+$/, '')}`;
  const kind = address === '/' ? 'home' : isSection(path) ? 'section' : 'page';
  const facts = Object.entries({ path: address, kind, environment: 'production' });
  const sections = ['', ...withFolders(path).slice(0, -1)].map((each) => heads(`${each}_index.md`));
  const given = [config, ...sections].flatMap((settings) =>
    listOf(settings?.get('cascade')).map(settingsIn).toReversed(),
  );
  const own = given.filter((cascade) => {
    const target = settingsIn(cascade.get('target') ?? cascade.get('_target'));
    return facts.every(([name, fact]) =>
      textsOf(target.get(name)).every((pattern) => matchesGlob(pattern.toLowerCase(), fact)),
    );
  });
  return new Map([...own, heads(path) ?? []].flatMap((settings) => [...settings]));
}

/** `isCertain`: the site is Hugo's, so a future `date` counts too. Other generators only print that. */
export function whyNotBuilt(head: Settings, config: Settings, isCertain: boolean) {
  const builds = (kind: string) => flagOf(config.get(`build${kind}`));
  const firstTime = (...names: string[]) =>
    names.map((name) => timeOf(head.get(name))).find(Boolean);
  const isDraft = flagOf(head.get('draft')) ?? flagOf(head.get('published')) === false;
  if (isDraft && !builds('drafts')) return 'it is a draft';
  const start = firstTime('publishdate', 'pubdate', ...(isCertain ? ['published', 'date'] : []));
  if (start && start > Date.now() && !builds('future')) return 'its date is in the future';
  const end = firstTime('expirydate', 'unpublishdate');
  if (end && end < Date.now() && !builds('expired')) return 'it has expired';
  return flagOf(head.get('headless')) ? 'it is headless' : undefined;
}

/** `ignoreFiles` has regular expressions. Only those that a glob can express are read, because others can hang. */
function ignores(pattern: string, path: string): boolean {
  const glob = pattern.replace(/\\.|\.\*|\./g, (sign) => ({ '.*': '**', '.': '?' })[sign] ?? sign);
  return matchesGlob(`**${glob}**`.replace(/^\*\*\^|\$\*\*$/g, ''), path);
}

/** `config` is undefined if the site's configuration isn't at hand. */
export function whyHugoHides(
  path: string,
  heads: Heads,
  config: Settings | undefined,
  text: string,
) {
  const site = config ?? new Map<string, unknown>();
  if (textsOf(site.get('ignorefiles')).some((pattern) => ignores(pattern, `/content/${path}`)))
    return 'ignoreFiles names it';
  const head = cascaded(path, heads, site);
  const why = whyNotBuilt(head, site, true);
  if (why) return why;
  const render = settingsIn(head.get('build') ?? head.get('_build')).get('render');
  // A section without text still gives its chapter a title and a position.
  const isLabel = isSection(path) && /(^|\n)(---|\+\+\+|\})$/.test(text.trimEnd());
  if ((render === 'never' || render === 'link' || flagOf(render) === false) && !isLabel)
    return "its build options don't render it";
  // In a leaf bundle, the other pages are resources.
  const bundle = withFolders(path)
    .slice(0, -1)
    .find((folder) => !path.startsWith(`${folder}index.`) && heads(`${folder}index.md`));
  if (bundle === undefined) return undefined;
  // An HTML file without front matter is more likely a lesson's example.
  const isPage = isMarkdown(path) || heads(path)?.size;
  const isHidden =
    (config && isPage) || whyNotBuilt(cascaded(`${bundle}index.md`, heads, site), site, true);
  return isHidden ? `it is a resource of ${bundle}index.md` : undefined;
}
