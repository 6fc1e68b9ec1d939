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

import { rulesOffWords } from '../i18n/captions/rules-off.ts'
import type { T } from '../i18n/texts.ts'
import { useT } from '../i18n/use-t.ts'
import { useApp, useSession, useStory } from '../session/session-context.tsx'
import { canLose } from '../../model/protocol/view/reach.ts'
import type { World } from '../../model/protocol/view/world.ts'
import type { RuleName } from '../../model/recording/config.ts'
import { missingRules } from '../../model/recording/missing-rules.ts'
import { isCutOff } from '../scene/stage-scene.ts'
import type { ThemeChoice } from '../session/store/app-state.ts'
import { BrokenSign } from '../ui/kit/BrokenSign.tsx'
import kit from '../ui/kit/controls.module.css'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { termLine } from '../ui/kit/term-paint.ts'
import { PHONE, useMedia } from '../ui/kit/use-media.ts'
import { TapeSwitch } from '../ui/timeline/TimeLine.tsx'
import { isGreeting, showLess } from '../ui/tour/show-all.ts'
import { CalmSwitch } from './CalmSwitch.tsx'
import { EmbedButton } from './EmbedButton.tsx'
import { LanguageSwitch } from './LanguageSwitch.tsx'
import { Logo } from './Logo.tsx'
import { MakeMenu } from './MakeMenu.tsx'
import styles from './Header.module.css'
import { PictureMenu } from './PictureMenu.tsx'
import { present } from '../ui/kit/present.ts'
import { useIsCalm } from './story-signs.ts'
import { useChoice } from './use-choice.ts'
import { useShare } from './use-share.ts'
import { kindOfStory } from './Words.tsx'

const StoryTitle = lazyComponent(async () => (await import('../ui/story/StoryTitle.tsx')).StoryTitle)
const CallTitle = lazyComponent(async () => (await import('../ui/drill/CallTitle.tsx')).CallTitle)

const ICON = { size: 17, strokeWidth: 1.8, 'aria-hidden': true } as const

