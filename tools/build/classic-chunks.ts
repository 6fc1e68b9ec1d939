import { parseSync, type ESTree, type Plugin, type Rolldown } from 'vite'

/**
 * Converts the build's ES chunks into self-registering classic scripts, so that `import()` in the source becomes an
 * injected `<script>`. Opaque origins and `file://` support neither module scripts nor `import()`.
 *
 * A chunk runs once, after the chunks that it imports. An entry's file includes all chunks that it imports statically,
 * so the initial load is one script.
 *
 * The source must never reassign a binding that one chunk exports to another after that chunk has run.
 * @param selfContained Names of lazy chunks whose files also get a copy of the chunks that they import, so that they
 *   load in one request.
 */
export function classicChunksPlugin(selfContained: readonly string[] = []): Plugin {
  return {
    name: 'classic-parts',
    apply: 'build',
    enforce: 'post',
    // Classic chunks are not preloaded, so replace Vite's `import()` helper with one that only calls its argument.
    transform: {
      filter: { id: PRELOAD_HELPER },
      handler: () => ({ code: 'export const __vitePreload = (load) => load()', map: null }),
    },
    generateBundle(_options, bundle) {
      const chunks = Object.values(bundle).filter((output) => output.type === 'chunk')
      for (const chunk of chunks) chunk.code = toClassicScript(chunk)
      for (const chunk of chunks.filter(({ name }) => selfContained.includes(name))) {
        const initial = chunks
          .filter(({ isEntry }) => isEntry)
          .flatMap((entry) => [entry, ...staticImportsOf(entry, bundle)])
        for (const imported of staticImportsOf(chunk, bundle))
          if (imported !== chunk && !initial.includes(imported)) chunk.code += imported.code
      }
      for (const entry of chunks.filter(({ isEntry }) => isEntry)) {
        const first = staticImportsOf(entry, bundle)
        entry.code = `${loaderCode()}${first.map(({ code }) => code).join('')}${entry.code}${startCode(entry.fileName)}\n`
        for (const { fileName } of first) Reflect.deleteProperty(bundle, fileName)
      }
    },
    transformIndexHtml: {
      order: 'post',
      handler: (html) =>
        html
          .replaceAll('<script type="module" crossorigin', '<script defer')
          .replaceAll('<link rel="stylesheet" crossorigin', '<link rel="stylesheet"'),
    },
  }
}

const PRELOAD_HELPER = /vite\/preload-helper/

/**
 * Returns the code that runs the entry. A page is not notified of a rejected promise in its worker, so `reportError`
 * turns it into an `error` event.
 */
function startCode(fileName: string): string {
  return `__parts.load(${quoted(fileName)}).catch(error=>reportError(error))`
}

function loaderCode(): string {
  return `self.__parts=(${LOADER})(self.document?Reflect.get(Document.prototype,"currentScript",document).src:location.href);`
}

/** Returns the chunks that `entry` imports statically, directly or transitively. */
function staticImportsOf(
  entry: Rolldown.OutputChunk,
  bundle: Rolldown.OutputBundle,
): readonly Rolldown.OutputChunk[] {
  const names = new Set(entry.imports)
  const first: Rolldown.OutputChunk[] = []
  for (const name of names) {
    const chunk = bundle[name]
    if (chunk?.type !== 'chunk') throw new Error(`Two entries import ${name}, or it is not a chunk.`)
    first.push(chunk)
    for (const needed of chunk.imports) names.add(needed)
  }
  return first
}

function toClassicScript({ code, fileName, imports }: Rolldown.OutputChunk): string {
  const needs = JSON.stringify(imports.map(base))
  return `__parts.define(${quoted(fileName)},${needs},function(__need,__give,__url){"use strict";${rewriteModuleSyntax(code)}})\n`
}

/** Rewrites a chunk's code without `import`, `export` and `import.meta`. */
function rewriteModuleSyntax(code: string): string {
  const edits: (readonly [start: number, end: number, text: string])[] = []
  const visit = (value: unknown): void => {
    if (Array.isArray(value)) return value.forEach(visit)
    if (!isNode(value)) return
    const text = replacement(value)
    if (text === null) Object.values(value).forEach(visit)
    else edits.push([value.start, value.end, text])
  }
  visit(parseSync('part.js', code).program.body)
  let [result, at] = ['', 0]
  for (const [start, end, text] of edits) {
    result += code.slice(at, start) + text
    at = end
  }
  return result + code.slice(at)
}

function isNode(value: unknown): value is ESTree.Node {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value
}

/** Returns the classic-script replacement for a syntax node, or null if it can stay. */
function replacement(node: ESTree.Node): string | null {
  switch (node.type) {
    case 'ImportDeclaration': {
      const names = node.specifiers.map((one) => {
        if (one.type !== 'ImportSpecifier')
          throw new Error(`A chunk must use named imports, not ${one.type}.`)
        return `${nameOf(one.imported)}:${one.local.name}`
      })
      return `const{${names.join()}}=__need(${quoted(node.source.value)});`
    }
    case 'ExportNamedDeclaration':
      return `__give({${node.specifiers.map(({ local, exported }) => `${nameOf(exported)}:${nameOf(local)}`).join()}});`
    case 'ImportExpression':
      return `__parts.load(${quoted(constant(node.source))})`
    case 'MetaProperty':
      return '({url:__url})'
    default:
      return null
  }
}

function nameOf(node: ESTree.ModuleExportName): string {
  if (node.type === 'Literal')
    throw new Error(`A part's export name must be an identifier, not "${node.value}".`)
  return node.name
}

function constant(node: ESTree.Expression): string {
  if (node.type === 'Literal' && typeof node.value === 'string') return node.value
  const text = node.type === 'TemplateLiteral' && node.quasis.length === 1 ? node.quasis[0] : undefined
  if (text === undefined) throw new Error('A chunk must be imported by a constant name.')
  return text.value.raw
}

function quoted(path: string): string {
  return JSON.stringify(base(path))
}

function base(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

/**
 * Source text of the chunk loader, which runs in the page or worker before any chunk. A chunk's script calls `define`,
 * and the first definition wins.
 * `load` injects the missing scripts, and can be retried after a failure. A blob contains all its chunks after the
 * entry, so they are defined once its script has run.
 */
const LOADER = `function(entry){
const known=new Map(),coming=new Map();
const at=file=>entry.startsWith("blob:")?entry:new URL(file,entry).href;
const run=file=>{const part=known.get(file);if(!part.given){part.given={};
part.body(run,names=>Object.assign(part.given,names),at(file))}return part.given};
const inject=file=>new Promise((done,fail)=>{if(!self.document){if(!entry.startsWith("blob:"))importScripts(at(file));return done()}
const script=document.createElement("script");
script.src=at(file);script.onload=done;
script.onerror=()=>{script.remove();fail(Error(file+" could not be loaded."))};
document.head.append(script)});
const arrive=async file=>{if(!known.has(file)){if(!coming.has(file))coming.set(file,inject(file).catch(error=>{coming.delete(file);throw error}));
await coming.get(file)}await Promise.all(known.get(file).needs.map(arrive))};
return{define:(file,needs,body)=>known.has(file)||known.set(file,{needs,body}),load:file=>arrive(file).then(()=>run(file))}}`
