/**
 * Breaks a valid file for a test: replaces the first occurrence of each text. Throws if a text doesn't occur, because
 * the test is wrong then.
 */
export function editText(text: string, edits: readonly (readonly [from: string, to: string])[]): string {
  return edits.reduce((edited, [from, to]) => {
    if (!edited.includes(from)) throw new Error(`there is no text ${JSON.stringify(from)}`);
    return edited.replace(from, () => to);
  }, text);
}
