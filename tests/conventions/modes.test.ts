import { expect, test } from 'vitest'

import { FILES, read } from '../support/repository.ts'

/** Asks which mode the stage is in, or which view it shows. */
const TESTS_MODE =
  /\b(isFreePlay|isStill|isPresenting|isSpotlight)\b|\bemphasis\.(mode|arrangement|isWritesOnly)\b|\bcontext\.(inside|logs) [!=]== undefined|\binside [!=]== undefined/

const PASS_FILE = /^src\/renderer\/(passes|ring|logs|close-up|storage)\/.*(?<!\.test)\.ts$/

test('the renderer’s passes read the style, and never test a mode or a view', () => {
  const files = FILES.filter((file) => PASS_FILE.test(file))
  expect(files).not.toEqual([])
  expect(files.filter((file) => TESTS_MODE.test(read(file)))).toEqual([])
})
