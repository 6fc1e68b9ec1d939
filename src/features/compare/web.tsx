import {
  type ComparisonSettingChange,
  parseSettingChange,
  formatSettingChange,
  ENABLE_ALL_RULES,
} from '../../model/recording/setting-change.ts'
import { lazyComponent } from '../../web/ui/kit/lazy-component.tsx'
import type { PageSpec } from '../../web/session/pages.ts'
import { withUrlError } from '../../web/api/url-state.ts'
import { RunScreen } from '../../web/app/RunScreen.tsx'
import type { Session } from '../../web/session/session.ts'
import type { WebFeature } from '../../web/session/features.ts'
import { compareLabels } from './i18n/labels.ts'

declare module '../../web/session/route.ts' {
  interface RouteParams {
    /** The current run beside a replay of it with one setting changed. */
    compare: { readonly change: ComparisonSettingChange }
  }
}

const CompareScreen = lazyComponent(async () => (await import('./web/CompareScreen.tsx')).CompareScreen)

const page: PageSpec<'compare'> = {
  page: 'compare',
  section: 'playground',
  run: 'user',
  isSideBySide: true,
  keys: { compare: withUrlError(parseSettingChange) },
  parse: ({ pageKeys }) => {
    const change = pageKeys.compare === undefined ? null : parseSettingChange(pageKeys.compare)
    return change?.ok === true ? { page: 'compare', change: change.value } : null
  },
  print: ({ change }) => ({ pageKeys: { compare: formatSettingChange(change) } }),
  render: ({ change }) => (
    <RunScreen>
      <CompareScreen change={change} />
    </RunScreen>
  ),
}

function compareWithPreVoteToggled(session: Session): void {
  const value = String(!session.recording().config.preVote)
  session.navigate({ page: 'compare', change: { key: 'preVote', value } })
}

export const compare: WebFeature = {
  pages: [page],
  commands: [
    {
      id: 'compare',
      places: ['run-menu'],
      label: (lang) => compareLabels(lang).title,
      hint: (lang) => compareLabels(lang).playAgain,
      when: ({ route, isExercise, isLocked }) => !isExercise && !isLocked && route.page !== 'compare',
      run: compareWithPreVoteToggled,
    },
    {
      places: ['why-card'],
      label: (lang) => compareLabels(lang).playAgain,
      when: ({ isLocked }) => !isLocked,
      run: compareWithPreVoteToggled,
    },
    {
      places: ['violation'],
      label: (lang) => compareLabels(lang).ruleOn,
      run: (session) => session.navigate({ page: 'compare', change: ENABLE_ALL_RULES }),
    },
  ],
}
