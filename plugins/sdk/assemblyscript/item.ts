import * as abi from "./abi";
import { ErrorCode, Field, Form, Kind } from "./abi";
import { capacity, copy, grow, output, outputText } from "./ffi";
import { Image } from "./image";
import { Json, JsonType } from "./json";

/** The bit of an entry's type that marks a truncated value. */
const TRUNCATED: u16 = 1 << 15;

/** The place where a word or a regular expression matched. */
export class Match {
  constructor(
    /** The index of the word or pattern in its set. */
    readonly pattern: i32,
    /** The offset in the field, in bytes of UTF-8. It is not an index into the string. */
    readonly offset: i32,
  ) {}
}

/** Reports whether a field is never in the frame. */
function isComputed(field: Field): bool {
  return field == Field.Language || field == Field.Attributes || field == Field.Images || field >= Field.Source;
}

function firstMatch(result: i64): Match | null {
  return result < 0 ? null : new Match(i32(result >> 32), i32(result));
}

function hashOf(kind: i32, field: Field): u64 {
  const hash = abi.host_hash(kind, field);
  return hash < 0 && hash >= ErrorCode.Unavailable ? 0 : u64(hash);
}

/**
 * The post or comment being evaluated. It is valid until the rule returns.
 *
 * A field is absent if the item does not have it or the manifest does not declare it. "ticketing plugin test" reports
 * reads of undeclared fields. In searches, set and list are indexes into the configuration's match, regex and lists.
 */
export class Item {
  /** One bit for each absent field that the host has been told about. */
  private reported: u32 = 0;
  private decodedText: string | null = null;

  constructor(private frame: usize) {}

  /** Returns the address of a field's entry in the frame, or 0. */
  private entry(field: Field): usize {
    let entry = this.frame + abi.HEADER_SIZE;
    for (let n = load<i32>(this.frame, 24); n > 0; n--, entry += abi.ENTRY_SIZE) {
      if (i32(load<u16>(entry)) == field) return entry;
    }
    // Asking the host lets it report an undeclared field. Ask only once, because host calls are limited.
    if (!(this.reported & (1 << field))) abi.host_field(field, 0, 0);
    this.reported |= 1 << field;
    return 0;
  }

  /** Copies a whole field into the output buffer, and returns its length or an error code. */
  private read(field: Field): i32 {
    let length: i32;
    do length = abi.host_field(field, output(), capacity());
    while (grow(length));
    return length;
  }

  private flag(flag: i32): bool {
    return (load<i32>(this.frame, 4) & flag) != 0;
  }

  has(field: Field): bool {
    return isComputed(field) ? this.read(field) >= 0 : this.entry(field) != 0;
  }

  /** Returns a numeric field, or 0 if it is absent. */
  number(field: Field): i64 {
    if (isComputed(field)) return this.read(field) == 8 ? load<i64>(output()) : 0;
    const entry = this.entry(field);
    return entry && load<i32>(entry, 8) == 8 ? load<i64>(this.frame + load<u32>(entry, 4)) : 0;
  }

  /** Returns the whole value of a text field, or the JSON of a list or an object. */
  string(field: Field): string | null {
    if (isComputed(field)) return outputText(this.read(field));
    const entry = this.entry(field);
    if (!entry) return null;
    if (load<u16>(entry, 2) & TRUNCATED) return outputText(this.read(field));
    return String.UTF8.decodeUnsafe(this.frame + load<u32>(entry, 4), load<u32>(entry, 8));
  }

  /** Returns a copy of the whole value of any field. */
  bytes(field: Field): ArrayBuffer | null {
    const length = this.read(field);
    return length < 0 ? null : copy(output(), length);
  }

  /** Returns the field Id, Post, Parent or Author in hexadecimal, or an empty string if it is absent. */
  id(field: Field): string {
    let hex = "";
    for (let i = 0, length = this.read(field); i + 8 <= length; i += 8) {
      hex += bswap(load<u64>(output() + i)).toString(16).padStart(16, "0");
    }
    return hex;
  }

