import { UnknownWords } from './condition.ts'
import {
  BrokenStory,
  type Block,
  type LabBlock,
  type ListBlock,
  type ListItem,
  type Page,
  type Prose,
} from './page.ts'
import { parsePlace, type ReadPlace } from './places.ts'
import { parseStoryLine, writeOf, type ParsedLine, type StoryAction } from './script-line.ts'
import { LOG, type Lights, type ShownBeside } from './shown.ts'

/** Something that is said at a moment, with what has to be read from the run there. */
export interface SaidOutline {
  /** Of its first paragraph. */
  readonly line: number
  /** The big line, the small one, and what is only read. */
  readonly say: Prose
  readonly note: Prose | null
  readonly more: Prose[]
  /** By the words in braces. */
  readonly places: Map<string, ReadPlace>
  readonly shown: ShownBeside
  readonly lights: readonly Lights[]
  /** The last line of its block: what it names is lit. */
  readonly last: ParsedLine | null
}

export interface Branch {
  readonly line: number
  readonly prose: Prose
  /** Of an answer; null for what people ask next. */
  readonly right: boolean | null
  /** Places in `said`; none for an answer that the story itself goes on with. */
  readonly said: readonly number[]
}

export interface StopOutline {
  /** Place in `said`. */
  readonly said: number
  readonly chapter: Prose | null
  readonly answers: readonly Branch[]
  readonly asides: readonly Branch[]
}

/** What is done one after the other. */
export type Step =
  | (ParsedLine & { readonly kind: 'line' })
  | { readonly kind: 'said'; readonly said: number }
  | { readonly kind: 'beside'; readonly line: number; readonly lines: readonly ParsedLine[] }

/** One run from its beginning: the way to where it begins to tell (`from`), and what it tells. */
export interface Route {
  readonly role: 'told' | 'branch' | 'solution' | 'near-miss'
  readonly steps: readonly Step[]
  readonly from: number
}

export interface Outline {
  /** Of `set seed=12`; null: any will do. */
  readonly seed: number | null
  readonly said: readonly SaidOutline[]
  readonly stops: readonly StopOutline[]
  readonly routes: readonly Route[]
  readonly goals: readonly ParsedLine[]
  readonly hints: readonly Prose[]
  readonly free: readonly string[]
  readonly later: readonly ParsedLine[]
  /** Said when the goal is reached. */
  readonly solved: readonly Prose[]
  readonly solvedPlaces: ReadonlyMap<string, ReadPlace>
}

/** What a page tells, and in which runs. Throws `BrokenStory`. */
export function outlineOf({ blocks }: Page): Outline {
  return new Outliner(blocks).made
}

/** What others do while the reader works, the earliest first. */
export function laterOf({
  later,
}: Pick<Outline, 'later'>): readonly Extract<StoryAction, { readonly does: 'later' }>[] {
  return later
    .flatMap(({ action }) => (action.does === 'later' ? [action] : []))
    .sort((a, b) => a.after - b.after)
}

/** Ours have forty at most. */
const MOST_SAID = 200

type Write = { -readonly [K in keyof StopOutline]: StopOutline[K] }

/** Where in a page the outline is: a chain of blocks with the run that they have made so far. */
interface Place {
  steps: Step[]
  from: number
  role: Route['role']
  /** Paragraphs behind a block: they make the next stop. */
  pending: { readonly prose: Prose; readonly line: number }[]
  /** A block has come since the last stop. */
  fresh: boolean
  /** No block of this run has come yet: `set` may stand in the next one. */
  begins: boolean
  stop: Write | null
  stops: Write[]
  chapter: Prose | null
  lights: Lights[]
  last: ParsedLine | null
}

class Outliner {
  readonly made: Outline
  private readonly said: SaidOutline[] = []
  private readonly routes: Route[] = []
  private readonly goals: ParsedLine[] = []
  private readonly hints: Prose[] = []
  private readonly free: string[] = []
  private readonly later: ParsedLine[] = []
  private readonly solved: Prose[] = []
  private readonly solvedPlaces = new Map<string, ReadPlace>()
  private readonly writes: readonly string[]
  private shown: ShownBeside = LOG
  private seed: number | null = null
  /** The way to the last question, or to where an exercise begins. */
  private asked: readonly Step[] | null = null

