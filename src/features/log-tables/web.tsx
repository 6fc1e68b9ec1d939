import { lazyComponent } from '../../web/ui/kit/lazy-component.tsx'
import type { PageSpec } from '../../web/session/pages/pages.ts'
import { ok } from '../../base/result.ts'
import { migrateClassLinkVersion, VARIANT_VERSION } from '../../migrations/student-variant.ts'
import type { WebFeature } from '../../web/session/pages/features.ts'
import { getLanguagePack } from '../../i18n/translator.ts'
import { oneOf, integerIn } from '../../web/session/url/codecs.ts'

declare module '../../web/session/pages/route.ts' {
  interface RouteParams {
    /** A table of Raft logs, and what follows from it. */
    logs: {
      /** The table as text, which may be malformed. Null for the default table. */
      readonly logs: string | null
      readonly hidesAnswers: boolean
      /** If set, the page instead gives each student a table, derived from this number and the student's name. */
      readonly classSeed: number | null
      /** The version of that exercise's goal. */
      readonly variantVersion: number
      /** The teacher who set that exercise. */
      readonly author: string | null
      /** Whether the page opens with the dialog that makes the table an exercise. It is not part of the URL. */
      readonly opensExerciseDialog?: boolean
    }
  }
}

const LogTableScreen = lazyComponent(async () => (await import('./web/LogTableScreen.tsx')).LogTableScreen)

const page: PageSpec<'logs'> = {
  page: 'logs',
  section: 'teach',
  run: 'none',
  storyParent: (lang) => getLanguagePack(lang).logTableLabels,
  keys: {
    logs: ok,
    answers: oneOf(['0', '1']),
    class: integerIn(0, 999_999_999),
    variant: integerIn(1, VARIANT_VERSION),
  },
  parse: ({ page, author, pageKeys: { logs = null, answers, class: seed, variant } }) => {
    if (page !== 'logs' && logs === null) return null
    const classSeed = seed === undefined ? null : Number(seed)
    const variantVersion = classSeed === null ? VARIANT_VERSION : migrateClassLinkVersion(variant)
    return { page: 'logs', logs, hidesAnswers: answers === '0', classSeed, variantVersion, author }
  },
  print: ({ page, logs, hidesAnswers, classSeed, variantVersion, author }) => ({
    page,
    author,
    pageKeys: {
      logs: logs ?? undefined,
      answers: hidesAnswers ? '0' : undefined,
      class: classSeed?.toString(),
      variant: classSeed === null ? undefined : String(variantVersion),
    },
  }),
  render: (route) => <LogTableScreen route={route} />,
}

const DEFAULT_ROUTE = {
  page: 'logs',
  logs: null,
  hidesAnswers: false,
  classSeed: null,
  variantVersion: VARIANT_VERSION,
  author: null,
} as const

export const logTables: WebFeature = {
  pages: [page],
  commands: [
    {
      places: ['teach'],
      order: -2,
      label: (lang) => getLanguagePack(lang).logTableLabels.title,
      hint: (lang) => getLanguagePack(lang).logTableLabels.about,
      run: (session) => session.navigate(DEFAULT_ROUTE),
    },
    {
      places: ['teach'],
      order: -1,
      label: (lang) => getLanguagePack(lang).logTableLabels.homework,
      hint: (lang) => getLanguagePack(lang).logTableLabels.homeworkAbout,
      run: (session) => session.navigate({ ...DEFAULT_ROUTE, opensExerciseDialog: true }),
    },
  ],
}
