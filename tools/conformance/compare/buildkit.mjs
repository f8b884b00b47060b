// Normalizes the nondeterministic order and timing in BuildKit's plain and terminal output.

/** Progress lines that change, or that the client only sometimes prints. */
const MOVING = /^(WARN: |transferring|reading|resolve|extracting|sha256:\w+ [\d.]+)/;

/**
 * Normalizes BuildKit's output. `--progress=plain` output becomes one block per step, sorted by name, without
 * step numbers, times or progress lines. Terminal output loses the times at the ends of its lines.
 */
export function buildkit(text) {
  if (/^ ?\[\+\] /m.test(text))
    return text.replace(/(Building|Running|Stopping) [\d.]+s/g, '$1').replace(/ +[\d.]+s *$/gm, '');
  if (!/^#\d+ \[?(internal|building)|^#0 building with/m.test(text)) return text;
  const steps = new Map();
  const rest = [];
  for (const line of text.split('\n')) {
    const step = /^#(\d+) (.*)$/.exec(line);
    if (!step) {
      rest.push(line.replace(/\x1b\[\d*m/g, '').replace(/^\d+\.\d{3} /, ''));
      continue;
    }
    const [, number, words] = step;
    const said = words
      .replace(/^\d+\.\d{3} /, '')
      .replace(/ [\d.]+s$/, '')
      .replace(/( [\d.]+s)? done$/, '');
    const lines = steps.get(number);
    if (!lines) steps.set(number, [said]);
    else if (!lines.includes(said) && !MOVING.test(said)) lines.push(said);
  }
  return [
    ...[...steps.values()].map((lines) => lines.join('\n  ')).sort((a, b) => (a < b ? -1 : 1)),
    ...rest.filter((line, i, all) => line || all[i - 1]),
  ].join('\n');
}
