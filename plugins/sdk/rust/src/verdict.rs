use crate::{abi, ffi, log, Action, Level};
#[cfg(feature = "alloc")]
use alloc::{string::String, vec::Vec};

/// A label or a message: a `&'static str`, or with the feature `alloc` a `String`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text(
    #[cfg(feature = "alloc")] alloc::borrow::Cow<'static, str>,
    #[cfg(not(feature = "alloc"))] &'static str,
);

impl From<&'static str> for Text {
    #[allow(clippy::useless_conversion)] // needed with the feature alloc
    fn from(text: &'static str) -> Self {
        Text(text.into())
    }
}

#[cfg(feature = "alloc")]
impl From<String> for Text {
    fn from(text: String) -> Self {
        Text(text.into())
    }
}

impl AsRef<str> for Text {
    #[allow(clippy::redundant_slicing)] // needed with the feature alloc
    fn as_ref(&self) -> &str {
        &self.0[..]
    }
}

/// The result of evaluating an item.
///
/// A value beyond one of the host's limits would fail the rule, so it is truncated, with a warning in the log.
#[derive(Clone, Debug, PartialEq, Eq)]
#[must_use]
pub struct Verdict {
    status: u8,
    action: Action,
    score: u16,
    severity: u8,
    code: u32,
    detail: Text,
    #[cfg(feature = "alloc")]
    labels: Vec<(Text, Option<u16>)>,
    #[cfg(not(feature = "alloc"))]
    labels: [(Text, Option<u16>); 8], // unused entries are empty
}

impl Verdict {
    /// Returns a verdict with an action and nothing else.
    #[inline]
    pub fn new(action: Action) -> Self {
        let (status, detail, labels) = (abi::STATUS_OK as u8, Text::default(), Default::default());
        Verdict { status, action, score: 0, severity: 0, code: 0, detail, labels }
    }

    /// The rule has no objection.
    pub fn none() -> Self {
        Self::new(Action::None)
    }

    /// The rule approves the item explicitly.
    pub fn allow() -> Self {
        Self::new(Action::Allow)
    }

    /// Publishes the item with a label.
    pub fn flag(label: impl Into<Text>) -> Self {
        Self::new(Action::Flag).label(label)
    }

    /// Holds the item for human review, with a message for the author and the moderators.
    pub fn hold(detail: impl Into<Text>) -> Self {
        Self::new(Action::Hold).detail(detail)
    }

    /// Rejects the item, with a message for the author and the moderators.
    pub fn reject(detail: impl Into<Text>) -> Self {
        Self::new(Action::Reject).detail(detail)
    }

    /// The rule does not apply to this item.
    pub fn abstain() -> Self {
        Verdict { status: abi::STATUS_ABSTAIN as u8, ..Self::none() }
    }

    /// The rule failed, so the operator's failure policy applies. `code` identifies the cause.
    pub fn fail(code: u32) -> Self {
        Verdict { status: abi::STATUS_ERROR as u8, code, ..Self::none() }
    }

    /// Sets the score, from 0 to 10,000.
    pub fn score(self, score: u16) -> Self {
        Verdict { score: clamp(score), ..self }
    }

    /// Sets the severity.
    pub fn severity(self, severity: u8) -> Self {
        Verdict { severity, ..self }
    }

    /// Sets a reason code that the plugin defines.
    pub fn code(self, code: u32) -> Self {
        Verdict { code, ..self }
    }

    /// Sets the message for the author and the moderators, up to 1 KiB.
    pub fn detail(self, detail: impl Into<Text>) -> Self {
        Verdict { detail: detail.into(), ..self }
    }

    /// Adds a label of up to 64 bytes. Its score is the verdict's, or 10,000 if the verdict has none. A verdict can
    /// have 32 labels, or 8 without `alloc`.
    pub fn label(self, label: impl Into<Text>) -> Self {
        self.push(label.into(), None)
    }

    /// Adds a label with its own score, from 0 to 10,000.
    pub fn scored_label(self, label: impl Into<Text>, score: u16) -> Self {
        self.push(label.into(), Some(clamp(score)))
    }

    /// Returns the action.
    pub fn action(&self) -> Action {
        self.action
    }

    fn push(mut self, label: Text, score: Option<u16>) -> Self {
        #[cfg(feature = "alloc")]
        self.labels.push(Default::default());
        match self.labels.iter_mut().take(abi::MAX_LABELS).find(|(label, _)| label.0.is_empty()) {
            Some(unused) => *unused = (label, score),
            None => log(Level::Warn, "the verdict has too many labels; one was dropped"),
        }
        self
    }

    /// Sends the labels and the detail to the host, and returns the result of `tk_eval`.
    #[inline]
    pub(crate) fn submit(&self) -> u64 {
        let default_score = if self.score > 0 { self.score } else { abi::MAX_SCORE as u16 };
        for (label, score) in self.labels.iter().filter(|(label, _)| !label.0.is_empty()) {
            let (ptr, len) = fit(label, abi::MAX_LABEL, "a label is over 64 bytes and was truncated");
            unsafe { abi::host_label(ptr, len, score.unwrap_or(default_score).into()) };
        }
        if !self.detail.0.is_empty() {
            let (ptr, len) = fit(&self.detail, abi::MAX_DETAIL, "the detail is over 1024 bytes and was truncated");
            unsafe { abi::host_detail(ptr, len) };
        }
        (u64::from(self.status) << 60)
            | ((self.action as u64) << 56)
            | (u64::from(self.score) << 40)
            | (u64::from(self.severity) << 32)
            | u64::from(self.code)
    }
}

fn clamp(score: u16) -> u16 {
    if usize::from(score) > abi::MAX_SCORE {
        log(Level::Warn, "a score is over 10000 and was clamped");
    }
    score.min(abi::MAX_SCORE as u16)
}

fn fit(text: &Text, max: usize, warning: &str) -> (i32, i32) {
    if text.0.len() > max {
        log(Level::Warn, warning);
    }
    ffi::input(ffi::truncate(text.as_ref(), max).as_bytes())
}
