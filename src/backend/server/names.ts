/** Names as a teacher pastes them: one a line, also from the columns of a table. */

const NAME_MAX = 80;

/** Throws an Error whose message is for the teacher. */
export function readNames(text: string): string[] {
  const names = text
    .split(/\r\n|[\r\n]/)
    .map((line) => line.replace(/[\s\p{Cc}";]+/gu, ' ').trim())
    .map((name) => name.normalize())
    .filter((name) => name !== '');
  if (names.length === 0) throw new Error('Write the names, one a line.');
  const long = names.find(({ length }) => length > NAME_MAX);
  if (long !== undefined)
    throw new Error(
      `"${long.slice(0, 20)}..." has more than ${NAME_MAX} letters: one name a line.`,
    );
  const twice = names.find((name, at) => names.indexOf(name) < at);
  if (twice !== undefined)
    throw new Error(`"${twice}" stands there twice: write something that tells them apart.`);
  return names;
}
