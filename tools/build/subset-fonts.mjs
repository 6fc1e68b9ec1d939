import { readFileSync, writeFileSync } from 'node:fs'
import subsetFont from 'subset-font'

/**
 * Writes `src/web/app/fonts/` from the packages of the two faces, with all their letters: without the weights below 400, and without the
 * ligatures of code, none of which the page shows. That is 40 kB less for every reader. Run it when a package has a new version.
 */
const FACES = [
  { face: 'inter', name: 'inter-latin-opsz-normal', variationAxes: { wght: { min: 400, max: 900 } } },
  {
    face: 'jetbrains-mono',
    name: 'jetbrains-mono-latin-wght-normal',
    noLayoutClosure: true,
    variationAxes: { wght: { min: 400, max: 800 } },
  },
]
const ALL_LETTERS = `${String.fromCodePoint(...Array.from({ length: 0x2300 }, (_, i) => i))}\ufffd`

for (const { face, name, ...how } of FACES) {
  const whole = readFileSync(
    new URL(`../../node_modules/@fontsource-variable/${face}/files/${name}.woff2`, import.meta.url),
  )
  const less = await subsetFont(whole, ALL_LETTERS, { targetFormat: 'woff2', ...how })
  writeFileSync(new URL(`../../src/web/app/fonts/${name}.woff2`, import.meta.url), less)
  console.log(`${name}: ${whole.length} bytes, now ${less.length}`)
}
