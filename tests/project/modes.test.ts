import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

/** Asks which mode the stage is in, or which view it shows. */
const TESTS_MODE =
  /\b(isFreePlay|isStill|isPresenting|isSpotlight)\b|\bemphasis\.(mode|arrangement|isWritesOnly)\b|\bcontext\.(inside|logs) [!=]== undefined|\binside [!=]== undefined/

const FOLDERS = ['passes', 'ring', 'logs', 'close-up', 'storage']

test('the renderer’s passes read the style, and never test a mode or a view', () => {
  const files = FOLDERS.flatMap((folder) =>
    readdirSync(`src/renderer/${folder}`, { recursive: true, encoding: 'utf8' }).map(
      (file) => `src/renderer/${folder}/${file}`,
    ),
  ).filter((file) => /(?<!\.test)\.ts$/.test(file))
  expect(files.filter((file) => TESTS_MODE.test(readFileSync(file, 'utf8')))).toEqual([])
})
