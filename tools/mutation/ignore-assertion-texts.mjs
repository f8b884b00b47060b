/** A Stryker plugin that leaves out the text of each `assert` call. Stryker's types aren't installed. */
const isAssertionText = ({ listKey, key, parent }) =>
  listKey === 'arguments' && key === 1 && parent.callee.name === 'assert';

export const strykerPlugins = [
  {
    kind: 'Ignore',
    name: 'assertion-texts',
    value: { shouldIgnore: (path) => (isAssertionText(path) ? 'An assertion text' : undefined) },
  },
];
