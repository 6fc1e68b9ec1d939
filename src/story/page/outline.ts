import type { DeadEndOutline } from '../exercise.ts'
import { StoryMembers } from './story-members.ts'
import type { Emphasis } from '../../model/frames/emphasis.ts'
import { DEFAULT_RECORDING } from '../../model/recording/default-recordings.ts'
import { ConditionSyntaxError } from '../conditions/parse-condition.ts'
import {
  listLabBlocks,
  StoryError,
  type StoryMarkdownBlock,
  type LabBlock,
  type StoryListBlock,
  type StoryListItem,
  type ParsedStoryPage,
  type StoryProse,
} from './page.ts'
import { indexWrites, parseCaptionPlaceholder, type CaptionPlaceholderEvaluator } from './placeholders.ts'
import { findSetupEnd, isPlainStory, isScriptStory } from './plain-story.ts'
import {
  keepLateSettingsInPlace,
  parseStoryLine,
  extractPutKeyValue,
  type ParsedStoryLine,
} from './script-line.ts'
import { DEFAULT_STORY_SIDE_VIEW, type StorySideViewSpec, getStoryInsideView } from './side-view.ts'
import type { CaptionLayers, ExerciseButton } from './story-layers.ts'
import { upgradeStoryPage } from './upgrade-page.ts'

/** A caption in a story's outline, with the placeholders that must be evaluated when the run reaches it. */
export interface CaptionOutline extends CaptionLayers {
  /** The source line number of the caption's first paragraph. */
  readonly line: number
  /** The headline. `note` is the smaller line below it, and `more` is text for reading only. */
  readonly headline: StoryProse
  readonly note: StoryProse | null
  readonly more: StoryProse[]
  /** The caption's placeholders, keyed by the text in braces. */
  readonly placeholders: Map<string, CaptionPlaceholderEvaluator>
  /** The `show` line in effect, and its line number. */
  readonly shown: StorySideViewSpec & { readonly line: number }
  /** The `spotlight` and `messages` lines in effect. */
  readonly emphasis: Partial<Emphasis>
  /** The last line of the preceding `lab` block, whose subject is highlighted. */
  readonly last: ParsedStoryLine | null
}

export interface StoryBranchOutline {
  readonly line: number
  readonly prose: StoryProse
  /** For a quiz answer, whether it is correct. Null for a follow-up question. */
  readonly isCorrect: boolean | null
  /** Indexes into the outline's captions. Empty for an answer with which the main story continues. */
  readonly captions: readonly number[]
}

interface StoryStepOutline {
  /** The index of this step's caption in the outline. */
  readonly caption: number
  readonly chapter: StoryProse | null
  readonly answers: readonly StoryBranchOutline[]
  readonly followUps: readonly StoryBranchOutline[]
}

/** One item in a story playthrough: a script line, a caption, a side-by-side comparison, or the playground's past. */
export type PlaythroughItem =
  | (ParsedStoryLine & { readonly kind: 'line' })
  | { readonly kind: 'caption'; readonly caption: number }
  | { readonly kind: 'playground'; readonly line: number }
  | { readonly kind: 'beside'; readonly line: number; readonly lines: readonly ParsedStoryLine[] }

/** One run of a story from its beginning. The items before index `from` are setup, and the rest are presented. */
export interface StoryPlaythrough {
  readonly role: 'main' | 'branch' | 'solution' | 'near-miss'
  readonly items: readonly PlaythroughItem[]
  readonly from: number
}

