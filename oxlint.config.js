import { defineConfig } from 'oxlint'

/** Plain mistakes, in every file. */
const PLAIN = `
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
const TYPESCRIPT = `
  ban-ts-comment consistent-type-imports no-duplicate-enum-values no-dynamic-delete no-empty-object-type no-explicit-any
  no-extra-non-null-assertion no-invalid-void-type no-misused-new no-namespace no-non-null-asserted-nullish-coalescing
  no-non-null-asserted-optional-chain no-non-null-assertion no-require-imports no-this-alias
  no-unnecessary-type-constraint no-unsafe-declaration-merging no-unsafe-function-type no-wrapper-object-types
  prefer-as-const prefer-literal-enum-member prefer-namespace-keyword triple-slash-reference unified-signatures`
/** These ask the compiler for types. */
const TYPED = `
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
const REACT = `
  rules-of-hooks exhaustive-deps static-components use-memo void-use-memo preserve-manual-memoization
  incompatible-library immutability globals refs set-state-in-effect error-boundaries purity set-state-in-render
  unsupported-syntax`

/** The engine's result must be the same in every JavaScript engine: no clock, no chance, no locale, no inexact maths. */
const ENGINE = ['base', 'model', 'etcd', 'sim', 'worker'].map((name) => `src/${name}/**`)
const INEXACT = 'log log2 log10 log1p exp expm1 pow sin cos tan atan2 random'
const OF_LOCALE = 'localeCompare toLocaleString toLocaleUpperCase toLocaleLowerCase'
const OUTSIDE = 'Date Intl performance setTimeout setInterval console'

const words = (text) => text.trim().split(/\s+/)
const errors = (text, prefix = '') => Object.fromEntries(words(text).map((name) => [prefix + name, 'error']))

export default defineConfig({
  plugins: ['typescript', 'react', 'import'],
  categories: { correctness: 'off' },
  options: { typeAware: true },
  ignorePatterns: ['dist', 'screens', 'tests/fixtures', 'test-results', 'playwright-report'],
  rules: errors(PLAIN),
  overrides: [
    {
      files: ['**/*.{ts,tsx}'],
      rules: {
        ...errors(TYPESCRIPT, 'typescript/'),
        ...errors(TYPED, 'typescript/'),
        'import/no-default-export': 'error',
        // Names made by a mapped type are given to an interface of the browser in this way alone.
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
    { files: ['**/*.config.ts'], rules: { 'import/no-default-export': 'off' } },
    {
      files: ['src/**/*.test.{ts,tsx}', 'tests/**', 'e2e/**'],
      rules: {
        'typescript/no-non-null-assertion': 'off',
        // Playwright reads the pattern of a fixture's parameter.
        'no-empty-pattern': ['error', { allowObjectPatternsAsParameters: true }],
      },
    },
    { files: ['src/**/*.tsx', 'src/web/session/**'], rules: errors(REACT, 'react/') },
    {
      files: ENGINE,
      excludeFiles: ['**/*.test.ts', 'src/model/{diagnose,search}/**'],
      rules: {
        'no-restricted-globals': ['error', ...words(OUTSIDE)],
        'no-restricted-properties': [
          'error',
          ...words(INEXACT).map((property) => ({
            object: 'Math',
            property,
            message: 'Differs between engines, or is not seeded.',
          })),
          ...words(OF_LOCALE).map((property) => ({ property, message: 'Depends on the locale.' })),
        ],
      },
    },
  ],
})
