import { useT } from '../i18n/use-t.ts'
import { useApp } from '../session/session-context.tsx'
import kit from '../ui/kit/controls.module.css'
import { PHONE_QUERY, useMediaQuery } from '../ui/kit/use-media.ts'
import { useSetPreference } from './use-set-preference.ts'

export function LanguageSwitch() {
  const t = useT()
  const choose = useSetPreference()
  const phone = useMediaQuery(PHONE_QUERY)
  const other = useApp(({ view }) => view.lang) === 'en' ? 'zh' : 'en'
  return (
    <button
      className={kit.quiet}
      type="button"
      lang={other === 'zh' ? 'zh-CN' : 'en'}
      title={t('shell.otherLanguageName')}
      onClick={() => choose({ lang: other })}
    >
      {t(phone ? 'shell.otherLanguageShort' : 'shell.otherLanguage')}
    </button>
  )
}
