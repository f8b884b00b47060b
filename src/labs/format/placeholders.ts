/** Placeholders such as `{worker-token}`. Their letter case doesn't matter. */

/** Matches `{name}`, but not the shell's `${name}`, curl's `%{name}` or a template's `{{name}}`. */
export const PLACEHOLDER = /(?<![$%{])\{([a-z][\w-]*)\}/gi;

export { TOKENS } from '../../sim/script/values.ts';

/** Spells each placeholder as in `names`, so that whatever fills it in later needs only that spelling. */
export const withPlaceholders = (lines: readonly string[], names: readonly string[]): string[] =>
  lines.map((line) =>
    line.replace(PLACEHOLDER, (whole, written: string) => {
      const name = names.find((each) => each.toLowerCase() === written.toLowerCase());
      return name === undefined ? whole : `{${name}}`;
    }),
  );
