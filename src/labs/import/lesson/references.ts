/** The files that a page includes, shows or links to. */
import { folderOf, pathFrom } from './addresses.ts';
import { includesIn, pathsOfInclude } from './include-forms.ts';

/** The address in a link, a link's definition, an attribute, a script's import or a Liquid filter. */
const ADDRESS =
  /(?:\]\( *|^ {0,3}\[[^\]\n]{1,200}\]: *)(?:<([^<>\n]+)>|([^\s(){}]+))|["']([^"'\n]{1,300}\.\w{1,8})["']|\}\}(\/[^\s()"']+)/gm;

/** Every path that the page's includes can mean. */
export const includedBy = (file: string, text: string): string[] =>
  includesIn(text.split(/\r\n?|\n/)).flatMap((include) =>
    include?.address ? pathsOfInclude(include.address.split(':', 1)[0]!, file) : [],
  );

/** Every path that the page's includes and addresses can mean, in any folder that a site may start at. */
export function referredToBy(file: string, text: string): string[] {
  const above = ['', ...[...file.matchAll(/\//g)].map(({ index }) => file.slice(0, index + 1))];
  const roots = above.flatMap((folder) => [folder, `${folder}static/`, `${folder}public/`]);
  const linked = [...text.matchAll(ADDRESS)].flatMap(([, ...found]) => {
    const address = found.join('').replace(/^@site|[?#].*/g, '');
    // Many sites serve `a.md` as the folder `a/`.
    const folders = address.startsWith('/') ? roots : [folderOf(file), file.replace(/\.\w+$/, '/')];
    return folders.map((folder) => pathFrom(folder, `./${address}`));
  });
  return [...includedBy(file, text), ...linked];
}
