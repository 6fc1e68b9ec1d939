import { useEffect, useReducer } from 'react'

import { findApplicationPicture } from '../../../renderer/close-up/revisions/application-pictures.ts'
import type { ApplicationPicture } from '../../../renderer/close-up/revisions/picture.ts'
import { loadPictures } from '../../session/pages/features.ts'
import { useSession } from '../../session/session-context.tsx'

/** Returns the picture of an application, or undefined without a name and while it loads. A failure to load shows a notice. */
export function useApplicationPicture(name: string | undefined): ApplicationPicture | undefined {
  const session = useSession()
  const [, rerender] = useReducer((count: number) => count + 1, 0)
  const picture = findApplicationPicture(name)
  const isMissing = name !== undefined && picture === undefined
  useEffect(() => {
    if (isMissing) loadPictures().then(rerender, () => session.showError({ why: 'not-loaded' }))
  }, [session, isMissing])
  return picture
}
