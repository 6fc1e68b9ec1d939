// The features that add files to the build, one per line. Each exports a Vite plugin.
export { codeBlocks } from './code-blocks/build.ts'
