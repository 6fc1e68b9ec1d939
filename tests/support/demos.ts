import { readGuide } from '../../src/node/read-guide.ts'
import { listDemos } from '../../src/story/guide/list-demos.ts'

/** The built-in demos, in the order of the *Show me* list. */
export const DEMO_IDS = listDemos(readGuide('en').cards.values()).map(({ id }) => id)
