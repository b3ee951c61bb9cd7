import * as abi from "./abi";
import { Action } from "./abi";
import { address, utf8 } from "./ffi";
import { Level, log } from "./host";

class Label {
  constructor(
    readonly name: string,
    /** -1 stands for the default. */
    readonly score: i32,
  ) {}
}

function clamp(value: i32, limit: i32): i32 {
  if (value < 0 || value > limit) log(Level.Warn, "a score or severity is out of range and was clamped");
  return min(max(value, 0), limit);
}

/** Returns the length of the longest prefix that has at most limit bytes and ends between characters. */
function fit(bytes: ArrayBuffer, limit: i32, warning: string): i32 {
  if (bytes.byteLength <= limit) return bytes.byteLength;
  log(Level.Warn, warning);
  while ((load<u8>(address(bytes) + limit) & 0xc0) == 0x80) limit--;
  return limit;
}

/**
 * The result of evaluating an item. The setters change the verdict and return it, so that calls can be chained.
 *
 * A value beyond one of the host's limits would fail the rule, so it is truncated, with a warning in the log.
 */
export class Verdict {
  private status: i32 = abi.STATUS_OK;
  private scoreValue: i32 = 0;
  private severityValue: i32 = 0;
  private codeValue: u32 = 0;
  private message: string = "";
  private labels: Label[] | null = null;

  constructor(readonly action: Action) {}

  /** The rule has no objection. */
  static none(): Verdict {
    return new Verdict(Action.None);
  }

  /** The rule approves the item explicitly. */
  static allow(): Verdict {
    return new Verdict(Action.Allow);
  }

  /** Publishes the item with a label. */
  static flag(label: string): Verdict {
    return new Verdict(Action.Flag).label(label);
  }

  /** Holds the item for human review, with a message for the author and the moderators. */
  static hold(detail: string): Verdict {
    return new Verdict(Action.Hold).detail(detail);
  }

  /** Rejects the item, with a message for the author and the moderators. */
  static reject(detail: string): Verdict {
    return new Verdict(Action.Reject).detail(detail);
  }

  /** The rule does not apply to this item. */
  static abstain(): Verdict {
    const verdict = Verdict.none();
    verdict.status = abi.STATUS_ABSTAIN;
    return verdict;
  }

  /** The rule failed, so the operator's failure policy applies. The code identifies the cause. */
  static fail(code: u32): Verdict {
    const verdict = Verdict.none().code(code);
    verdict.status = abi.STATUS_ERROR;
    return verdict;
  }

  /** Sets the score, from 0 to 10,000. */
  score(score: i32): Verdict {
    this.scoreValue = clamp(score, abi.MAX_SCORE);
    return this;
  }

  /** Sets the severity, from 0 to 255. */
  severity(severity: i32): Verdict {
    this.severityValue = clamp(severity, 255);
    return this;
  }

  /** Sets a reason code that the plugin defines. */
  code(code: u32): Verdict {
    this.codeValue = code;
    return this;
  }

  /** Sets the message for the author and the moderators, up to 1 KiB. */
  detail(detail: string): Verdict {
    this.message = detail;
    return this;
  }

  /** Adds one of up to 32 labels of up to 64 bytes. Its score defaults to the verdict's, or 10,000 if that is 0. */
  label(name: string, score: i32 = -1): Verdict {
    let labels = this.labels;
    if (!labels) this.labels = labels = [];
    if (labels.length == abi.MAX_LABELS) log(Level.Warn, "the verdict has too many labels; one was dropped");
    else if (name != "") labels.push(new Label(name, score == -1 ? score : clamp(score, abi.MAX_SCORE)));
    return this;
  }

  /** @internal Sends the labels and the detail to the host, and returns the result of tk_eval. */
  submit(): u64 {
    const labels = this.labels;
    const defaultScore = this.scoreValue > 0 ? this.scoreValue : abi.MAX_SCORE;
    for (let i = 0; labels && i < labels.length; i++) {
      const bytes = utf8(labels[i].name);
      const length = fit(bytes, abi.MAX_LABEL, "a label is over 64 bytes and was truncated");
      abi.host_label(address(bytes), length, labels[i].score < 0 ? defaultScore : labels[i].score);
    }
    if (this.message.length > 0) {
      const bytes = utf8(this.message);
      const length = fit(bytes, abi.MAX_DETAIL, "the detail is over 1024 bytes and was truncated");
      abi.host_detail(address(bytes), length);
    }
    const high = (this.status << 28) | (this.action << 24) | (this.scoreValue << 8) | this.severityValue;
    return (u64(high) << 32) | u64(this.codeValue);
  }
}
