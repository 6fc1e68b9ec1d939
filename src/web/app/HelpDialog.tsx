import { X } from 'lucide-react'
import { useState, type MouseEvent } from 'react'

import type { AreaTexts } from '../i18n/catalogue.ts'
import { help as en } from '../i18n/en/help.ts'
import { useT } from '../i18n/use-t.ts'
import { help as zh } from '../i18n/zh/help.ts'
import { useApp } from '../session/session-context.tsx'
import { releaseNamed } from '../../model/releases/releases.ts'
import type { ThemeChoice } from '../session/store/app-state.ts'
import kit from '../ui/kit/controls.module.css'
import { Dialog } from '../ui/kit/Dialog.tsx'
import { TOUCH, useMedia } from '../ui/kit/use-media.ts'
import { letterKeys } from './letter-keys.ts'
import styles from './HelpDialog.module.css'
import { Legend } from './Legend.tsx'
import { PictureButtons } from './PictureButtons.tsx'
import { useChoice } from './use-choice.ts'

const HELP: AreaTexts<typeof en> = { en, zh }

interface Row {
  readonly keys: readonly string[]
  readonly text: Extract<keyof typeof en, `key${string}`>
}

const TIME: readonly Row[] = [
  { keys: ['␣'], text: 'keyPlay' },
  { keys: ['←', '→'], text: 'keyStep' },
  { keys: [',', '.'], text: 'keyStepEvent' },
  { keys: ['Shift ←', 'Shift →'], text: 'keyStepMessage' },
  { keys: ['Home', 'End'], text: 'keyEnds' },
  { keys: ['j'], text: 'keyJump' },
  { keys: ['Ctrl Z'], text: 'keyUndo' },
  { keys: ['Ctrl Shift Z'], text: 'keyRedo' },
]
const CLUSTER: readonly Row[] = [
  { keys: ['1', '…', '9'], text: 'keyDigits' },
  { keys: ['Tab'], text: 'keyTab' },
  { keys: ['k'], text: 'keyCrash' },
  { keys: ['p'], text: 'keyPartition' },
  { keys: ['w'], text: 'keyWhy' },
  { keys: ['/'], text: 'keyConsole' },
  { keys: ['Esc'], text: 'keyEscape' },
  { keys: ['e'], text: 'keyShowAll' },
  { keys: ['?'], text: 'keyHelp' },
]

const HALL: readonly Row[] = [
  { keys: ['l'], text: 'keyHall' },
  { keys: ['PgUp', 'PgDn'], text: 'keyHallNext' },
  { keys: ['j'], text: 'keyHallScenes' },
  { keys: ['h'], text: 'keyHallHide' },
  { keys: ['b'], text: 'keyHallBlack' },
]

/** Every key there is, where there is a keyboard, and what the page can be set to, while it is wanted. Opened by `?`; the platform's own dialog. */
export function HelpDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT()
  const words = useT(HELP)
  const hasKeys = !useMedia(TOUCH)
  const title = hasKeys ? t('shell.help') : words('titleTouch')
  return (
    <Dialog label={title} className={styles.dialog} onClose={onClose} onClick={closeOutside}>
      <div className={styles.page}>
        <header className={styles.head}>
          <h2>{title}</h2>
          <button className={kit.quiet} type="button" aria-label={t('shell.closeHelp')} onClick={onClose}>
            <X size={18} aria-hidden />
          </button>
        </header>
        {hasKeys && (
          <div className={styles.columns}>
            <Keys title={words('keysGroupTime')} rows={TIME} />
            <Keys title={words('keysGroupCluster')} rows={CLUSTER} />
            <Keys title={words('keysGroupHall')} rows={HALL} />
          </div>
        )}
        <Legend />
        <Settings hasKeys={hasKeys} />
        <section className={styles.settings}>
          <h3>{t('shell.savePicture')}</h3>
          <PictureButtons onDone={onClose} />
        </section>
        <Models />
      </div>
    </Dialog>
  )
}

/** What is etcd's own here, and what is simulated. */
function Models() {
  const words = useT(HELP)
  const release = useApp(({ run }) => run.recording?.config.release ?? null)
  return release === null ? null : (
    <p className={styles.models}>{words('models', { version: releaseNamed(release) })}</p>
  )
}

function Keys({ title, rows }: { readonly title: string; readonly rows: readonly Row[] }) {
  const words = useT(HELP)
  return (
    <section>
      <h3>{title}</h3>
      <dl className={styles.keys}>
        {rows.map((row) => (
          <div key={row.text}>
            <dt>
              {row.keys.map((key) => (
                <kbd key={key}>{key === '␣' ? words('keySpace') : key}</kbd>
              ))}
            </dt>
            <dd>{words(row.text)}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}

const THEMES: readonly ThemeChoice[] = ['auto', 'paper', 'night']

function Settings({ hasKeys }: { readonly hasKeys: boolean }) {
  const t = useT()
  const words = useT(HELP)
  const choose = useChoice()
  const [theme, reduced] = useApp((state) => [state.view.theme, state.view.motion === 'reduced'])
  const [letters, setLetters] = useState(letterKeys.on)
  const name = { auto: t('shell.themeAuto'), paper: t('shell.themePaper'), night: t('shell.themeNight') }
  return (
    <section className={styles.settings}>
      <h3>{words('settingsTitle')}</h3>
      <div className={styles.choices}>
        <span className={kit.segments} role="group" aria-label={words('themeLabel')}>
          {THEMES.map((choice) => (
            <button
              key={choice}
              className={kit.segment}
              type="button"
              aria-pressed={choice === theme}
              onClick={() => choose({ theme: choice })}
            >
              {name[choice]}
            </button>
          ))}
        </span>
        <label>
          <input
            type="checkbox"
            checked={reduced}
            onChange={(event) => choose({ motion: event.target.checked ? 'reduced' : 'full' })}
          />
          {t('shell.motion')}
        </label>
        {hasKeys && (
          <label>
            <input
              type="checkbox"
              checked={letters}
              onChange={(event) => {
                letterKeys.set(event.target.checked)
                setLetters(event.target.checked)
              }}
            />
            {words('letterKeys')}
          </label>
        )}
      </div>
    </section>
  )
}

/** A click on the backdrop lands on the dialog element itself. */
function closeOutside(event: MouseEvent): void {
  if (event.target instanceof HTMLDialogElement) event.target.close()
}
