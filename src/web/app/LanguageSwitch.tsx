import { useApp } from '../session/session-context.tsx'
import kit from '../ui/kit/controls.module.css'
import { PHONE_MEDIA_QUERY } from '../ui/kit/breakpoints.ts'
import { useMediaQuery } from '../ui/kit/use-media.ts'
import { useSetPreference } from './use-set-preference.ts'
import { LANGUAGES, otherLangs } from '../../base/lang.ts'

/** Button that switches to the next language in the list, and is labeled in that language. */
export function LanguageSwitch() {
  const choose = useSetPreference()
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const lang = useApp(({ view }) => view.lang)
  const [next = lang] = otherLangs(lang)
  const { tag, name, shortName, switchLabel } = LANGUAGES[next]
  return (
    <button
      className={kit.quiet}
      type="button"
      lang={tag}
      title={switchLabel}
      onClick={() => choose({ lang: next })}
    >
      {phone ? shortName : name}
    </button>
  )
}
