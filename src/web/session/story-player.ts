import { createActor, fromCallback, fromPromise } from 'xstate'
import type { StoreApi } from 'zustand/vanilla'

import { comparePos, type Pos } from '../../model/position.ts'
import type { PlayedSaid } from '../../model/story/story.ts'
import type { EngineClient } from './engine-client.ts'
import type { ModesActor } from './machines/modes.ts'
import {
  orderOf,
  storyMachine,
  type Order,
  type StoryActor,
  type StoryEvent,
  type Walked,
} from './machines/story-machine.ts'
import { mannerOf, saidAt, type Staged, type Stop } from './machines/story-state.ts'
import type { FramePlayer } from './playback/frame-player.ts'
import { playTo } from './playback/play-to.ts'
import type { RunLink } from './run-link.ts'
import type { AppState } from './store/app-state.ts'
import { viewBeside } from './store/shown-beside.ts'
import type { Staging } from './story-stager.ts'

/** Nobody waits longer for a step, in ms: what takes the director more is played faster. */
const LONGEST_WALK_MS = 7000
/** Of a walk that takes longer than was known when it began, the rest. */
const LAST_MS = 900

/** The story machine with a run under it: it stages in the worker, shows moments, and plays from one to the next. */
export function createStoryPlayer(
  store: StoreApi<AppState>,
  frames: FramePlayer,
  run: RunLink,
  modes: ModesActor,
  client: EngineClient,
): StoryActor {
  /** The run that was loaded last, and its recording as the page has it. */
  let loaded: { readonly run: string; readonly as: string } | null = null
  const recording = (): string => JSON.stringify(store.getState().run.recording)
  /** Whether the page shows this run, as it was staged: not another one, and none that the reader changed. */
  const isShown = (staged: Stop['run']): boolean =>
    loaded?.run === JSON.stringify(staged.recording) && loaded.as === recording()

  const show = async ({ run: staged }: Stop, pos: Pos): Promise<void> => {
    modes.send({ type: 'PAUSE' })
    if (isShown(staged) && comparePos(frames.here(), pos) <= 0) {
      if (!frames.jump(pos)) await run.seek({ kind: 'pos', pos })
      return
    }
    // Loaded anew the run has no future yet: a step back forgets what came after it.
    await run.load(staged.recording, pos)
    loaded = { run: JSON.stringify(staged.recording), as: recording() }
  }

  const walk = async (stop: Stop, signal: AbortSignal): Promise<Walked> => {
    const { pos, from } = stop
    if (from === null || comparePos(from, pos) >= 0 || store.getState().view.motion === 'reduced') {
      await show(stop, pos)
      return 'shown'
    }
    // An answer may have led elsewhere since the stop before.
    if (!isShown(stop.run) || comparePos(frames.here(), pos) > 0) await show(stop, from)
    if (signal.aborted) return 'left'
    const end = performance.now() + LONGEST_WALK_MS
    const hurry = (): void => {
      const leftMs = frames.viewMs(pos.at) - frames.viewMs(frames.micros())
      frames.hurry(Math.max(1, leftMs / Math.max(LAST_MS, end - performance.now())))
    }
    hurry()
    // The story tells of a promise that breaks on the way.
    frames.passBroken(true)
    const timer = setInterval(hurry, 100)
    const came = await playTo(store, modes, () => frames.pos(), pos, signal).finally(() => {
      clearInterval(timer)
      frames.hurry(1)
      frames.passBroken(false)
    })
    if (!came || signal.aborted) return 'left'
    await show(stop, pos)
    return 'played'
  }

  /** Markdown and our pages come with the first story. */
  const stager = () => import('./story-stager.ts')
  const others: Staging['others'] = ({ pos, text }) =>
    run.change(() => ({ kind: 'line', at: pos, line: text, watch: true, typed: false }))
  const staging: Staging = { store, client, here: () => frames.here(), others }
  const stage = async (order: Order): Promise<Staged> => {
    const [loaded] = await Promise.all([stager(), run.opened()])
    return loaded.stage(staging, order)
  }

  const teller = createActor(
    storyMachine.provide({
      actions: {
        play: () => {
          const { motion, embed } = store.getState().view
          if (motion === 'full' && embed === null) modes.send({ type: 'PLAY' })
        },
      },
      actors: {
        stage: fromPromise<Staged, Order>(({ input }) => stage(input)),
        arrive: fromPromise<unknown, Stop>(({ input }) => show(input, input.pos)),
        walk: fromPromise<Walked, Stop>(({ input, signal }) => walk(input, signal)),
        watch: fromCallback<StoryEvent, Stop>(({ sendBack }) => {
          const here = frames.here()
          return store.subscribe(() => {
            if (comparePos(frames.here(), here) !== 0) sendBack({ type: 'STRAY' })
          })
        }),
        judge: fromCallback<StoryEvent, Staged>(({ input, sendBack }) => {
          let isOver = false
          let leave = (): void => undefined
          void stager().then(({ judge }) => {
            if (!isOver) leave = judge(staging, input, (judged) => sendBack({ type: 'JUDGED', judged }))
          })
          return () => {
            isOver = true
            leave()
          }
        }),
      },
    }),
  )
  followStory(teller, store)
  followLanguage(teller, store, stage)
  return teller
}

/** A stop shows what it speaks of, and a drill covers it. */
function followStory(teller: StoryActor, store: StoreApi<AppState>): void {
  let shown: PlayedSaid | null = null
  let covered: boolean | null = null
  teller.subscribe(({ context }) => {
    const said = saidAt(context.story, context)
    const covers = mannerOf(context) === 'drill' ? context.lifted === null : null
    const beside = said === null || said === shown ? null : { ...viewBeside(said.shown), invited: false }
    const drill = covers === covered ? null : { drill: covers === null ? null : { covered: covers } }
    shown = said
    covered = covers
    if (beside === null && drill === null) return
    // The report of a night stands in the guide's place.
    store.setState(({ view }) => ({
      view: { ...view, ...beside, ...drill, ...(covers === false && { lens: 'guide' }) },
    }))
  })
}

/** In another language the reader stays where he is: both pages have the same blocks. */
function followLanguage(
  teller: StoryActor,
  store: StoreApi<AppState>,
  stage: (order: Order) => Promise<Staged>,
): void {
  let asked = ''
  const look = (): void => {
    const { context } = teller.getSnapshot()
    const { source, story } = context
    const { lang } = store.getState().view
    if (source === null || story === null || story.lang === lang || source.kind === 'story')
      return void (asked = '')
    if (asked === lang) return
    asked = lang
    void stage(orderOf(context)).then(
      (staged) => {
        const isWanted = teller.getSnapshot().context.story === story && store.getState().view.lang === lang
        if (isWanted && staged.story.stops.length === story.stops.length)
          teller.send({ type: 'REWORD', staged })
      },
      // Who is offline keeps the language that he has.
      () => undefined,
    )
  }
  store.subscribe(({ view }, before) => {
    if (view.lang !== before.view.lang) look()
  })
  teller.subscribe(look)
}
