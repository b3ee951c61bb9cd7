// Generated from plugins/abi by `go test ./plugins/sdk -update`. DO NOT EDIT.

/** A field of an item. The manifest must declare each field that the rule reads. */
export enum Field {
  Kind = 1,
  Id = 2,
  Post = 3,
  Parent = 4,
  Title = 5,
  Text = 6,
  Author = 7,
  AuthorAge = 8,
  Approved = 9,
  Rejected = 10,
  Held = 11,
  Reports = 12,
  Locale = 13,
  Revision = 14,
  AuthorName = 15,
  AccountAge = 16,
  Length = 17,
  EmailVerified = 18,
  EmailDomain = 19,
  ItemReports = 20,
  SimilarAuthors = 21,
  DomainAuthors = 22,
  Language = 23,
  Attributes = 24,
  AuthorHandle = 25,
  AuthorId = 26,
  Images = 27,
  Embedding = 28,
  Source = 32,
  Body = 33,
  PreviousSource = 34,
  AddedLines = 35,
  Type = 36,
  Tags = 37,
  StaffTags = 38,
  ItemAttributes = 39,
  AuthorLabels = 40,
  Links = 41,
  Origin = 42,
  LinkedAuthors = 43,
  ChallengePassed = 44,
  Category = 45,
  TopicByAuthor = 46,
  TopicTags = 47,
  TopicId = 48,
  TopicAgeHours = 49,
  NewDomains = 50,
}

/** The type of an item. */
export enum Kind {
  Post = 1,
  Comment = 2,
}

/** What happens to an item, mildest first. */
export enum Action {
  None = 0,
  Allow = 1,
  Flag = 2,
  Hold = 3,
  Reject = 4,
}

/** A text normalization: lowercase, folded as for word matching, or the UTS #39 skeleton. */
export enum Form {
  Lower = 1,
  Folded = 2,
  Skeleton = 3,
}

/** The reason why a host function failed. */
export enum ErrorCode {
  NotFound = -1,
  Denied = -2,
  LimitExceeded = -3,
  InvalidArgument = -4,
  TooLarge = -5,
  Unavailable = -6,
}

export const HEADER_SIZE: i32 = 32;
export const ENTRY_SIZE: i32 = 12;
export const FLAG_EDIT: i32 = 1;
export const FLAG_MODERATOR: i32 = 2;
export const FLAG_OPERATOR: i32 = 4;
export const FLAG_ON_TOPIC_LINK: i32 = 8;
export const STATUS_OK: i32 = 0;
export const STATUS_ABSTAIN: i32 = 1;
export const STATUS_ERROR: i32 = 2;
export const HASH_TEXT: i32 = 1;
export const HASH_SIMILAR: i32 = 2;
export const EXPLAIN_MATCH: i32 = 1;
export const EXPLAIN_NOTE: i32 = 2;
export const EXPLAIN_CONDITION: i32 = 3;
export const MAX_FRAME: i32 = 65536;
export const MAX_SCORE: i32 = 10000;
export const MAX_LABELS: i32 = 32;
export const MAX_LABEL: i32 = 64;
export const MAX_DETAIL: i32 = 1024;

// @ts-expect-error: decorator
@external("ticketing", "field")
export declare function host_field(a: i32, b: i32, c: i32): i32;

// @ts-expect-error: decorator
@external("ticketing", "match")
export declare function host_match(a: i32, b: i32): i64;

// @ts-expect-error: decorator
@external("ticketing", "regex")
export declare function host_regex(a: i32, b: i32): i64;

// @ts-expect-error: decorator
@external("ticketing", "label")
export declare function host_label(a: i32, b: i32, c: i32): i32;

// @ts-expect-error: decorator
@external("ticketing", "detail")
export declare function host_detail(a: i32, b: i32): i32;

// @ts-expect-error: decorator
@external("ticketing", "log")
export declare function host_log(a: i32, b: i32, c: i32): void;

// @ts-expect-error: decorator
@external("ticketing", "counter_add")
export declare function host_counter_add(a: i32, b: i32, c: i64, d: i32): i64;

// @ts-expect-error: decorator
@external("ticketing", "now_ms")
export declare function host_now_ms(): i64;

// @ts-expect-error: decorator
@external("ticketing", "match_all")
export declare function host_match_all(a: i32, b: i32, c: i32, d: i32): i32;

// @ts-expect-error: decorator
@external("ticketing", "norm")
export declare function host_norm(a: i32, b: i32, c: i32, d: i32): i32;

// @ts-expect-error: decorator
@external("ticketing", "hash")
export declare function host_hash(a: i32, b: i32): i64;

// @ts-expect-error: decorator
@external("ticketing", "list_has")
export declare function host_list_has(a: i32, b: i32): i32;

// @ts-expect-error: decorator
@external("ticketing", "kv_get")
export declare function host_kv_get(a: i32, b: i32, c: i32, d: i32): i32;

// @ts-expect-error: decorator
@external("ticketing", "kv_put")
export declare function host_kv_put(a: i32, b: i32, c: i32, d: i32, e: i32): i32;

// @ts-expect-error: decorator
@external("ticketing", "rand")
export declare function host_rand(): i64;

// @ts-expect-error: decorator
@external("ticketing", "outcome")
export declare function host_outcome(a: i32, b: i32, c: i32, d: i32): i32;

// @ts-expect-error: decorator
@external("ticketing", "explain")
export declare function host_explain(a: i32, b: i32, c: i32): i32;

// @ts-expect-error: decorator
@external("ticketing", "review")
export declare function host_review(): i32;

// @ts-expect-error: decorator
@external("ticketing", "exempt")
export declare function host_exempt(a: i32, b: i32): i32;

// @ts-expect-error: decorator
@external("ticketing", "condition")
export declare function host_condition(a: i32, b: i32, c: i32): i32;

// @ts-expect-error: decorator
@external("ticketing", "rule_text")
export declare function host_rule_text(a: i32, b: i32, c: i32): i32;
