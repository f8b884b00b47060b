/**
 * The types that a dependency gets in the browser's project if it asks for Node's (`typeRoots` in the tsconfig).
 * The real ones would let the page's code use Node's globals, and JavaScript that browsers lack.
 */
export {};
