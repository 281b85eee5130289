/** Keeps the text in the page's address, compressed, so that a link shows it to others. */

const START = "#text=";

export async function linkTo(text: string): Promise<string> {
  const compressed = new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(compressed).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return START + base64.replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
}

/** Returns the text in a link, as far as it can be read. */
export async function textIn(link: string): Promise<{ text: string; isWhole: boolean }> {
  let text = "";
  try {
    // Stop at the first character that `linkTo` never writes, because other programs take punctuation for part of a link.
    // For example, a link at the end of a sentence arrives with "." or ")." after it.
    const encoded = link.slice(START.length).replace(/[^\w-].*/, "");
    const base64 = encoded.replaceAll("-", "+").replaceAll("_", "/");
    // Drop a single character at the end of a link that's cut off, because `atob` would reject the whole link.
    const decodable = base64.length % 4 === 1 ? base64.slice(0, -1) : base64;
    const bytes = Uint8Array.from(atob(decodable), (character) => character.charCodeAt(0));
    const original = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
    const reader = original.pipeThrough(new TextDecoderStream()).getReader();
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      text += part.value;
    }
    return { text, isWhole: true };
  } catch {
    return { text, isWhole: false };
  }
}