  get kind(): Kind {
    return i32(this.number(Field.Kind));
  }

  /** The title of a post, or an empty string. */
  get title(): string {
    const title = this.string(Field.Title);
    return title !== null ? title : "";
  }

  /** The text, or an empty string. */
  get text(): string {
    let text = this.decodedText;
    if (text === null) this.decodedText = text = this.string(Field.Text);
    return text !== null ? text : "";
  }

  /** The detected language as an ISO 639 code such as "de". Detection uses 100,000 units of fuel. */
  get language(): string | null {
    return this.string(Field.Language);
  }

  get isEdit(): bool {
    return this.flag(abi.FLAG_EDIT);
  }

  /** Whether the author was a moderator when the item was written. */
  get byModerator(): bool {
    return this.flag(abi.FLAG_MODERATOR);
  }

  /** Whether the author was an operator when the item was written. */
  get byOperator(): bool {
    return this.flag(abi.FLAG_OPERATOR);
  }

  /** Whether the comment has a link, and shares words with its thread. */
  get hasOnTopicLink(): bool {
    return this.flag(abi.FLAG_ON_TOPIC_LINK);
  }

  /** A number that is the same for every evaluation of this revision. */
  get seed(): u64 {
    return load<u64>(this.frame, 16);
  }

  /** Returns one of the author's attributes from the Moderation API. Field: attributes. */
  attribute(name: string): string | null {
    const all = this.string(Field.Attributes);
    if (all === null) return null;
    const value = Json.parse(all).get(name);
    return value.type == JsonType.String ? value.asString() : null;
  }

  /** The item's images. Field: images. */
  get images(): Image[] {
    const all = this.string(Field.Images);
    return Json.parse(all !== null ? all : "[]").values.map<Image>((image: Json) => new Image(image));
  }

  /** Returns the first match of a word set. Capability: match. */
  find(set: i32, field: Field): Match | null {
    return firstMatch(abi.host_match(set, field));
  }

  /** Returns the matches of a word set, up to 1,000. Capability: match. */
  findAll(set: i32, field: Field): Match[] {
    let count: i32;
    do {
      count = abi.host_match_all(set | (1 << 30), field, output(), capacity()); // with disguised words
      if (count < 0) count = abi.host_match_all(set, field, output(), capacity()); // older hosts refuse that flag
    } while (grow(count * 8));
    const matches: Match[] = [];
    for (let i = 0; i < count; i++) {
      matches.push(new Match(load<i32>(output() + i * 8), load<i32>(output() + i * 8, 4)));
    }
    return matches;
  }

  /** Returns the match of the first regular expression in a set that matches. Capability: regex. */
  findRegex(set: i32, field: Field): Match | null {
    return firstMatch(abi.host_regex(set, field));
  }

  /** Reports whether the whole field equals an entry of a list. Capability: lists. */
  inList(list: i32, field: Field): bool {
    return abi.host_list_has(list, field) == 1;
  }

  /** Returns a normalized text field. Capability: norm. */
  normalized(form: Form, field: Field): string | null {
    // Grow the buffer first, because a repeated call would use the fuel twice.
    const entry = this.entry(field);
    if (entry) grow(load<i32>(entry, 8) + 64);
    let length: i32;
    do length = abi.host_norm(form, field, output(), capacity());
    while (grow(length));
    return outputText(length);
  }

  /** Returns a hash of the folded text, or 0 if the field is absent. Capability: hash. */
  hash(field: Field): u64 {
    return hashOf(abi.HASH_TEXT, field);
  }

  /** Returns a SimHash, in which near-duplicates differ by only a few bits, or 0. Capability: hash. */
  simhash(field: Field): u64 {
    return hashOf(abi.HASH_SIMILAR, field);
  }
}