export interface StoryOutline {
  /** Whether the story is directed automatically (`isPlainStory`). */
  readonly isPlain: boolean
  /** Whether its lines mean exactly what they do in `run` (`isScriptStory`). */
  readonly isScript: boolean
  /** The line after a plain story's setup block, or null if it has none. */
  readonly setupEnd: number | null
  /** The seed from `set seed=12` or of the playground, or null if any seed will do. */
  readonly seed: number | null
  readonly captions: readonly CaptionOutline[]
  readonly steps: readonly StoryStepOutline[]
  readonly summary: readonly StoryProse[]
  readonly playthroughs: readonly StoryPlaythrough[]
  readonly goals: readonly ParsedStoryLine[]
  readonly hints: readonly StoryProse[]
  /** The keys of the cluster settings that the user may change in an exercise, from its `free` lines. */
  readonly freeSettings: readonly string[]
  readonly buttons: readonly ExerciseButton[]
  /** The `after` lines, in source order: actions that occur while the user works on an exercise. */
  readonly scheduledActions: readonly ParsedStoryLine[]
  readonly deadEnds: readonly DeadEndOutline[]
  /** The paragraphs shown when the goal is reached. */
  readonly solved: readonly StoryProse[]
  readonly solvedPlaceholders: ReadonlyMap<string, CaptionPlaceholderEvaluator>
}

/** Builds a page's outline: its captions, its steps and the runs that they need. Throws `StoryError`. */
export function buildStoryOutline(written: ParsedStoryPage): StoryOutline {
  const page = upgradeStoryPage(written)
  const [isPlain, isScript] = [isPlainStory(page), isScriptStory(page)]
  return { ...new Outliner(page.blocks, isPlain).outline, isPlain, isScript, setupEnd: findSetupEnd(page) }
}

/** Returns whether a run starts with a `lab playground` block. */
export function isOnPlayground({ items }: StoryPlaythrough): boolean {
  return items[0]?.kind === 'playground'
}

/** The maximum number of captions in a story. Built-in stories have at most forty. */
export const MAX_CAPTIONS = 200
/** The maximum number of items in all playthroughs together. Each one repeats the items that lead up to it. */
const MAX_ITEMS = 500_000

type MutableStepOutline = { -readonly [K in keyof StoryStepOutline]: StoryStepOutline[K] }

/** The outliner's state while it walks a sequence of blocks, including the playthrough built so far. */
interface WalkState {
  items: PlaythroughItem[]
  from: number
  role: StoryPlaythrough['role']
  /** Paragraphs after a `lab` block, which will form the next story step. */
  pending: { readonly prose: StoryProse; readonly line: number }[]
  /** Whether a `lab` block has appeared since the last story step. */
  fresh: boolean
  /** Whether this run has had no block yet, so that the next one may contain `set`. */
  begins: boolean
  step: MutableStepOutline | null
  steps: MutableStepOutline[]
  chapter: StoryProse | null
  explains: CaptionLayers['explains']
  last: ParsedStoryLine | null
}

class Outliner {
  readonly outline: Omit<StoryOutline, 'isPlain' | 'isScript' | 'setupEnd'>
  private readonly captions: CaptionOutline[] = []
  private readonly playthroughs: StoryPlaythrough[] = []
  private readonly goals: ParsedStoryLine[] = []
  private readonly hints: StoryProse[] = []
  private readonly freeSettings: string[] = []
  private readonly buttons: ExerciseButton[] = []
  private readonly scheduledActions: ParsedStoryLine[] = []
  private readonly deadEnds: DeadEndOutline[] = []
  private readonly solved: StoryProse[] = []
  private readonly solvedPlaceholders = new Map<string, CaptionPlaceholderEvaluator>()
  private readonly writes: ReturnType<typeof indexWrites>
  private readonly members: StoryMembers
  private shown: CaptionOutline['shown'] = { ...DEFAULT_STORY_SIDE_VIEW, line: 0 }
  private layers: CaptionLayers['layers'] = null
  private emphasis: Readonly<Record<'spotlight' | 'messages', Partial<Emphasis>>> = {
    spotlight: {},
    messages: {},
  }
  private seed: number | null = null
  private itemCount = 0
  /** The playthrough to the latest quiz question, or to the start of the exercise. */
  private routeToQuestion: readonly PlaythroughItem[] | null = null

