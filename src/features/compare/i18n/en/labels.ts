/** Labels of the links to this feature, which every visit loads. */
export const texts = {
  title: 'Compare',
  playAgain: 'Replay with…',
  ruleOn: 'Show it with every rule on',
}
