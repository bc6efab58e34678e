// Formats JSON by changing only the blanks between its tokens. Parsing and printing it again would round large
// numbers, move members whose names are numbers, and drop members that are given twice.

/** The indentation of deeper texts would grow with the square of their length. */
const DEPTH_MAX = 32;
const BLANKS = ' \t\r\n';

function isObjectOrArray(text) {
  try {
    const parsed = JSON.parse(text);
    return typeof parsed === 'object' && parsed !== null;
  } catch {
    return false;
  }
}

/** Returns the text with a line for each member and element; null unless it is a JSON object or array. */
export function formatted(text) {
  if (!isObjectOrArray(text)) return null;
  let result = '';
  let depth = 0;
  let previous = '';
  const newLine = () => `\n${'  '.repeat(depth)}`;
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    if (BLANKS.includes(character)) continue;
    const isFirst = previous === '{' || previous === '[';
    if (character === '}' || character === ']') {
      depth--;
      if (!isFirst) result += newLine();
    } else if (isFirst || previous === ',') {
      result += newLine();
    }
    const start = at;
    if (character === '"') {
      for (at++; text[at] !== '"'; at++) if (text[at] === '\\') at++;
    }
    result += character === ':' ? ': ' : text.slice(start, at + 1);
    if ((character === '{' || character === '[') && ++depth > DEPTH_MAX) return null;
    previous = character;
  }
  return result;
}
