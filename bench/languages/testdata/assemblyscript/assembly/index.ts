import { Field, Item, Json, Verdict, register } from "ticketing-sdk";
export * from "ticketing-sdk/exports";

let knownAfter: i64 = 0;

function configure(config: Json): string | null {
  knownAfter = config.get("known_after").asInteger();
  return null;
}

function isShouting(text: string): bool {
  let upper = 0;
  let lower = 0;
  for (let i = 0; i < text.length; i++) {
    const c = text.charCodeAt(i);
    if (c >= 0x41 && c <= 0x5a) upper++;
    else if (c >= 0x61 && c <= 0x7a) lower++;
  }
  return upper >= 20 && upper > lower;
}

function evaluate(item: Item): Verdict {
  if (!item.find(0, Field.Text) && !item.find(0, Field.Title)) {
    return isShouting(item.text) ? Verdict.flag("shouting-0") : Verdict.none();
  }
  if (item.number(Field.Approved) >= knownAfter) return Verdict.flag("needs-review");
  return Verdict.hold("A moderator will review this.").label("needs-review");
}

register(evaluate, configure);
