/** Labels of the links to this feature, which every visit loads. */
export const texts = {
  title: 'Inspect',
  command: 'Inspect your data',
  realFiles: 'A real data dir or backup?',
  inspectThem: 'Inspect it',
}
