/** Reads the frozen samples in `tests/fixtures/released`, which earlier releases wrote. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

import { defined } from '../../src/base/assert.ts'

const RELEASED_DIR = join(import.meta.dirname, '../fixtures/released')

/** The state that the release itself showed at the sample's position. */
interface ShownState {
  readonly at: string
  readonly leader: string
  readonly term: number
  readonly revision: number
}

export interface RecordingSample {
  /** A file in the commit's folder `recordings`. */
  readonly file: string
  /** The commit's link to the same recording. */
  readonly link?: string
  /** The number of inputs that play. */
  readonly inputs: number
  readonly shows: ShownState
  readonly down: readonly string[]
  /** For a recording that uses a deleted feature, a part of the explanation. */
  readonly says?: string
}

export interface LinkSample {
  readonly name: string
  readonly link: string
  /** Absent for a story, and for a page without a run. */
  readonly shows?: ShownState
  /** The labels of the selected tabs, pressed buttons and checked options. */
  readonly selected: readonly string[]
  /** Texts that the page must have. */
  readonly texts?: readonly string[]
}

/** A row of the commit's own `grade --json`. It has further fields, which must all stay the same. */
export interface SubmissionSample {
  readonly who: string
  readonly link: string
  readonly solved: boolean
}

export const listSubmissionSamples = () => listSamples<SubmissionSample>('submissions.json')
export const listRecordingSamples = () => listSamples<RecordingSample>('recordings.json')
export const listLinkSamples = () => listSamples<LinkSample>('links.json')

export function getSubmissionLink(commit: string, who: string): string {
  const sample = listSubmissionSamples().find((one) => one.commit === commit && one.who === who)
  return defined(sample, `${commit} has a submission by ${who}`).link
}

export function getRecordingPath({ commit, file }: { commit: string; file: string }): string {
  return join(RELEASED_DIR, commit, 'recordings', file)
}

function listSamples<Sample>(index: string): readonly (Sample & { readonly commit: string })[] {
  return readdirSync(RELEASED_DIR)
    .filter((commit) => existsSync(join(RELEASED_DIR, commit, index)))
    .flatMap((commit) =>
      (JSON.parse(readFileSync(join(RELEASED_DIR, commit, index), 'utf8')) as Sample[]).map((sample) => ({
        ...sample,
        commit,
      })),
    )
}
