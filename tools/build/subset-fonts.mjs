import { readFileSync, writeFileSync } from 'node:fs'
import subsetFont from 'subset-font'

/**
 * Writes `src/web/ui/fonts/` from the two font packages. Keeps all characters, but drops weights below 400,
 * fractions and code ligatures, which the page never uses. Inter comes without its optical sizes, so a text's width is
 * proportional to its size. That saves 65 kB per visitor. Run it after updating either package.
 */
const FACES = [
  {
    face: 'inter',
    name: 'inter-latin-wght-normal',
    keepFeatures: ['calt', 'ccmp', 'kern', 'locl', 'mark', 'mkmk', 'tnum'],
    variationAxes: { wght: { min: 400, max: 900 } },
  },
  {
    face: 'jetbrains-mono',
    name: 'jetbrains-mono-latin-wght-normal',
    keepFeatures: ['ccmp', 'mark'],
    noLayoutClosure: true,
    variationAxes: { wght: { min: 400, max: 800 } },
  },
]
const ALL_CHARACTERS = `${String.fromCodePoint(...Array.from({ length: 0x2300 }, (_, i) => i))}\ufffd`

for (const { face, name, ...options } of FACES) {
  const original = readFileSync(
    new URL(`../../node_modules/@fontsource-variable/${face}/files/${name}.woff2`, import.meta.url),
  )
  const subset = await subsetFont(original, ALL_CHARACTERS, { targetFormat: 'woff2', ...options })
  writeFileSync(new URL(`../../src/web/ui/fonts/${name}.woff2`, import.meta.url), subset)
  console.log(`${name}: ${original.length} bytes, now ${subset.length}`)
}
