/** Lint rules that oxlint doesn't have. `.oxlintrc.json` turns them on. */

const withoutAssertion = (node) => (node?.type === 'TSAsExpression' ? node.expression : node);

/** In `const [a, b] = [x, y]`, a reader must count to match each name with its value. */
const noPackedDeclaration = {
  create: (context) => ({
    VariableDeclarator(node) {
      const value = withoutAssertion(node.init);
      if (node.id.type !== 'ArrayPattern' || value?.type !== 'ArrayExpression') return;
      // A spread has an unknown length, so its values have no names yet.
      if (value.elements.some((element) => element?.type === 'SpreadElement')) return;
      context.report({ node, message: 'Write one declaration per variable.' });
    },
  }),
};

export default {
  meta: { name: 'drydock' },
  rules: { 'no-packed-declaration': noPackedDeclaration },
};
