//! Other rules' results, explanations and rule sets.

use crate::{abi, ffi, ErrorCode};
#[cfg(feature = "alloc")]
use alloc::string::String;

/// Returns the score that another rule gave to a label, or to the item if `label` is empty. An empty `rule` means the
/// highest score of all rules. Capability: `outcomes`.
pub fn outcome(rule: &str, label: &str) -> Option<u16> {
    let ((rule, rule_len), (label, label_len)) = (ffi::input(rule.as_bytes()), ffi::input(label.as_bytes()));
    ffi::check(unsafe { abi::host_outcome(rule, rule_len, label, label_len) }).ok().map(|score| score as u16)
}

/// Tells moderators why the rule acted: the name of what matched, a note that may be empty, and the conditions that
/// were true. Explanations outlive the content, so do not quote it. Capability: `explain`.
pub fn explain(name: &str, note: &str, conditions: &[&str]) -> Result<(), ErrorCode> {
    let send = |part: usize, text: &str| {
        let (ptr, len) = ffi::input(text.as_bytes());
        ffi::check(unsafe { abi::host_explain(part as i32, ptr, len) }).map(drop)
    };
    send(abi::EXPLAIN_MATCH, name)?;
    if !note.is_empty() {
        send(abi::EXPLAIN_NOTE, note)?;
    }
    conditions.iter().try_for_each(|condition| send(abi::EXPLAIN_CONDITION, condition))
}

/// Asks for human review even if the item is published. Capability: `explain`.
pub fn review() {
    unsafe { abi::host_review() };
}

/// Keeps another rule's verdict from counting for this item. Capability: `exempt`.
pub fn exempt(rule: &str) -> Result<(), ErrorCode> {
    let (ptr, len) = ffi::input(rule.as_bytes());
    ffi::check(unsafe { abi::host_exempt(ptr, len) }).map(drop)
}

/// Runs a search of the rule set. Returns the listed entry that matched, which may be empty, or `None` if nothing did.
/// Fails with `NotFound` if the item's field is unknown. Capability: `conditions`.
#[cfg(feature = "alloc")]
pub fn condition(search: u32) -> Result<Option<String>, ErrorCode> {
    let mut matched = false;
    let entry = ffi::collect(256, |ptr, cap| run(search, ptr, cap, &mut matched))?;
    Ok(matched.then(|| ffi::string(entry)))
}

/// Like `condition`, but copies the entry into a buffer.
pub fn condition_into(search: u32, buffer: &mut [u8]) -> Result<Option<&str>, ErrorCode> {
    let mut matched = false;
    let entry = ffi::fill(buffer, |ptr, cap| run(search, ptr, cap, &mut matched))?;
    Ok(matched.then(|| ffi::text(entry)))
}

/// Runs a search, and returns the length of the entry or an error code.
fn run(search: u32, ptr: i32, cap: i32, matched: &mut bool) -> i32 {
    let result = unsafe { abi::host_condition(search as i32, ptr, cap) };
    *matched = result > 0;
    result - i32::from(*matched)
}

/// Returns a text of the rule set. Capability: `conditions`.
#[cfg(feature = "alloc")]
pub fn rule_text(number: u32) -> Option<String> {
    ffi::collect(256, |ptr, cap| unsafe { abi::host_rule_text(number as i32, ptr, cap) }).ok().map(ffi::string)
}

/// Copies a text of the rule set into a buffer. Capability: `conditions`.
pub fn rule_text_into(number: u32, buffer: &mut [u8]) -> Result<&str, ErrorCode> {
    ffi::fill(buffer, |ptr, cap| unsafe { abi::host_rule_text(number as i32, ptr, cap) }).map(ffi::text)
}
