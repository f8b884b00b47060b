/**
 * Dockerfile lint rules of BuildKit's frontend (buildkit `frontend/dockerfile/linter/ruleset.go`): each
 * rule's name, description and violation message.
 */
import { goQuote } from '../../../../lib/go-compat/index.ts';

interface Rule {
  readonly why: string;
  /** The last segment of the rule's documentation URL; '' if it has none. */
  readonly page: string;
  readonly tell: (...names: string[]) => string;
  /** True for an experimental rule, which runs only if the user enables it. */
  readonly isExperimental?: true;
}

const didYouMean = (mark: string, name: string) =>
  name === '' ? '' : ` (did you mean ${mark}${name}?)`;

export const RULES = {
  StageNameCasing: {
    why: 'Stage names should be lowercase',
    page: 'stage-name-casing',
    tell: (name) => `Stage name '${name}' should be lowercase`,
  },
  FromAsCasing: {
    why: "The 'as' keyword should match the case of the 'from' keyword",
    page: 'from-as-casing',
    tell: (from, as) => `'${as}' and '${from}' keywords' casing do not match`,
  },
  NoEmptyContinuation: {
    why: 'Empty continuation lines will become errors in a future release',
    page: 'no-empty-continuation',
    tell: () => 'Empty continuation line',
  },
  ConsistentInstructionCasing: {
    why: 'All commands within the Dockerfile should use the same casing (either upper or lower)',
    page: 'consistent-instruction-casing',
    tell: (command, casing) =>
      `Command '${command}' should match the case of the command majority (${casing})`,
  },
  DuplicateStageName: {
    why: 'Stage names should be unique',
    page: 'duplicate-stage-name',
    tell: (name) => `Duplicate stage name ${quoted(name)}, stage names should be unique`,
  },
  ReservedStageName: {
    why: 'Reserved words should not be used as stage names',
    page: 'reserved-stage-name',
    tell: (name) => `Stage name should not use the same name as reserved stage ${quoted(name)}`,
  },
  JSONArgsRecommended: {
    why: 'JSON arguments recommended for ENTRYPOINT/CMD to prevent unintended behavior related to OS signals',
    page: 'json-args-recommended',
    tell: (command) =>
      `JSON arguments recommended for ${command} to prevent unintended behavior related to OS signals`,
  },
  MaintainerDeprecated: {
    why: 'The MAINTAINER instruction is deprecated, use a label instead to define an image author',
    page: 'maintainer-deprecated',
    tell: () => 'Maintainer instruction is deprecated in favor of using label',
  },
  UndefinedArgInFrom: {
    why: 'FROM command must use declared ARGs',
    page: 'undefined-arg-in-from',
    tell: (name, near) => `FROM argument '${name}' is not declared${didYouMean('', near ?? '')}`,
  },
  WorkdirRelativePath: {
    why: 'Relative workdir without an absolute workdir declared within the build can have unexpected results if the base image changes',
    page: 'workdir-relative-path',
    tell: (path) =>
      `Relative workdir ${quoted(path)} can have unexpected results if the base image changes`,
  },
  UndefinedVar: {
    why: 'Variables should be defined before their use',
    page: 'undefined-var',
    tell: (name, near) => `Usage of undefined variable '$${name}'${didYouMean('$', near ?? '')}`,
  },
  MultipleInstructionsDisallowed: {
    why: 'Multiple instructions of the same type should not be used in the same stage',
    page: 'multiple-instructions-disallowed',
    tell: (command) =>
      `Multiple ${command} instructions should not be used in the same stage because only the last one will be used`,
  },
  LegacyKeyValueFormat: {
    why: 'Legacy key/value format with whitespace separator should not be used',
    page: 'legacy-key-value-format',
    tell: (command) =>
      `"${command} key=value" should be used instead of legacy "${command} key value" format`,
  },
  InvalidBaseImagePlatform: {
    why: 'Base image platform does not match expected target platform',
    page: '',
    tell: (image, expected, actual) =>
      `Base image ${image} was pulled with platform ${quoted(actual)}, expected ${quoted(expected)} for current build`,
  },
  RedundantTargetPlatform: {
    why: 'Setting platform to predefined $TARGETPLATFORM in FROM is redundant as this is the default behavior',
    page: 'redundant-target-platform',
    tell: (variable) =>
      `Setting platform to predefined ${variable} in FROM is redundant as this is the default behavior`,
  },
  SecretsUsedInArgOrEnv: {
    why: 'Sensitive data should not be used in the ARG or ENV commands',
    page: 'secrets-used-in-arg-or-env',
    tell: (command, name) =>
      `Do not use ARG or ENV instructions for sensitive data (${command} ${quoted(name)})`,
  },
  InvalidDefaultArgInFrom: {
    why: 'Default value for global ARG results in an empty or invalid base image name',
    page: 'invalid-default-arg-in-from',
    tell: (name) => `Default value for ARG ${name} results in empty or invalid base image name`,
  },
  FromPlatformFlagConstDisallowed: {
    why: 'FROM --platform flag should not use a constant value',
    page: 'from-platform-flag-const-disallowed',
    tell: (platform) => `FROM --platform flag should not use constant value ${quoted(platform)}`,
  },
  CopyIgnoredFile: {
    why: 'Attempting to Copy file that is excluded by .dockerignore',
    page: 'copy-ignored-file',
    tell: (command, file) =>
      `Attempting to ${command} file ${quoted(file)} that is excluded by .dockerignore`,
  },
  ExposeProtoCasing: {
    why: 'Protocol in EXPOSE instruction should be lowercase',
    page: 'expose-proto-casing',
    tell: (port) => `Defined protocol '${port}' in EXPOSE instruction should be lowercase`,
  },
  ExposeInvalidFormat: {
    why: 'IP address and host-port mapping should not be used in EXPOSE instruction. This will become an error in a future release',
    page: 'expose-invalid-format',
    tell: (port) =>
      `EXPOSE instruction should not define an IP address or host-port mapping, found '${port}'`,
  },
} satisfies Readonly<Record<string, Rule>>;

export type RuleName = keyof typeof RULES;

const quoted = (text: string | undefined) => goQuote(text ?? '');

export const pageOf = (name: RuleName) => {
  const { page } = RULES[name];
  return page === '' ? '' : `https://docs.docker.com/go/dockerfile/rule/${page}/`;
};
