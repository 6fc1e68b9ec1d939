import {
  Check,
  CircleHelp,
  Columns2,
  ListMinus,
  Moon,
  Presentation,
  Redo2,
  Share,
  Sun,
  SunMoon,
  TriangleAlert,
  Undo2,
  Zap,
  ZapOff,
} from 'lucide-react'

import { formatDisabledRules } from '../i18n/captions/disabled-rules.ts'
import type { Translator } from '../i18n/translator.ts'
import { useT } from '../i18n/use-t.ts'
import { useApp, useSession, useStorySelector } from '../session/session-context.tsx'
import { remainingFailureTolerance } from '../../model/protocol/view/reachability.ts'
import type { World } from '../../model/protocol/view/world.ts'
import type { SafetyRule } from '../../model/recording/config.ts'
import { getDisabledSafetyRules } from '../../model/recording/disabled-rules.ts'
import { isLeaderCutOff } from '../scene/stage-annotations.ts'
import type { ThemeSetting } from '../session/store/app-state.ts'
import { ViolationIcon } from '../ui/kit/ViolationIcon.tsx'
import kit from '../ui/kit/controls.module.css'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { termLineCssColor } from '../ui/kit/term-colors.ts'
import { PHONE_MEDIA_QUERY, useMediaQuery } from '../ui/kit/use-media.ts'
import { TimelineToggle } from '../ui/timeline/CompactTimeline.tsx'
import { isTourRecording, restartTour } from '../ui/tour/tour-mode.ts'
import { SimpleLayoutToggle } from './SimpleLayoutToggle.tsx'
import { EmbedButton } from './EmbedButton.tsx'
import { LanguageSwitch } from './LanguageSwitch.tsx'
import { Logo } from './Logo.tsx'
import { AuthoringMenu } from './AuthoringMenu.tsx'
import styles from './Header.module.css'
import { SaveImageMenu } from './SaveImageMenu.tsx'
import { setPresentationMode } from '../ui/kit/presentation-mode.ts'
import { useIsSimpleLayout } from './story-layers.ts'
import { useSetPreference } from './use-set-preference.ts'
import { useShareLink } from './use-share-link.ts'
import { selectOpenStoryKind } from './CaptionArea.tsx'

const StoryTitle = lazyComponent(async () => (await import('../ui/story/StoryTitle.tsx')).StoryTitle)
const DrillTitle = lazyComponent(async () => (await import('../ui/drill/DrillTitle.tsx')).DrillTitle)

const ICON = { size: 17, strokeWidth: 1.8, 'aria-hidden': true } as const

/** Page header: the logo, a one-line cluster summary or the story title, and the toolbar. */
export function Header({ onHelp }: { readonly onHelp: () => void }) {
  const t = useT()
  const session = useSession()
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const share = useShareLink()
  const [timeline, drill, page] = useApp(({ view, route }) => [view.isTimelineOpen, view.drill, route.page])
  const isOwnRun = page === 'playground' || page === 'editor'
  const storyKind = useStorySelector(selectOpenStoryKind)
  // On phones, drop most buttons to leave room for the story or drill title.
  const isMinimal = phone && (storyKind !== undefined || drill !== null)
  // While a drill hides the cluster, most tools have nothing to show.
  const covered = drill?.covered === true
  const isSimple = useIsSimpleLayout()
  const showsAllTools = !phone && !covered && !isSimple
  return (
    <header className={styles.header}>
      <h1 className={`${styles.name} ${isMinimal ? kit.srOnly : ''}`}>
        <Logo />
        <span className={phone ? kit.srOnly : ''}>etcdscope</span>
      </h1>
      {storyKind !== undefined ? (
        <StoryTitle phone={phone} />
      ) : drill !== null ? (
        <DrillTitle />
      ) : (
        <ClusterSummaryLine phone={phone} />
      )}
      <div className={styles.tools}>
        {showsAllTools && storyKind !== 'story' && <UndoRedoButtons />}
        {showsAllTools && (
          <button
            className={kit.quiet}
            type="button"
            title={t('shell.lectureHint')}
            onClick={() => setPresentationMode(session, true)}
          >
            <Presentation {...ICON} />
            {t('shell.lecture')}
          </button>
        )}
        {showsAllTools && storyKind !== 'exercise' && page !== 'compare' && (
          <button
            className={kit.quiet}
            type="button"
            title={t('why.playAgain')}
            onClick={() => session.compare()}
          >
            <Columns2 {...ICON} />
            {t('shell.compare')}
          </button>
        )}
        {!isMinimal && isOwnRun && <AuthoringMenu showsLabel={!phone} />}
        {!isMinimal && !covered && !isSimple && (
          <button className={kit.quiet} type="button" title={t('shell.shareHint')} onClick={share}>
            <Share {...ICON} />
            <span className={phone ? kit.srOnly : ''}>{t('shell.share')}</span>
          </button>
        )}
        {showsAllTools && <EmbedButton />}
        {showsAllTools && timeline && page !== 'compare' && <TimelineToggle open />}
        {showsAllTools && <SaveImageMenu />}
        <LanguageSwitch />
        {!phone && !isSimple && <ThemeSwitch />}
        {!phone && !isSimple && <MotionSwitch />}
        {!isMinimal && !isSimple && (
          <button
            className={kit.quiet}
            type="button"
            aria-label={t('shell.help')}
            title={`${t('shell.help')} ( ? )`}
            onClick={onHelp}
          >
            <CircleHelp {...ICON} />
          </button>
        )}
        {isOwnRun && <ShowLessButton />}
        <SimpleLayoutToggle phone={phone} />
      </div>
    </header>
  )
}

