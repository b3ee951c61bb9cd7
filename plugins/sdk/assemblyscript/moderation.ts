import * as abi from "./abi";
import { address, capacity, grow, output, outputText, utf8 } from "./ffi";

/** The result of a rule set's search. */
export class Condition {
  constructor(
    /** False if the item does not have the field. */
    readonly known: bool,
    readonly matched: bool,
    /** The listed word or domain that matched, or an empty string. */
    readonly entry: string,
  ) {}
}

function explainPart(part: i32, text: string): i32 {
  const bytes = utf8(text);
  return abi.host_explain(part, address(bytes), bytes.byteLength);
}

/** Other rules' results, explanations and rule sets. */
export namespace moderation {
  /**
   * Returns the score that another rule gave to a label, or to the item if label is empty. An empty rule means the
   * highest score of all rules. The result is negative if there is no score. Capability: outcomes.
   */
  export function outcome(rule: string, label: string = ""): i32 {
    const ruleBytes = utf8(rule);
    const labelBytes = utf8(label);
    return abi.host_outcome(address(ruleBytes), ruleBytes.byteLength, address(labelBytes), labelBytes.byteLength);
  }

  /**
   * Tells moderators why the rule acted: the name of what matched, a note, and the conditions that were true.
   * Explanations outlive the content, so do not quote it. Returns 0 or a negative ErrorCode. Capability: explain.
   */
  export function explain(name: string, note: string = "", conditions: string[] = []): i32 {
    let result = explainPart(abi.EXPLAIN_MATCH, name);
    if (result == 0 && note != "") result = explainPart(abi.EXPLAIN_NOTE, note);
    for (let i = 0; result == 0 && i < conditions.length; i++) {
      result = explainPart(abi.EXPLAIN_CONDITION, conditions[i]);
    }
    return result;
  }

  /** Asks for human review even if the item is published. Capability: explain. */
  export function review(): void {
    abi.host_review();
  }

  /** Ignores another rule's verdict for this item. Returns 0 or a negative ErrorCode. Capability: exempt. */
  export function exempt(rule: string): i32 {
    const bytes = utf8(rule);
    return abi.host_exempt(address(bytes), bytes.byteLength);
  }

  /** Runs a search of the rule set. Capability: conditions. */
  export function condition(search: i32): Condition {
    let result: i32;
    do result = abi.host_condition(search, output(), capacity());
    while (grow(result - 1));
    return new Condition(result >= 0, result > 0, result > 0 ? outputText(result - 1)! : "");
  }

  /** Returns a text of the rule set. Capability: conditions. */
  export function ruleText(index: i32): string | null {
    let length: i32;
    do length = abi.host_rule_text(index, output(), capacity());
    while (grow(length));
    return outputText(length);
  }
}
