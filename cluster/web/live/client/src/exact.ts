// JSON whose integers may have 64 bits, such as the checksum of a call record.

/** An integer that a number would round becomes the text of its digits. */
export const parseExactly = (text: string) =>
  JSON.parse(text, (_, value, context?: { source: string }) =>
    Number.isInteger(value) && !Number.isSafeInteger(value) ? (context?.source ?? `about ${value}`) : value,
  );
