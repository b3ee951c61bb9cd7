// Generated from plugins/abi by `go test ./plugins/sdk -update`. DO NOT EDIT.

/// A field of an item. The manifest must declare each field that the rule reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Field {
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

/// The type of an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    Post = 1,
    Comment = 2,
}

/// What happens to an item, mildest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    None = 0,
    Allow = 1,
    Flag = 2,
    Hold = 3,
    Reject = 4,
}

/// A text normalization: lowercase, folded as for word matching, or the UTS #39 skeleton.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Form {
    Lower = 1,
    Folded = 2,
    Skeleton = 3,
}

/// The reason why a host function failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ErrorCode {
    NotFound = -1,
    Denied = -2,
    LimitExceeded = -3,
    InvalidArgument = -4,
    TooLarge = -5,
    Unavailable = -6,
}

pub const HEADER_SIZE: usize = 32;
pub const ENTRY_SIZE: usize = 12;
pub const FLAG_EDIT: usize = 1;
pub const FLAG_MODERATOR: usize = 2;
pub const FLAG_OPERATOR: usize = 4;
pub const FLAG_ON_TOPIC_LINK: usize = 8;
pub const STATUS_OK: usize = 0;
pub const STATUS_ABSTAIN: usize = 1;
pub const STATUS_ERROR: usize = 2;
pub const HASH_TEXT: usize = 1;
pub const HASH_SIMILAR: usize = 2;
pub const EXPLAIN_MATCH: usize = 1;
pub const EXPLAIN_NOTE: usize = 2;
pub const EXPLAIN_CONDITION: usize = 3;
pub const MAX_FRAME: usize = 65536;
pub const MAX_SCORE: usize = 10000;
pub const MAX_LABELS: usize = 32;
pub const MAX_LABEL: usize = 64;
pub const MAX_DETAIL: usize = 1024;

imports! {
    "ticketing";
    "field" fn host_field(a: i32, b: i32, c: i32) -> i32;
    "match" fn host_match(a: i32, b: i32) -> i64;
    "regex" fn host_regex(a: i32, b: i32) -> i64;
    "label" fn host_label(a: i32, b: i32, c: i32) -> i32;
    "detail" fn host_detail(a: i32, b: i32) -> i32;
    "log" fn host_log(a: i32, b: i32, c: i32);
    "counter_add" fn host_counter_add(a: i32, b: i32, c: i64, d: i32) -> i64;
    "now_ms" fn host_now_ms() -> i64;
    "match_all" fn host_match_all(a: i32, b: i32, c: i32, d: i32) -> i32;
    "norm" fn host_norm(a: i32, b: i32, c: i32, d: i32) -> i32;
    "hash" fn host_hash(a: i32, b: i32) -> i64;
    "list_has" fn host_list_has(a: i32, b: i32) -> i32;
    "kv_get" fn host_kv_get(a: i32, b: i32, c: i32, d: i32) -> i32;
    "kv_put" fn host_kv_put(a: i32, b: i32, c: i32, d: i32, e: i32) -> i32;
    "rand" fn host_rand() -> i64;
    "outcome" fn host_outcome(a: i32, b: i32, c: i32, d: i32) -> i32;
    "explain" fn host_explain(a: i32, b: i32, c: i32) -> i32;
    "review" fn host_review() -> i32;
    "exempt" fn host_exempt(a: i32, b: i32) -> i32;
    "condition" fn host_condition(a: i32, b: i32, c: i32) -> i32;
    "rule_text" fn host_rule_text(a: i32, b: i32, c: i32) -> i32;
}
