import { defineConfig } from 'oxlint'

/** Rules for common mistakes, applied to every file. */
const CORE_RULES = `
  for-direction no-async-promise-executor no-case-declarations no-compare-neg-zero no-cond-assign
  no-constant-binary-expression no-constant-condition no-control-regex no-debugger no-delete-var no-dupe-else-if
  no-duplicate-case no-empty no-empty-character-class no-empty-pattern no-empty-static-block no-ex-assign
  no-extra-boolean-cast no-fallthrough no-global-assign no-invalid-regexp no-irregular-whitespace no-loss-of-precision
  no-misleading-character-class no-nonoctal-decimal-escape no-prototype-builtins no-regex-spaces no-self-assign
  no-shadow-restricted-names no-sparse-arrays no-unassigned-vars no-unexpected-multiline no-unsafe-finally
  no-unsafe-optional-chaining no-unused-labels no-unused-private-class-members no-unused-vars no-useless-assignment
  no-useless-backreference no-useless-catch no-useless-escape preserve-caught-error require-yield use-isnan
  valid-typeof no-array-constructor no-unused-expressions no-useless-constructor no-var prefer-const
  prefer-rest-params prefer-spread`
const TYPESCRIPT_RULES = `
  ban-ts-comment consistent-type-imports no-duplicate-enum-values no-dynamic-delete no-empty-object-type no-explicit-any
  no-extra-non-null-assertion no-invalid-void-type no-misused-new no-namespace no-non-null-asserted-nullish-coalescing
  no-non-null-asserted-optional-chain no-non-null-assertion no-require-imports no-this-alias
  no-unnecessary-type-constraint no-unsafe-declaration-merging no-unsafe-function-type no-wrapper-object-types
  prefer-as-const prefer-literal-enum-member prefer-namespace-keyword triple-slash-reference unified-signatures`
/** Rules that need type information. */
const TYPE_AWARE_RULES = `
  await-thenable no-array-delete no-base-to-string no-deprecated no-duplicate-type-constituents no-floating-promises
  no-for-in-array no-generated-empty-object-type no-implied-eval no-meaningless-void-operator no-misused-promises
  no-misused-spread no-mixed-enums no-redundant-type-constituents no-unnecessary-boolean-literal-compare
  no-unnecessary-template-expression no-unnecessary-type-arguments no-unnecessary-type-assertion
  no-unnecessary-type-conversion no-unsafe-argument no-unsafe-assignment no-unsafe-call
  no-unsafe-class-instance-assignment no-unsafe-enum-assignment no-unsafe-enum-comparison no-unsafe-member-access
  no-unsafe-return no-unsafe-unary-minus no-useless-default-assignment only-throw-error prefer-promise-reject-errors
  prefer-reduce-type-parameter prefer-return-this-type related-getter-setter-pairs require-await
  restrict-template-expressions restrict-plus-operands return-await switch-exhaustiveness-check unbound-method
  use-unknown-in-catch-callback-variable`
const REACT_RULES = `
  rules-of-hooks exhaustive-deps static-components use-memo void-use-memo preserve-manual-memoization
  incompatible-library immutability globals refs set-state-in-effect error-boundaries purity set-state-in-render
  unsupported-syntax`

/**
 * The simulator's folders. Their results must be identical in every JavaScript engine, so they may not use clocks,
 * unseeded randomness, locales or inexact math.
 */
const ENGINE_FILES = [
  'base',
  'model',
  'etcd',
  'sim',
  'worker',
  'story',
  'playback',
  'features/*/model',
  'features/*/worker',
].map((name) => `src/${name}/**`)
const NONDETERMINISTIC_MATH = 'log log2 log10 log1p exp expm1 pow sin cos tan atan2 random'
const LOCALE_METHODS = 'localeCompare toLocaleString toLocaleUpperCase toLocaleLowerCase'
const HOST_GLOBALS = 'Date Intl performance setTimeout setInterval console'

/** A comment may not defer work, suppress a type error or hold a directive for another linter. */
const BANNED_IN_COMMENTS = 'todo fixme xxx eslint-disable ts-ignore ts-expect-error'