  constructor(blocks: readonly StoryMarkdownBlock[], isPlain: boolean) {
    const labs = listLabBlocks(blocks)
    const lines = labs.flatMap((block) => block.lines.flatMap((line) => parseStoryLine(line) ?? []))
    this.writes = indexWrites(lines.flatMap((line) => extractPutKeyValue(line) ?? []))
    this.members = new StoryMembers(lines, isPlain && labs.every(({ modifier }) => modifier !== 'new'))
    for (const line of lines) this.members.verify(line)
    const summaryStart = findSummaryStart(blocks)
    const steps = this.walk(blocks.slice(0, summaryStart), [], 'main')
    const lastPlaceholders =
      this.captions[steps.at(-1)?.caption ?? -1]?.placeholders ?? new Map<string, never>()
    const summary = blocks
      .slice(summaryStart)
      .flatMap((block) =>
        block.kind === 'paragraph' ? [this.read(block.prose, block.line, lastPlaceholders)] : [],
      )
    const {
      captions,
      playthroughs,
      goals,
      hints,
      freeSettings,
      buttons,
      scheduledActions,
      solved,
      solvedPlaceholders,
    } = this
    this.outline = {
      deadEnds: this.deadEnds,
      seed: this.seed ?? (playthroughs.some(isOnPlayground) ? DEFAULT_RECORDING.seed : null),
      captions,
      steps,
      summary,
      playthroughs,
      goals,
      hints,
      freeSettings,
      buttons,
      scheduledActions,
      solved,
      solvedPlaceholders,
    }
  }

  /** Outlines a sequence of blocks. `base` is the playthrough that leads up to them. */
  private walk(
    blocks: readonly StoryMarkdownBlock[],
    base: readonly PlaythroughItem[],
    role: StoryPlaythrough['role'],
  ): readonly StoryStepOutline[] {
    const at: WalkState = {
      items: [...base],
      from: base.length,
      role,
      pending: [],
      fresh: role === 'branch',
      begins: true,
      step: null,
      steps: [],
      chapter: null,
      explains: null,
      last: null,
    }
    for (const block of blocks) this.visit(block, at)
    this.flushStep(at, false)
    this.end(at)
    return at.steps
  }

  private visit(block: StoryMarkdownBlock, at: WalkState): void {
    switch (block.kind) {
      case 'lab':
        this.flushStep(at, false)
        return this.lab(block, at)
      case 'paragraph':
        if (at.role === 'near-miss') {
          if (at.last?.action.kind === 'check')
            this.deadEnds.push({
              condition: at.last.action.condition,
              prose: block.prose,
              line: at.last.line,
            })
          at.last = null
        } else if (at.role === 'solution')
          this.solved.push(this.read(block.prose, block.line, this.solvedPlaceholders))
        else if (at.fresh) at.pending.push(block)
        else if (at.step !== null) this.add(at.step, block.prose, block.line)
        return
      case 'heading':
        this.flushStep(at, false)
        at.chapter = block.prose
        return
      case 'list':
        return this.list(block, at)
      case 'code':
      case 'quote':
      case 'table':
        return
    }
  }

  private lab({ modifier, lines, line }: LabBlock, at: WalkState): void {
    if (modifier === 'new' || modifier === 'playground')
      this.startRoute(at, [], at.role === 'branch' ? 'branch' : 'main')
    if (modifier === 'playground') at.items.push({ kind: 'playground', line })
    if (modifier === 'again') {
      if (this.routeToQuestion === null)
        throw new StoryError(line, '"again" goes back to the last question, and there is none above')
      this.startRoute(at, this.routeToQuestion, 'main')
    }
    if (modifier === 'solution' || modifier === 'near-miss') {
      if (at.role === 'main') this.routeToQuestion = [...at.items]
      this.startRoute(at, this.routeToQuestion ?? [], modifier)
    }
    const parsed = lines.flatMap((one) => parseStoryLine(one) ?? [])
    at.fresh = true
    if (modifier === 'beside') {
      at.last = null
      at.items.push({ kind: 'beside', line, lines: parsed })
      return
    }
    const { begins } = at
    at.begins = false
    for (const one of modifier === 'script' ? keepLateSettingsInPlace(parsed) : parsed) {
      const { action } = one
      if (action.kind === 'set' && !begins)
        throw new StoryError(
          one.line,
          '"set" is allowed only at the start of a run: in its first block, under an answer, or after "lab again"',
        )
      if (action.kind === 'seed' && this.seed !== null)
        throw new StoryError(one.line, 'a page has one seed, for all of its runs')
      if (action.kind === 'seed') this.seed = action.seed
      else if (action.kind === 'goal') this.goals.push(one)
      else if (action.kind === 'free') this.freeSettings.push(action.setting)
      else if (action.kind === 'after') this.scheduledActions.push(one)
      else if (action.kind === 'show') this.shown = { ...action.shown, line: one.line }
      else if (action.kind === 'layers') this.layers = action.layers
      else if (action.kind === 'explain') at.explains = action.part
      else if (action.kind === 'button') this.buttons.push(action.button)
      else if (action.kind === 'spotlight' || action.kind === 'messages')
        this.emphasis = { ...this.emphasis, [action.kind]: action.emphasis }
      else if (action.kind === 'play' || action.kind === 'why') {
        const motion = { ...action.motion, member: getStoryInsideView(this.shown)?.member }
        at.items.push({ ...one, kind: 'line', action: { ...action, motion } })
      } else {
        at.items.push({ ...one, kind: 'line' })
        at.last = one
      }
    }
  }

