/** Directives that nginx refused because they are outside their block. */
import type { Edit } from '../chain.ts';
import { rule, type Answer } from '../rule.ts';
import { replaceIn, rewrite, type Place } from '../settings.ts';
import { showLines, stageAt } from './dockerfile.ts';
import { changeFix, dockerfileFix } from './fixes.ts';
import { causeAt, type Site } from './site.ts';

export const NGINX_MAIN = '/etc/nginx/nginx.conf';
export const NGINX_SITES = '/etc/nginx/conf.d';

const OF_SERVER = ['listen', 'server_name', 'location', 'return', 'rewrite', 'try_files'];
const OF_EVENTS = ['worker_connections', 'multi_accept', 'use'];

export const refusedDirective = (message: string): string | undefined =>
  /"(\w+)" directive is not allowed here/.exec(message)?.[1];

/** The block that a directive needs, if it isn't one of the main context. */
function blockOf(directive: string): string {
  if (directive === 'proxy_pass') return 'location';
  if (OF_SERVER.includes(directive)) return 'server';
  return OF_EVENTS.includes(directive) ? 'events' : 'http';
}

const codeOf = ({ text }: Place) => text.replace(/#.*/s, '');

/** The number of blocks that the lines leave open. */
const depthAfter = (lines: readonly Place[]) =>
  lines.map(codeOf).reduce((sum, code) => sum + code.split('{').length - code.split('}').length, 0);

/** The lines of the directive that starts at a line, with its block. */
function statementAt(lines: readonly Place[], line: number): Place[] {
  const rest = lines.slice(line - 1);
  const end = rest.findIndex(
    (place, i) => /[;}]\s*$/.test(codeOf(place)) && depthAfter(rest.slice(0, i + 1)) === 0,
  );
  return rest.slice(0, end + 1);
}

interface Refused {
  readonly directive: string;
  readonly lines: readonly Place[];
  readonly line: number;
  readonly rebuilds: boolean;
}

/** The file has the block that the refused directive needs, and the directive is in none of that kind. */
export const outsideBlock = rule(
  'nginx line outside its block',
  async (site: Site, { directive, lines, line, rebuilds }: Refused): Answer => {
    const block = blockOf(directive);
    const homes = lines
      .filter((place) => codeOf(place).trim().split(/[\s{]/)[0] === block)
      .map((place) => statementAt(lines, place.line));
    const own = statementAt(lines, line);
    const [first] = own;
    const home = homes.findLast(([head]) => head && head.line < line) ?? homes[0];
    if (!first || !home || homes.some((each) => each.includes(first))) return undefined;
    // Inside another block, the directive may as well be one of the main context.
    if (block === 'http' && depthAfter(lines.slice(0, line - 1)) > 0) return undefined;
    const end = home.at(-1);
    const indent = /^\s*/.exec(home[1]?.text ?? '')?.[0] ?? '';
    const texts = own.map(({ text }) => text);
    const edits: Edit[] | undefined =
      end?.text.trim() === '}'
        ? [
            rewrite(end, ...texts.map((text) => indent + text), end.text),
            { ...rewrite(first), before: texts },
          ]
        : undefined;
    return causeAt(
      site,
      { kind: 'outside-block', directive, block },
      showLines(first.path),
      edits && (await changeFix(site, { edits, rebuilds })),
    );
  },
);

/** A Dockerfile line or a `docker` call appends the refused directive to nginx.conf, so it is in no block. */
export const appendedDirective = rule(
  'line appended to nginx.conf',
  async (site: Site, directive: string): Answer => {
    const appends = (text: string) =>
      text.includes(directive) && text.replace(/>> */g, '>>').includes(`>>${NGINX_MAIN}`);
    const place = (await stageAt(site)).before.find(({ text }) => appends(text));
    if (!place && !site.q.calls.some(({ words }) => words.some(appends))) return undefined;
    const block = blockOf(directive);
    // The image includes these files inside `http`.
    const edit = place && replaceIn(place, NGINX_MAIN, `${NGINX_SITES}/${directive}.conf`);
    return causeAt(
      site,
      { kind: 'outside-block', directive, block },
      place && showLines(place.path),
      block === 'http' ? await dockerfileFix(site, edit) : [],
    );
  },
);