const SOURCE_FILES = ['src/**', 'tests/support/**']
/** Text catalogs, and a feature's counterparts of the top-level `bench/`, `e2e/` and `tests/`. */
const LENGTH_EXEMPT = ['**/i18n/**', 'src/features/*/{bench,e2e,recorder,tests}/**']
const TEST_FILES = ['src/**/*.test.{ts,tsx}', '**/tests/**', '**/e2e/**']

const words = (text) => text.trim().split(/\s+/)
const errors = (text, prefix = '') => Object.fromEntries(words(text).map((name) => [prefix + name, 'error']))

export default defineConfig({
  plugins: ['typescript', 'react', 'import', 'unicorn'],
  jsPlugins: ['eslint-plugin-regexp'],
  categories: { correctness: 'off' },
  options: { typeAware: true, respectEslintDisableDirectives: false },
  ignorePatterns: ['dist', 'screens', 'tests/fixtures', 'test-results', 'playwright-report'],
  rules: {
    ...errors(CORE_RULES),
    'no-warning-comments': ['error', { terms: words(BANNED_IN_COMMENTS), location: 'anywhere' }],
    'unicorn/filename-case': ['error', { case: 'kebabCase' }],
  },
  overrides: [
    {
      files: ['**/*.tsx'],
      rules: { 'unicorn/filename-case': ['error', { cases: { kebabCase: true, pascalCase: true } }] },
    },
    { files: SOURCE_FILES, excludeFiles: LENGTH_EXEMPT, rules: { 'max-lines': ['error', 500] } },
    {
      files: SOURCE_FILES.map((folder) => `${folder}/*.test.*`),
      excludeFiles: LENGTH_EXEMPT,
      rules: { 'max-lines': ['error', 800] },
    },
    {
      files: ['**/*.spec.ts'],
      rules: {
        'no-restricted-properties': [
          'error',
          {
            property: 'tap',
            message: 'Use `tap` of user-actions.ts, which waits for the page, or `tapPoint`.',
          },
        ],
      },
    },
    {
      files: ['**/*.{ts,tsx}'],
      rules: {
        ...errors(TYPESCRIPT_RULES, 'typescript/'),
        ...errors(TYPE_AWARE_RULES, 'typescript/'),
        'import/no-default-export': 'error',
        // An empty interface with `extends` is the only way to merge a mapped type's keys into a DOM interface.
        'typescript/no-empty-object-type': ['error', { allowInterfaces: 'with-single-extends' }],
        'typescript/restrict-template-expressions': [
          'error',
          {
            allowAny: true,
            allowBoolean: true,
            allowNever: false,
            allowNullish: true,
            allowNumber: true,
            allowRegExp: true,
          },
        ],
        'typescript/restrict-plus-operands': [
          'error',
          {
            allowAny: false,
            allowBoolean: false,
            allowNullish: false,
            allowNumberAndString: false,
            allowRegExp: false,
          },
        ],
        'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
      },
    },
    {
      files: ['**/*.config.ts', 'e2e/{find-chromium,guide-server}.ts'],
      rules: { 'import/no-default-export': 'off' },
    },
    {
      files: TEST_FILES,
      rules: {
        'typescript/no-non-null-assertion': 'off',
        // Playwright requires a destructuring pattern as a fixture's first parameter, even an empty one.
        'no-empty-pattern': ['error', { allowObjectPatternsAsParameters: true }],
      },
    },
    {
      // Links, stories and files are untrusted, so a regular expression must run in linear time.
      files: ['src/**'],
      excludeFiles: TEST_FILES,
      rules: {
        'regexp/no-super-linear-backtracking': ['error', { report: 'potential' }],
        'regexp/no-super-linear-move': ['error', { report: 'potential', ignorePartial: false }],
      },
    },
    { files: ['src/**/*.tsx', 'src/web/session/**'], rules: errors(REACT_RULES, 'react/') },
    {
      files: ENGINE_FILES,
      excludeFiles: ['**/*.test.ts'],
      rules: {
        'no-restricted-globals': ['error', ...words(HOST_GLOBALS)],
        'no-restricted-properties': [
          'error',
          ...words(NONDETERMINISTIC_MATH).map((property) => ({
            object: 'Math',
            property,
            message: 'Differs between engines, or is not seeded.',
          })),
          ...words(LOCALE_METHODS).map((property) => ({ property, message: 'Depends on the locale.' })),
        ],
      },
    },
  ],
})