  constructor(blocks: readonly Block[]) {
    this.writes = writesIn(blocks)
    const stops = this.walk(blocks, [], 'told')
    const { said, routes, goals, hints, free, later, solved, solvedPlaces } = this
    this.made = { seed: this.seed, said, stops, routes, goals, hints, free, later, solved, solvedPlaces }
  }

  /** `base`: what was done before. */
  private walk(blocks: readonly Block[], base: readonly Step[], role: Route['role']): readonly StopOutline[] {
    const at: Place = {
      steps: [...base],
      from: base.length,
      role,
      pending: [],
      fresh: role === 'branch',
      begins: true,
      stop: null,
      stops: [],
      chapter: null,
      lights: [],
      last: null,
    }
    for (const block of blocks) this.take(block, at)
    this.say(at, false)
    this.end(at)
    return at.stops
  }

  private take(block: Block, at: Place): void {
    switch (block.kind) {
      case 'lab':
        this.say(at, false)
        return this.lab(block, at)
      case 'say':
        if (at.role === 'near-miss') return
        if (at.role === 'solution') this.solved.push(this.read(block.prose, block.line, this.solvedPlaces))
        else if (at.fresh) at.pending.push(block)
        else if (at.stop !== null) this.add(at.stop, block.prose, block.line)
        return
      case 'heading':
        this.say(at, false)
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

  private lab({ mark, lines, line }: LabBlock, at: Place): void {
    if (mark === 'anew') this.turn(at, [], at.role === 'branch' ? 'branch' : 'told')
    if (mark === 'again') {
      if (this.asked === null)
        throw new BrokenStory(line, '"again" goes back to the last question, and there is none above')
      this.turn(at, this.asked, 'told')
    }
    if (mark === 'solution' || mark === 'near-miss') {
      if (at.role === 'told') this.asked = [...at.steps]
      this.turn(at, this.asked ?? [], mark)
    }
    const parsed = lines.flatMap((one) => parseStoryLine(one) ?? [])
    at.fresh = true
    at.lights = []
    if (mark === 'beside') {
      at.last = null
      at.steps.push({ kind: 'beside', line, lines: parsed })
      return
    }
    const { begins } = at
    at.begins = false
    for (const one of parsed) {
      const { action } = one
      if (action.does === 'set' && !begins)
        throw new BrokenStory(
          one.line,
          '"set" stands where a run begins: in its first block, under an answer, or behind "lab again"',
        )
      if (action.does === 'seed' && this.seed !== null)
        throw new BrokenStory(one.line, 'a page has one seed, for all of its runs')
      if (action.does === 'seed') this.seed = action.seed
      else if (action.does === 'goal') this.goals.push(one)
      else if (action.does === 'free') this.free.push(action.setting)
      else if (action.does === 'later') this.later.push(one)
      else if (action.does === 'show') this.shown = action.shown
      else if (action.does === 'light') at.lights.push(action.lights)
      else {
        at.steps.push({ ...one, kind: 'line' })
        at.last = one
      }
    }
  }

  private list(block: ListBlock, at: Place): void {
    const { items, ordered, line } = block
    if (ordered) {
      if (this.goals.length === 0) return
      this.say(at, false)
      const places = this.said.at(-1)?.places
      if (places === undefined)
        throw new BrokenStory(line, 'hints stand behind the paragraph that sets the task')
      this.hints.push(...items.map((item) => this.read(item.prose, item.line, places)))
      return
    }
    const isQuestion = items.some(({ right }) => right !== null)
    if (!isQuestion && items.every(({ blocks }) => blocks.length === 0)) return
    this.say(at, isQuestion)
    const { stop } = at
    if (!isQuestion && (stop === null || at.role !== 'told')) return
    if (stop === null || at.role !== 'told')
      throw new BrokenStory(line, 'a question stands behind a block and the paragraph that asks it')
    if (isQuestion && !items.some(({ right }) => right === true))
      throw new BrokenStory(line, 'no answer is right: mark one - [x]')
    if (isQuestion && stop.answers.length > 0)
      throw new BrokenStory(line, 'a stop has one question: write a block and a paragraph before this one')
    const here = [...at.steps]
    if (isQuestion) this.asked = here
    const branches = items.map((item) => this.branch(item, stop, here, at))
    if (isQuestion) stop.answers = branches
    else stop.asides = [...stop.asides, ...branches]
  }

  private branch(
    { line, prose, right, blocks }: ListItem,
    stop: StopOutline,
    here: readonly Step[],
    at: Place,
  ): Branch {
    const asking = this.said[stop.said]
    if (asking !== undefined) this.places(prose, line, asking.places)
    const { shown, asked } = this
    const hasBlock = blocks.some(({ kind }) => kind === 'lab')
    const said = hasBlock
      ? this.walk(blocks, here, 'branch').map((one) => one.said)
      : this.asThingsStand(blocks, at)
    if (hasBlock && said.length === 0)
      throw new BrokenStory(line, 'nothing is said of this run: write an indented paragraph behind its block')
    this.shown = shown
    this.asked = asked
    return { line, prose, right, said }
  }

  /** What is said without a block: the moment of the stop, in other words. */
  private asThingsStand(blocks: readonly Block[], at: Place): readonly number[] {
    const paragraphs = blocks.flatMap((block) => (block.kind === 'say' ? [block] : []))
    if (paragraphs.length === 0) return []
    const said = this.newSaid(paragraphs, { lights: [], last: null, asks: false })
    at.steps.push({ kind: 'said', said })
    return [said]
  }

  /** Makes a stop of the paragraphs that stand behind a block. `asks`: a question follows. */
  private say(at: Place, asks: boolean): void {
    if (at.pending.length === 0) return
    const said = this.newSaid(at.pending, { ...at, asks })
    at.steps.push({ kind: 'said', said })
    at.stop = { said, chapter: at.chapter, answers: [], asides: [] }
    at.stops.push(at.stop)
    at.pending = []
    at.fresh = false
    at.chapter = null
  }

  private newSaid(
    paragraphs: readonly { readonly prose: Prose; readonly line: number }[],
    { lights, last, asks }: Pick<Place, 'lights' | 'last'> & { readonly asks: boolean },
  ): number {
    const [first, second, ...more] = paragraphs
    if (first === undefined) throw new Error('something is said where a paragraph stands')
    if (this.said.length === MOST_SAID)
      throw new BrokenStory(first.line, `a story has ${MOST_SAID} stops and answers at most: make two of it`)
    const places = new Map<string, ReadPlace>()
    for (const { prose, line } of paragraphs) this.places(prose, line, places)
    // The paragraph above a question is the one that asks it.
    const note = (asks ? more.at(-1) : undefined) ?? second
    const rest = [second, ...more].filter((one) => one !== undefined && one !== note)
    this.said.push({
      line: first.line,
      say: first.prose,
      note: note?.prose ?? null,
      more: rest.flatMap((one) => (one === undefined ? [] : [one.prose])),
      places,
      shown: this.shown,
      lights,
      last,
    })
    return this.said.length - 1
  }

  private add(stop: StopOutline, prose: Prose, line: number): void {
    const said = this.said[stop.said]
    if (said !== undefined) said.more.push(this.read(prose, line, said.places))
  }

  private read(prose: Prose, line: number, into: Map<string, ReadPlace>): Prose {
    this.places(prose, line, into)
    return prose
  }

  private places(prose: Prose, line: number, into: Map<string, ReadPlace>): void {
    for (const { kind, text } of prose) {
      if (kind !== 'place') continue
      try {
        into.set(text, parsePlace(text, this.writes))
      } catch (error) {
        throw error instanceof UnknownWords ? new BrokenStory(line, error.message) : error
      }
    }
  }

  /** Goes on in another run. */
  private turn(at: Place, base: readonly Step[], role: Route['role']): void {
    this.end(at)
    at.steps = [...base]
    at.from = base.length
    at.role = role
    at.begins = true
    at.stop = null
  }

  private end({ steps, from, role }: Place): void {
    if (steps.length > from) this.routes.push({ role, steps, from })
  }
}

/** Every write that the page's lines make, as a log shows it. */
function writesIn(blocks: readonly Block[]): readonly string[] {
  return blocks.flatMap((block): readonly string[] => {
    if (block.kind === 'list') return block.items.flatMap((item) => writesIn(item.blocks))
    if (block.kind !== 'lab') return []
    return block.lines.flatMap((line) => {
      const parsed = parseStoryLine(line)
      return (parsed === null ? null : writeOf(parsed)) ?? []
    })
  })
}