  private list(block: StoryListBlock, at: WalkState): void {
    const { items, ordered, line } = block
    if (ordered) {
      if (this.goals.length === 0) return
      this.flushStep(at, false)
      const parsePlaceholders = this.captions.at(-1)?.placeholders
      if (parsePlaceholders === undefined)
        throw new StoryError(line, 'hints must follow the paragraph that states the task')
      this.hints.push(...items.map((item) => this.read(item.prose, item.line, parsePlaceholders)))
      return
    }
    const isQuestion = items.some(({ isCorrect }) => isCorrect !== null)
    if (!isQuestion && items.every(({ blocks }) => blocks.length === 0)) return
    this.flushStep(at, isQuestion)
    const { step } = at
    if (!isQuestion && (step === null || at.role !== 'main')) return
    if (step === null || at.role !== 'main')
      throw new StoryError(line, 'answers must follow a block and the paragraph that asks the question')
    if (isQuestion && !items.some(({ isCorrect }) => isCorrect === true))
      throw new StoryError(line, 'no answer is marked correct: mark one with - [x]')
    if (isQuestion && step.answers.length > 0)
      throw new StoryError(
        line,
        'a step can have only one question: write a block and a paragraph before this one',
      )
    const here = [...at.items]
    if (isQuestion) this.routeToQuestion = here
    const branches = items.map((item) => this.branch(item, step, here, at))
    if (isQuestion) step.answers = branches
    else step.followUps = [...step.followUps, ...branches]
  }

  private branch(
    { line, prose, isCorrect, blocks }: StoryListItem,
    storyStep: StoryStepOutline,
    here: readonly PlaythroughItem[],
    at: WalkState,
  ): StoryBranchOutline {
    const asking = this.captions[storyStep.caption]
    if (asking !== undefined) this.parsePlaceholders(prose, line, asking.placeholders)
    const { shown, layers, emphasis, routeToQuestion } = this
    const hasBlock = blocks.some(({ kind }) => kind === 'lab')
    const captions = hasBlock
      ? this.walk(blocks, here, 'branch').map((one) => one.caption)
      : this.addInlineCaption(blocks, at)
    if (hasBlock && captions.length === 0)
      throw new StoryError(line, 'this run has no caption: write an indented paragraph after its block')
    this.shown = shown
    this.layers = layers
    this.emphasis = emphasis
    this.routeToQuestion = routeToQuestion
    return { line, prose, isCorrect, captions }
  }

  /** Adds a caption for a branch without a `lab` block, which describes the same moment as its parent step. */
  private addInlineCaption(blocks: readonly StoryMarkdownBlock[], at: WalkState): readonly number[] {
    const paragraphs = blocks.flatMap((block) => (block.kind === 'paragraph' ? [block] : []))
    if (paragraphs.length === 0) return []
    const captions = this.addCaption(paragraphs, {
      explains: null,
      last: null,
      hasQuestion: false,
    })
    at.items.push({ kind: 'caption', caption: captions })
    return [captions]
  }

