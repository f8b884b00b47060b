/**
 * The IDs of the built-in labs, which links and saved data use. A lab is in `content/N-PATH/NN-TOPIC`. The numbers
 * give the teaching order, and can change. The ID is the topic, unless `lab-ids.json` has a released ID for it.
 */
import released from './lab-ids.json' with { type: 'json' };

const RELEASED_IDS = new Map(Object.entries(released));
const IN_LAB = /.*\bcontent\/\d+-[\w-]+\/\d+-([\w-]+)(?:\/|$)(.*)/;

/** The built-in lab that a path leads into, and the rest of the path. */
export function labAt(path: string): { readonly id: string; readonly file: string } | undefined {
  const [, topic, file = ''] = IN_LAB.exec(path) ?? [];
  return topic === undefined ? undefined : { id: RELEASED_IDS.get(topic) ?? topic, file };
}

/** Selects one lab's entries from the result of a glob import, by their paths in its folder. */
export function entriesOfLab<T>(id: string, all: Readonly<Record<string, T>>): Map<string, T> {
  const own = Object.entries(all).flatMap(([path, entry]) => {
    const lab = labAt(path);
    return lab?.id === id ? [[lab.file, entry] as const] : [];
  });
  return new Map(own);
}