/** Button that returns to the tour's simplified key-list view. Only shown for the tour's recording. */
function ShowLessButton() {
  const t = useT()
  const session = useSession()
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const isOffered = useApp(({ run }) => run.recording !== null && isTourRecording(run.recording))
  if (!isOffered || phone) return null
  return (
    <button
      className={kit.quiet}
      type="button"
      aria-keyshortcuts="e"
      aria-label={t('shell.showLess')}
      title={`${t('shell.showLessHint')} ( E )`}
      onClick={() => restartTour(session)}
    >
      <ListMinus {...ICON} />
      <span className={styles.optionalLabel}>{t('shell.showLess')}</span>
    </button>
  )
}

/** Undo and redo buttons for user actions. Omitted on phones, where the caption has its own links. */
function UndoRedoButtons() {
  const t = useT()
  const session = useSession()
  const [undoable, redoable] = useApp((state) => [state.run.undoable, state.run.redoable])
  return (
    <>
      <button
        className={kit.quiet}
        type="button"
        aria-label={t('shell.undo')}
        title={`${t('shell.undo')} (Ctrl+Z)`}
        disabled={!undoable}
        onClick={() => void session.undo()}
      >
        <Undo2 {...ICON} />
      </button>
      <button
        className={kit.quiet}
        type="button"
        aria-label={t('shell.redo')}
        title={`${t('shell.redo')} (Ctrl+Shift+Z)`}
        disabled={!redoable}
        onClick={() => void session.redo()}
      >
        <Redo2 {...ICON} />
      </button>
    </>
  )
}

function ClusterSummaryLine({ phone }: { readonly phone: boolean }) {
  const t = useT()
  const cluster = useApp((state) => state.moment?.world.cluster ?? null)
  const tolerance = useApp(({ moment }) => (moment === null ? 0 : remainingFailureTolerance(moment.world)))
  const [leaderTerm, alone] = useApp(({ moment }) => leadership(moment?.world))
  const violations = useApp((state) => state.moment?.world.violations.length ?? 0)
  const config = useApp(({ run }) => run.recording?.config ?? null)
  const off = config === null ? [] : getDisabledSafetyRules(config)
  if (cluster === null) return <div className={styles.summary} />
  const leader =
    phone && cluster.leader !== null && leaderTerm !== cluster.term
      ? t('shell.leaderOfShort', { name: cluster.leader, term: leaderTerm })
      : formatLeaderLabel(cluster, leaderTerm, alone, t)
  return (
    <ul className={styles.summary} aria-label={t('shell.cluster')}>
      <li className={styles.term}>
        <i style={{ background: termLineCssColor(cluster.term) }} />
        <b>{t('shell.term', { term: cluster.term })}</b>
        <span className={phone ? kit.srOnly : ''}>{leader}</span>
      </li>
      {off.length > 0 && <DisabledRulesWarning rules={off} brief={phone} />}
      {phone && <li>{alone ? t('shell.leaderAloneShort', { name: cluster.leader ?? '' }) : leader}</li>}
      <li>
        {cluster.joint !== null
          ? t('shell.joint', { now: cluster.joint.incoming.length, old: cluster.joint.outgoing.length })
          : phone
            ? t('shell.quorum', { n: cluster.quorum })
            : t(tolerance < 0 ? 'shell.votersNoQuorum' : 'shell.votersCanLose', {
                voters: cluster.voters,
                quorum: cluster.quorum,
                n: tolerance,
              })}
      </li>
      {violations > 0 ? (
        <li className={styles.violated}>
          <ViolationIcon /> <b>{t('shell.broken', { n: violations })}</b>
        </li>
      ) : cluster.checkers === null ? (
        <li title={t(config?.dataDirs === undefined ? 'shell.unjudgedTampered' : 'shell.unjudgedWhy')}>
          {t('shell.unjudged')}
        </li>
      ) : cluster.checkers === 0 ? null : (
        <li title={t('shell.invariantsHold', { n: cluster.checkers })}>
          {/* With a safety rule off, the invariants hold only by luck, so omit the check mark. */}
          {off.length === 0 && <Check size={15} strokeWidth={2.4} aria-hidden />}{' '}
          {t(off.length === 0 ? 'shell.invariants' : 'shell.invariantsWatched', { n: cluster.checkers })}
        </li>
      )}
      <li>{t('shell.revision', { n: cluster.revision })}</li>
      {!phone && <li className={styles.tagline}>{t('shell.taglineShort')}</li>}
    </ul>
  )
}

