/** The version in package.json. The build injects these constants (tools/build/constants.ts). */
declare const DRYDOCK_VERSION: string;
/** The URL of the repository's bug form, or '' if the build doesn't know the repository. */
declare const DRYDOCK_BUG_FORM: string;
