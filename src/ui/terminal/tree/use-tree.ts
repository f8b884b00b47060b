/** Headless Tree's state in a React component. */
import { createTree, type TreeConfig, type TreeInstance } from '@headless-tree/core';
import { useLayoutEffect, useState } from 'react';

export function useTree<T>(config: TreeConfig<T>): TreeInstance<T> {
  const [tree] = useState(() => createTree(config));
  const [state, setState] = useState(() => tree.getState());
  useLayoutEffect(() => {
    tree.setMounted(true);
    return () => tree.setMounted(false);
  }, [tree]);
  tree.setConfig((before) => ({
    ...before,
    ...config,
    state: { ...state, ...config.state },
    setState: setState as NonNullable<TreeConfig<T>['setState']>,
  }));
  return tree;
}
