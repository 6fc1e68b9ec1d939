import { useEffect } from 'react'

import { useT } from '../../../web/i18n/use-t.ts'
import { useGuide } from '../../../web/i18n/story-texts.ts'
import { useSession } from '../../../web/session/session-context.tsx'
import { useRetainedState } from '../../../web/ui/kit/use-retained-state.ts'
import { BugCatalog } from './BugCatalog.tsx'
import { parseReleaseInput } from './parse-release-input.ts'
import { ContentPage } from '../../../web/app/ContentPage.tsx'
import type { EtcdRelease } from '../../../model/releases/release-name.ts'

/** Full-page catalog of real etcd bugs. The URL includes the release the user typed, so the result can be shared. */
export function BugCatalogScreen({ release }: { readonly release: EtcdRelease | null }) {
  const t = useT('guide')
  const session = useSession()
  const guide = useGuide(t.lang)
  // The field keeps text that is not a release yet, and its value between visits.
  const [text, setText] = useRetainedState('my release', '')
  const typed = release === null || release === releaseIn(text) ? text : release
  useEffect(() => session.navigate({ page: 'bugs', release: releaseIn(typed) }), [session, typed])
  const onType = (next: string): void => {
    setText(next)
    session.navigate({ page: 'bugs', release: releaseIn(next) })
  }
  return (
    <ContentPage width="full">
      {guide !== null && <BugCatalog guide={guide} releaseText={typed} onReleaseTextChange={onType} />}
    </ContentPage>
  )
}

/** Returns the release that the text names, or null if it names none. */
function releaseIn(text: string): EtcdRelease | null {
  const release = parseReleaseInput(text)
  return release.ok ? release.value : null
}