/** Name of the house, the cluster in one line, and what the page itself can be asked. */
export function Header({ onHelp }: { readonly onHelp: () => void }) {
  const t = useT()
  const session = useSession()
  const phone = useMedia(PHONE)
  const share = useShare()
  const [tape, drill, page] = useApp(({ view, route }) => [view.tape, view.drill, route.page])
  const isOwnRun = page === 'playground' || page === 'editor'
  const told = useStory(kindOfStory)
  // Room for the name of what is told.
  const bare = phone && (told !== undefined || drill !== null)
  // A covered run has nothing to show.
  const covered = drill?.covered === true
  const isCalm = useIsCalm()
  const free = !phone && !covered && !isCalm
  return (
    <header className={styles.header}>
      <h1 className={`${styles.name} ${bare ? kit.unseen : ''}`}>
        <Logo />
        <span className={phone ? kit.unseen : ''}>etcdscope</span>
      </h1>
      {told !== undefined ? (
        <StoryTitle phone={phone} />
      ) : drill !== null ? (
        <CallTitle />
      ) : (
        <ClusterFacts phone={phone} />
      )}
      <div className={styles.tools}>
        {free && told !== 'story' && <History />}
        {free && (
          <button
            className={kit.quiet}
            type="button"
            title={t('shell.lectureHint')}
            onClick={() => present(session, true)}
          >
            <Presentation {...ICON} />
            {t('shell.lecture')}
          </button>
        )}
        {free && told !== 'exercise' && page !== 'compare' && (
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
        {!bare && isOwnRun && <MakeMenu named={!phone} />}
        {!bare && !covered && !isCalm && (
          <button className={kit.quiet} type="button" title={t('shell.shareHint')} onClick={share}>
            <Share {...ICON} />
            <span className={phone ? kit.unseen : ''}>{t('shell.share')}</span>
          </button>
        )}
        {free && <EmbedButton />}
        {free && tape && page !== 'compare' && <TapeSwitch open />}
        {free && <PictureMenu />}
        <LanguageSwitch />
        {!phone && !isCalm && <ThemeSwitch />}
        {!phone && !isCalm && <MotionSwitch />}
        {!bare && !isCalm && (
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
        {isOwnRun && <ShowLess />}
        <CalmSwitch phone={phone} />
      </div>
    </header>
  )
}

/** Back to the lists of the first visit, in the run that they were of. */
function ShowLess() {
  const t = useT()
  const session = useSession()
  const phone = useMedia(PHONE)
  const isOffered = useApp(({ run }) => run.recording !== null && isGreeting(run.recording))
  if (!isOffered || phone) return null
  return (
    <button
      className={kit.quiet}
      type="button"
      aria-keyshortcuts="e"
      aria-label={t('shell.showLess')}
      title={`${t('shell.showLessHint')} ( E )`}
      onClick={() => showLess(session)}
    >
      <ListMinus {...ICON} />
      <span className={styles.spare}>{t('shell.showLess')}</span>
    </button>
  )
}

/** The reader's last actions, taken back and brought back. On a phone the narration's own links are enough. */
function History() {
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

function ClusterFacts({ phone }: { readonly phone: boolean }) {
  const t = useT()
  const cluster = useApp((state) => state.moment?.world.cluster ?? null)
  const spare = useApp(({ moment }) => (moment === null ? 0 : canLose(moment.world)))
  const [leaderTerm, alone] = useApp(({ moment }) => leadership(moment?.world))
  const broken = useApp((state) => state.moment?.world.violations.length ?? 0)
  const config = useApp(({ run }) => run.recording?.config ?? null)
  const off = config === null ? [] : missingRules(config)
  if (cluster === null) return <div className={styles.facts} />
  const leader =
    phone && cluster.leader !== null && leaderTerm !== cluster.term
      ? t('shell.leaderOfShort', { name: cluster.leader, term: leaderTerm })
      : leaderWords(cluster, leaderTerm, alone, t)
  return (
    <ul className={styles.facts} aria-label={t('shell.cluster')}>
      <li className={styles.term}>
        <i style={{ background: termLine(cluster.term) }} />
        <b>{t('shell.term', { term: cluster.term })}</b>
        <span className={phone ? kit.unseen : ''}>{leader}</span>
      </li>
      {off.length > 0 && <RulesOff rules={off} brief={phone} />}
      {phone && <li>{alone ? t('shell.leaderAloneShort', { name: cluster.leader ?? '' }) : leader}</li>}
      <li>
        {cluster.joint !== null
          ? t('shell.joint', { now: cluster.joint.incoming.length, old: cluster.joint.outgoing.length })
          : phone
            ? t('shell.quorum', { n: cluster.quorum })
            : t(spare < 0 ? 'shell.votersNoQuorum' : 'shell.votersCanLose', {
                voters: cluster.voters,
                quorum: cluster.quorum,
                n: spare,
              })}
      </li>
      {broken > 0 ? (
        <li className={styles.broken}>
          <BrokenSign /> <b>{t('shell.broken', { n: broken })}</b>
        </li>
      ) : cluster.checkers === null ? (
        <li title={t(config?.dataDirs === undefined ? 'shell.unjudgedTampered' : 'shell.unjudgedWhy')}>
          {t('shell.unjudged')}
        </li>
      ) : cluster.checkers === 0 ? null : (
        <li title={t('shell.invariantsHold', { n: cluster.checkers })}>
          {/* Without a rule they hold by luck. */}
          {off.length === 0 && <Check size={15} strokeWidth={2.4} aria-hidden />}{' '}
          {t(off.length === 0 ? 'shell.invariants' : 'shell.invariantsWatched', { n: cluster.checkers })}
        </li>
      )}
      <li>{t('shell.revision', { n: cluster.revision })}</li>
      {!phone && <li className={styles.tagline}>{t('shell.taglineShort')}</li>}
    </ul>
  )
}

/** On a phone the picture names them. */
function RulesOff({ rules, brief }: { readonly rules: readonly RuleName[]; readonly brief: boolean }) {
  const t = useT()
  const [names = '', count = ''] = rulesOffWords(rules, t)
  return (
    <li className={styles.off} title={names}>
      <TriangleAlert size={15} strokeWidth={2.2} aria-hidden />
      <b>{brief ? count : names}</b>
    </li>
  )
}

/** Who leads, with its term where another member has a later one by now. */
function leaderWords({ leader, term }: World['cluster'], leaderTerm: number, alone: boolean, t: T): string {
  if (leader === null) return t('shell.noLeader')
  if (leaderTerm === term) return t(alone ? 'shell.leaderAlone' : 'shell.leader', { name: leader })
  const old = { name: leader, term: leaderTerm }
  return t(alone ? 'shell.leaderAloneOf' : 'shell.leaderOf', old)
}

/** The leader's term, and whether it is cut off as the picture says it, which a new one whose news is on its way is not. */
function leadership(world: World | undefined): readonly [number, boolean] {
  const leader = world?.members.find(({ name }) => name === world.cluster.leader)
  return world === undefined || leader === undefined ? [0, false] : [leader.term, isCutOff(leader, world)]
}

/** From the system's theme to the other one first, so that something is seen to change. */
function ThemeSwitch() {
  const t = useT()
  const choose = useChoice()
  const order: readonly ThemeChoice[] = useMedia('(prefers-color-scheme: dark)')
    ? ['auto', 'paper', 'night']
    : ['auto', 'night', 'paper']
  const theme = useApp((state) => state.view.theme)
  const name = { auto: t('shell.themeAuto'), paper: t('shell.themePaper'), night: t('shell.themeNight') }
  const label = t('shell.theme', { theme: name[theme] })
  return (
    <button
      className={kit.quiet}
      type="button"
      aria-label={label}
      title={label}
      onClick={() => choose({ theme: order[(order.indexOf(theme) + 1) % 3] ?? 'auto' })}
    >
      {theme === 'auto' ? <SunMoon {...ICON} /> : theme === 'paper' ? <Sun {...ICON} /> : <Moon {...ICON} />}
    </button>
  )
}

function MotionSwitch() {
  const t = useT()
  const choose = useChoice()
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
