/** Types of install.mjs, which is plain JavaScript because it runs before the dependencies are installed. */
export const root: string;
export function installPackages(): void;
