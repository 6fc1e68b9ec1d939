import { useT } from '../i18n/use-t.ts'
import { useApp } from '../session/session-context.tsx'
import kit from '../ui/kit/controls.module.css'
import { PHONE, useMedia } from '../ui/kit/use-media.ts'
import { useChoice } from './use-choice.ts'

/** The page in the other language. */
export function LanguageSwitch() {
  const t = useT()
  const choose = useChoice()
  const phone = useMedia(PHONE)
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
