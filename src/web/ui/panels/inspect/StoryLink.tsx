import { getStoryTitle, useGuide } from '../../../i18n/story-texts.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import { pageNameToStoryRef } from '../../../../model/story/source.ts'
import controls from '../../kit/controls.module.css'

/** Links to a story by the name of its guide page. Renders nothing until the guide has loaded. */
export function StoryLink({ name }: { readonly name: string }) {
  const t = useT('diagnosis')
  const session = useSession()
  const guide = useGuide(t.lang)
  if (guide === null) return null
  const story = pageNameToStoryRef(name)
  return (
    <p>
      {t('watch')}{' '}
      <button type="button" className={controls.link} onClick={() => session.openStory(story)}>
        {getStoryTitle(story, guide)}
      </button>
    </p>
  )
}
