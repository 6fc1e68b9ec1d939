import { expect, test } from 'vitest'
import { createActor } from 'xstate'

import { createView } from '../../model/view.ts'
import { type Capabilities, getCapabilities } from './capabilities.ts'
import { PLAYGROUND_ROUTE, type Route } from './pages/route.ts'
import { routeToStoryPage } from './pages/pages.ts'
import { stepMachine } from './steps/step-machine.ts'
import type { EmbedSettings, UiViewState } from './store/app-state.ts'
import { DEFAULT_VIEW_STATE } from './store/initial-state.ts'
import { storyMachine } from './story/story-machine.ts'
import { deriveStoryState, type StoryState } from './story/story-state.ts'

const NO_STORY = deriveStoryState(
  createActor(storyMachine).getSnapshot(),
  createActor(stepMachine).getSnapshot(),
)

type Situation = readonly [Route, StoryState]

function open(kind: 'scene' | 'demo' | 'exercise', phase: StoryState['phase']): Situation {
  const source = { kind, id: 'any' }
  const takenOverAt = phase === 'takenOver' ? 1000 : null
  return [routeToStoryPage(source), { phase, context: { ...NO_STORY.context, source, takenOverAt } }]
}

const FREE_PLAY: Situation = [PLAYGROUND_ROUTE, NO_STORY]
const APP = {}
const figure = (settings: Partial<EmbedSettings> = {}): Partial<UiViewState> => ({
  embed: { parts: ['narration'], controls: 'play', lock: null, ...settings },
})

test.each<[string, Partial<UiViewState>, Situation, Partial<Capabilities>]>([
  [
    'the playground offers everything',
    APP,
    FREE_PLAY,
    { hasActionBar: true, hasViewTabs: true, hasDetails: true, captionAuthor: 'live' },
  ],
  [
    'a demo keeps the actions',
    APP,
    open('demo', 'playing'),
    { hasActionBar: true, canDragLines: false, captionAuthor: 'demo' },
  ],
  [
    'a scene has none',
    APP,
    open('scene', 'here'),
    { hasActionBar: false, hasPowerButtons: true, captionAuthor: 'story' },
  ],
  [
    'until it is taken over',
    APP,
    open('scene', 'takenOver'),
    { hasActionBar: true, figurePlayground: null, captionAuthor: 'live' },
  ],
  [
    'an exercise hides hints',
    APP,
    open('exercise', 'attempting'),
    { hidesHints: true, captionAuthor: 'exercise' },
  ],
  [
    'a projector has the playground’s controls',
    { present: true },
    FREE_PLAY,
    { hasActionBar: true, hasViewTabs: true, hasActivityList: true, hasViewTools: true },
  ],
  [
    'a figure’s story cannot be ended by a tap',
    figure(),
    open('scene', 'here'),
    { canAct: true, hasPowerButtons: false, canNavigate: false },
  ],
  [
    'taken over, it is a playground',
    figure(),
    open('scene', 'takenOver'),
    { figurePlayground: 'cluster', hasActionBar: true, pacing: 'live' },
  ],
  [
    'a figure’s exercise is a task',
    figure(),
    open('exercise', 'loading'),
    { captionAuthor: 'task', pacing: 'task' },
  ],
  ['a shared moment plays as a recording', figure(), FREE_PLAY, { hasActionBar: false, pacing: 'recording' }],
  [
    'a figure’s playground keeps its view',
    { ...figure({ playground: 'wal' }), stage: createView('wal') },
    FREE_PLAY,
    { hasViewTabs: false, canSwitchView: false, canCloseMember: false },
  ],
  [
    'lock=act',
    figure({ controls: 'full', lock: 'act' }),
    FREE_PLAY,
    { canAct: false, canSeek: true, hasActionBar: false, hasPowerButtons: false },
  ],
  [
    'lock=seek',
    figure({ controls: 'full', lock: 'seek' }),
    FREE_PLAY,
    { canAct: true, canSeek: false, hasActivityList: false },
  ],
])('%s', (_, view, [route, story], expected) => {
  expect(getCapabilities({ route, view: { ...DEFAULT_VIEW_STATE, ...view } }, story)).toMatchObject(expected)
})
