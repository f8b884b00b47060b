/** A beat's highlight, such as `node:node2` or `port:leader:8088`, as the pictures match it, and its scene. */
import type { Beat } from '../../../host/index.ts';
import type { Scene } from '../../../model/index.ts';

/** Whether the object with this kind and name is highlighted. A port's name is `NODE:PORT`. */
export type IsLit = (kind: string, name: string) => boolean;

/** The highlight, with the node `leader` replaced by that node's name. A service may be named "leader" too. */
export const highlightOf = ({ highlight }: Pick<Beat, 'highlight'>, leader: string): string =>
  highlight.replace(/^(?!service:|load:)(\w+):leader\b/, `$1:${leader}`);

/** A timer would give away the answer to a beat's question. */
export const showsTimers = (caption: string): boolean => !caption.endsWith('?');

export const sceneFor = ({ text }: { readonly text: string }, scene: Scene): Scene =>
  showsTimers(text) ? scene : { ...scene, timers: [] };