/** Warns that safety rules are disabled. On phones it shows only their count, since the stage names them. */
function DisabledRulesWarning({
  rules,
  brief,
}: {
  readonly rules: readonly SafetyRule[]
  readonly brief: boolean
}) {
  const t = useT()
  const [names = '', count = ''] = formatDisabledRules(rules, t)
  return (
    <li className={styles.off} title={names}>
      <TriangleAlert size={15} strokeWidth={2.2} aria-hidden />
      <b>{brief ? count : names}</b>
    </li>
  )
}

/** Formats the leader label, adding the leader's term if another member has reached a higher one. */
function formatLeaderLabel(
  { leader, term }: World['cluster'],
  leaderTerm: number,
  alone: boolean,
  t: Translator,
): string {
  if (leader === null) return t('shell.noLeader')
  if (leaderTerm === term) return t(alone ? 'shell.leaderAlone' : 'shell.leader', { name: leader })
  const old = { name: leader, term: leaderTerm }
  return t(alone ? 'shell.leaderAloneOf' : 'shell.leaderOf', old)
}

/**
 * Returns the leader's term and whether the stage shows it as isolated. A new leader whose first messages are still in
 * flight is not isolated.
 */
function leadership(world: World | undefined): readonly [number, boolean] {
  const leader = world?.members.find(({ name }) => name === world.cluster.leader)
  return world === undefined || leader === undefined
    ? [0, false]
    : [leader.term, isLeaderCutOff(leader, world)]
}

/**
 * Cycles through the themes. From "auto" it goes to the opposite of the system theme first, so that the click has a
 * visible effect.
 */
function ThemeSwitch() {
  const t = useT()
  const choose = useSetPreference()
  const order: readonly ThemeSetting[] = useMediaQuery('(prefers-color-scheme: dark)')
    ? ['auto', 'light', 'dark']
    : ['auto', 'dark', 'light']
  const theme = useApp((state) => state.view.theme)
  const name = { auto: t('shell.themeAuto'), light: t('shell.themeLight'), dark: t('shell.themeDark') }
  const label = t('shell.theme', { theme: name[theme] })
  return (
    <button
      className={kit.quiet}
      type="button"
      aria-label={label}
      title={label}
      onClick={() => choose({ theme: order[(order.indexOf(theme) + 1) % 3] ?? 'auto' })}
    >
      {theme === 'auto' ? <SunMoon {...ICON} /> : theme === 'light' ? <Sun {...ICON} /> : <Moon {...ICON} />}
    </button>
  )
}

function MotionSwitch() {
  const t = useT()
  const choose = useSetPreference()
  const reduced = useApp((state) => state.view.motion === 'reduced')
  return (
    <button
      className={kit.quiet}
      type="button"
      aria-pressed={reduced}
      aria-label={t('shell.motion')}
      title={t('shell.motion')}
      onClick={() => choose({ motion: reduced ? 'full' : 'reduced' })}
    >
      {reduced ? <ZapOff {...ICON} /> : <Zap {...ICON} />}
    </button>
  )
}
