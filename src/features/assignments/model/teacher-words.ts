/** The words that are recognized in a teacher's text, whichever language the page is in. */

/** Matches the words with which a heading or a paragraph's label announces an assignment's solution. */
export const SOLUTION_HEADING =
  /^(?:(?:the|a|my|model|sample|reference) )*(?:solution|answer)s?\b|^(?:参考|标准)?(?:解答|答案|解法|题解)/i

/** Matches what follows those words in a label, unlike in a rule such as "Solutions are due on Friday". */
export const AFTER_SOLUTION_LABEL =
  /^(?: key| \d+| \([^()]*\))? ?(?:[:.：。–—]|- |$)|^ (?:[A-Z]|is (?!due))|^(?:[是为]|如下)/
