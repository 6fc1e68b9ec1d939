import { X } from 'lucide-react'
import { useState, type MouseEvent } from 'react'

import type { texts as en } from '../../i18n/en/help.ts'
import { useT } from '../ui/kit/use-t.ts'
import { useApp } from '../session/session-context.tsx'
import { resolveRelease } from '../../model/releases/releases.ts'
import type { ThemeSetting } from '../session/store/app-state.ts'
import kit from '../ui/kit/controls.module.css'
import { Dialog } from '../ui/kit/Dialog.tsx'
import { TOUCH_MEDIA_QUERY, useMediaQuery } from '../ui/kit/use-media.ts'
import { letterShortcutsSetting } from './letter-keys.ts'
import styles from './HelpDialog.module.css'
import { StageLegend } from './StageLegend.tsx'
import { useSetPreference } from './use-set-preference.ts'
import { helpTexts } from '../../i18n/help-texts.ts'

interface Shortcut {
  readonly keys: readonly string[]
  readonly text: Extract<keyof typeof en, `key${string}`>
}

const PLAYBACK_SHORTCUTS: readonly Shortcut[] = [
  { keys: ['␣'], text: 'keyPlay' },
  { keys: ['←', '→'], text: 'keyStep' },
  { keys: [',', '.'], text: 'keyStepEvent' },
  { keys: ['Shift ←', 'Shift →'], text: 'keyStepMessage' },
  { keys: ['Home', 'End'], text: 'keyEnds' },
  { keys: ['j'], text: 'keyJump' },
  { keys: ['Ctrl Z'], text: 'keyUndo' },
  { keys: ['Ctrl Shift Z'], text: 'keyRedo' },
]
const CLUSTER_SHORTCUTS: readonly Shortcut[] = [
  { keys: ['1', '…', '9'], text: 'keyDigits' },
  { keys: ['Tab'], text: 'keyTab' },
  { keys: ['i'], text: 'keyInside' },
  { keys: ['s'], text: 'keyState' },
  { keys: ['m'], text: 'keyMessage' },
  { keys: ['n'], text: 'keyWrite' },
  { keys: ['k'], text: 'keyCrash' },
  { keys: ['p'], text: 'keyPartition' },
  { keys: ['w'], text: 'keyWhy' },
  { keys: ['/'], text: 'keyConsole' },
  { keys: ['Esc'], text: 'keyEscape' },
  { keys: ['e'], text: 'keyShowAll' },
  { keys: ['?'], text: 'keyHelp' },
]

const PRESENTATION_SHORTCUTS: readonly Shortcut[] = [
  { keys: ['l'], text: 'keyPresentation' },
  { keys: ['PgUp', 'PgDn'], text: 'keyPresentationNext' },
  { keys: ['j'], text: 'keyPresentationStories' },
  { keys: ['h'], text: 'keyPresentationHide' },
  { keys: ['b'], text: 'keyPresentationBlack' },
]

/** Dialog with the keyboard shortcuts (except on touch devices), the legend and the settings. Opened with `?`. */
export function HelpDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT()
  const tHelp = useT(helpTexts)
  const hasKeys = !useMediaQuery(TOUCH_MEDIA_QUERY)
  const title = hasKeys ? t('shell.help') : tHelp('titleTouch')
  return (
    <Dialog label={title} className={styles.dialog} onClose={onClose} onClick={closeOnBackdropClick}>
      <div className={styles.page}>
        <header className={styles.head}>
          <h2>{title}</h2>
          <button className={kit.quiet} type="button" aria-label={t('shell.closeHelp')} onClick={onClose}>
            <X size={18} aria-hidden />
          </button>
        </header>
        {hasKeys && (
          <div className={styles.columns}>
            <ShortcutList title={tHelp('keysGroupTime')} rows={PLAYBACK_SHORTCUTS} />
            <ShortcutList title={tHelp('keysGroupCluster')} rows={CLUSTER_SHORTCUTS} />
            <ShortcutList title={tHelp('keysGroupPresentation')} rows={PRESENTATION_SHORTCUTS} />
          </div>
        )}
        <StageLegend />
        <Settings hasKeys={hasKeys} />
        <SimulationNote />
      </div>
    </Dialog>
  )
}

/** Note on which parts follow the selected etcd release and which are simulated. */
function SimulationNote() {
  const tHelp = useT(helpTexts)
  const release = useApp(({ run }) => run.recording?.config.release ?? null)
  return release === null ? null : (
    <p className={styles.models}>{tHelp('models', { version: resolveRelease(release) })}</p>
  )
}

function ShortcutList({ title, rows }: { readonly title: string; readonly rows: readonly Shortcut[] }) {
  const tHelp = useT(helpTexts)
  return (
    <section>
      <h3>{title}</h3>
      <dl className={styles.keys}>
        {rows.map((row) => (
          <div key={row.text}>
            <dt>
              {row.keys.map((key) => (
                <kbd key={key}>{key === '␣' ? tHelp('keySpace') : key}</kbd>
              ))}
            </dt>
            <dd>{tHelp(row.text)}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}

const THEMES: readonly ThemeSetting[] = ['auto', 'light', 'dark']

function Settings({ hasKeys }: { readonly hasKeys: boolean }) {
  const t = useT()
  const tHelp = useT(helpTexts)
  const choose = useSetPreference()
  const [theme, reduced] = useApp((state) => [state.view.theme, state.view.motion === 'reduced'])
  const [letters, setLetters] = useState(letterShortcutsSetting.on)
  const name = { auto: t('shell.themeAuto'), light: t('shell.themeLight'), dark: t('shell.themeDark') }
  return (
    <section className={styles.settings}>
      <h3>{tHelp('settingsTitle')}</h3>
      <div className={styles.choices}>
        <span className={kit.segments} role="group" aria-label={tHelp('themeLabel')}>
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
                letterShortcutsSetting.set(event.target.checked)
                setLetters(event.target.checked)
              }}
            />
            {tHelp('letterKeys')}
          </label>
        )}
      </div>
    </section>
  )
}

/** Closes the dialog on a backdrop click, whose target is the dialog element itself. */
function closeOnBackdropClick(event: MouseEvent): void {
  if (event.target instanceof HTMLDialogElement) event.target.close()
}