  /** Turns the pending paragraphs into a story step. `hasQuestion` is true if a quiz question follows. */
  private flushStep(at: WalkState, hasQuestion: boolean): void {
    if (at.pending.length === 0) return
    const captions = this.addCaption(at.pending, { ...at, hasQuestion })
    at.items.push({ kind: 'caption', caption: captions })
    at.step = { caption: captions, chapter: at.chapter, answers: [], followUps: [] }
    at.steps.push(at.step)
    at.pending = []
    at.explains = null
    at.fresh = false
    at.chapter = null
  }

  private addCaption(
    paragraphs: readonly { readonly prose: StoryProse; readonly line: number }[],
    { explains, last, hasQuestion }: Pick<WalkState, 'explains' | 'last'> & { readonly hasQuestion: boolean },
  ): number {
    const [first, second, ...more] = paragraphs
    if (first === undefined) throw new Error('a caption has at least one paragraph')
    if (this.captions.length === MAX_CAPTIONS)
      throw new StoryError(
        first.line,
        `a story has ${MAX_CAPTIONS} steps and answers at most: split it in two`,
      )
    const placeholders = new Map<string, CaptionPlaceholderEvaluator>()
    for (const { prose, line } of paragraphs) this.parsePlaceholders(prose, line, placeholders)
    // The paragraph just above the answers is the question.
    const note = (hasQuestion ? more.at(-1) : undefined) ?? second
    const rest = [second, ...more].filter((one) => one !== undefined && one !== note)
    const { spotlight, messages } = this.emphasis
    this.captions.push({
      line: first.line,
      headline: first.prose,
      note: note?.prose ?? null,
      more: rest.flatMap((one) => (one === undefined ? [] : [one.prose])),
      placeholders,
      shown: this.shown,
      layers: this.layers,
      emphasis: {
        ...spotlight,
        ...messages,
        ...(spotlight.parts && { parts: [...spotlight.parts, ...(this.shown.parts ?? [])] }),
      },
      explains,
      last,
    })
    return this.captions.length - 1
  }

  private add(storyStep: StoryStepOutline, prose: StoryProse, line: number): void {
    const captions = this.captions[storyStep.caption]
    if (captions !== undefined) captions.more.push(this.read(prose, line, captions.placeholders))
  }

  private read(prose: StoryProse, line: number, into: Map<string, CaptionPlaceholderEvaluator>): StoryProse {
    this.parsePlaceholders(prose, line, into)
    return prose
  }

  private parsePlaceholders(
    prose: StoryProse,
    line: number,
    into: Map<string, CaptionPlaceholderEvaluator>,
  ): void {
    for (const { kind, text } of prose) {
      if (kind === 'code') continue
      try {
        for (const one of kind === 'placeholder' ? [text] : this.members.findIn(text))
          into.set(one, parseCaptionPlaceholder(one, this.writes, this.members))
      } catch (error) {
        throw error instanceof ConditionSyntaxError ? new StoryError(line, error.message) : error
      }
    }
  }

  /** Ends the current playthrough and starts a new one from `base`. */
  private startRoute(at: WalkState, base: readonly PlaythroughItem[], role: StoryPlaythrough['role']): void {
    this.end(at)
    at.items = [...base]
    at.from = base.length
    at.role = role
    at.begins = true
    at.step = null
  }

  private end({ items, from, role }: WalkState): void {
    this.itemCount += items.length
    if (this.itemCount > MAX_ITEMS)
      throw new StoryError(1, `all runs together have more than ${MAX_ITEMS} lines: split the story in two`)
    if (items.length > from) this.playthroughs.push({ role, items, from })
  }
}

/**
 * Returns the index of the heading that starts a page's summary, or the number of blocks if it has none. Only paragraphs
 * follow that heading. A heading right after a `lab` block names that block's step instead.
 */
function findSummaryStart(blocks: readonly StoryMarkdownBlock[]): number {
  const index = blocks.findLastIndex(({ kind }) => kind !== 'paragraph')
  return blocks[index]?.kind === 'heading' && blocks[index - 1]?.kind !== 'lab' ? index : blocks.length
}
