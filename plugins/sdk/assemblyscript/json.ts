export enum JsonType {
  Null,
  Boolean,
  Number,
  String,
  Array,
  Object,
}

/** A parsed JSON value. Accessors return their fallback if the value is missing or has another type. */
export class Json {
  /** The property names of an object. */
  readonly keys: string[] = [];
  /** The elements of an array, or the values of an object in the order of keys. */
  readonly values: Json[] = [];

  constructor(
    readonly type: JsonType,
    /** A decoded string, or the source of a number or a literal. */
    private text: string = "",
  ) {}

  /** Parses well-formed JSON, such as the host passes. Malformed input throws or gives an unspecified value. */
  static parse(source: string): Json {
    return new Parser(source).value(0);
  }

  /** Returns a property of an object. A missing property has the type Null. */
  get(name: string): Json {
    const index = this.keys.indexOf(name);
    return index < 0 ? new Json(JsonType.Null) : this.values[index];
  }

  asBool(fallback: bool = false): bool {
    return this.type == JsonType.Boolean ? this.text == "true" : fallback;
  }

  /** Returns an integer that is written without a fraction or an exponent. */
  asInteger(fallback: i64 = 0): i64 {
    const text = this.text;
    const integer = this.type == JsonType.Number && !text.includes(".") && !text.includes("e") && !text.includes("E");
    return integer ? i64.parse(text) : fallback;
  }

  asNumber(fallback: f64 = 0): f64 {
    return this.type == JsonType.Number ? f64.parse(this.text) : fallback;
  }

  asString(fallback: string = ""): string {
    return this.type == JsonType.String ? this.text : fallback;
  }
}

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const MAX_DEPTH = 128;

class Parser {
  private at: i32 = 0;

  constructor(private source: string) {}

  value(depth: i32): Json {
    if (depth > MAX_DEPTH) throw new Error("JSON is nested too deeply");
    if (this.skip("{")) return this.members(new Json(JsonType.Object), "}", depth);
    if (this.skip("[")) return this.members(new Json(JsonType.Array), "]", depth);
    if (this.skip('"')) return new Json(JsonType.String, this.string());
    const start = this.at;
    while (this.source.charCodeAt(this.at) > 0x20 && !",]}".includes(this.source.charAt(this.at))) this.at++;
    const text = this.source.substring(start, this.at);
    if (text == "") throw new Error("invalid JSON: a value is missing");
    if (text == "null") return new Json(JsonType.Null);
    return new Json(text == "true" || text == "false" ? JsonType.Boolean : JsonType.Number, text);
  }

  private members(parent: Json, close: string, depth: i32): Json {
    if (this.skip(close)) return parent;
    do {
      if (parent.type == JsonType.Object) {
        this.expect('"');
        parent.keys.push(this.string());
        this.expect(":");
      }
      parent.values.push(this.value(depth + 1));
    } while (this.skip(","));
    this.expect(close);
    return parent;
  }

  /** Reads a string after its opening quote. */
  private string(): string {
    const parts: string[] = [];
    for (let start = this.at; this.at < this.source.length; ) {
      const unit = this.source.charCodeAt(this.at++);
      if (unit != QUOTE && unit != BACKSLASH) continue;
      parts.push(this.source.substring(start, this.at - 1));
      if (unit == QUOTE) return parts.join("");
      parts.push(this.escape());
      start = this.at;
    }
    throw new Error("invalid JSON: a string is not closed");
  }

  /** Decodes the escape that follows a backslash. */
  private escape(): string {
    const letter = this.source.charAt(this.at++);
    if (letter == "u") {
      this.at += 4;
      return String.fromCharCode(i32.parse(this.source.substring(this.at - 4, this.at), 16));
    }
    const index = "bfnrt".indexOf(letter);
    return index < 0 ? letter : "\b\f\n\r\t".charAt(index);
  }

  /** Skips white space, and then a character if it comes next. */
  private skip(character: string): bool {
    while (this.at < this.source.length && this.source.charCodeAt(this.at) <= 0x20) this.at++;
    if (this.source.charCodeAt(this.at) != character.charCodeAt(0)) return false;
    this.at++;
    return true;
  }

  private expect(character: string): void {
    if (!this.skip(character)) throw new Error("invalid JSON: expected " + character);
  }
}
