// A message in which commands stand between backticks, as the terminal prints them.
export function Prose({ text = "" }: { text?: string }) {
  return <span>{text.split(/`([^`]+)`/).map((part, i) => (i % 2 ? <code key={i}>{part}</code> : part))}</span>;
}
