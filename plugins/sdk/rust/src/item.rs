use crate::{abi, ffi, ErrorCode, Field, Kind};
#[cfg(feature = "alloc")]
use alloc::{borrow::Cow, string::String, vec::Vec};
use core::{cell::Cell, time::Duration};

/// The bit of an entry's type that marks a truncated value.
const TRUNCATED: usize = 1 << 15;

/// The post or comment being evaluated.
///
/// A field is absent if the item does not have it or the manifest does not declare it. `ticketing plugin test` reports
/// reads of undeclared fields.
pub struct Item<'a> {
    frame: &'a [u8],
    /// One bit for each absent field that the host has been told about.
    reported: Cell<u64>,
}

/// Reads a little-endian integer of N bytes.
fn read<const N: usize>(bytes: &[u8], at: usize) -> u64 {
    let mut value = [0; 8];
    value[..N].copy_from_slice(&bytes[at..at + N]);
    u64::from_le_bytes(value)
}

impl<'a> Item<'a> {
    pub(crate) fn new(frame: &'a [u8]) -> Self {
        Item { frame, reported: Cell::new(0) }
    }

    /// Returns the type and the value of a field in the frame.
    fn entry(&self, field: Field) -> Option<(usize, &'a [u8])> {
        let count = read::<4>(self.frame, 24) as usize;
        for entry in self.frame[abi::HEADER_SIZE..][..count * abi::ENTRY_SIZE].chunks_exact(abi::ENTRY_SIZE) {
            if read::<2>(entry, 0) == field as u64 {
                let (offset, len) = (read::<4>(entry, 4) as usize, read::<4>(entry, 8) as usize);
                return Some((read::<2>(entry, 2) as usize, &self.frame[offset..][..len]));
            }
        }
        // Asking the host lets it report an undeclared field. Ask only once, because host calls are limited.
        let bit = 1u64 << field as u32;
        if self.reported.replace(self.reported.get() | bit) & bit == 0 {
            unsafe { abi::host_field(field as i32, 0, 0) };
        }
        None
    }

    fn flag(&self, flag: usize) -> bool {
        read::<4>(self.frame, 4) as usize & flag != 0
    }

    /// Returns a field without copying it. A very long value is [truncated](Self::is_truncated).
    pub fn bytes(&self, field: Field) -> Option<&'a [u8]> {
        self.entry(field).map(|(_, value)| value)
    }

    /// Returns a text field without copying it. A very long value is [truncated](Self::is_truncated).
    pub fn string(&self, field: Field) -> Option<&'a str> {
        self.bytes(field).map(ffi::text)
    }

    /// Returns a numeric field.
    pub fn number(&self, field: Field) -> Option<u64> {
        self.bytes(field)?.try_into().ok().map(u64::from_le_bytes)
    }

    /// Reports whether a field did not fit into the 64 KiB frame. Searches always cover the whole value.
    pub fn is_truncated(&self, field: Field) -> bool {
        matches!(self.entry(field), Some((kind, _)) if kind & TRUNCATED != 0)
    }

    /// Copies the whole value of a field from the host. This also works for `Language`, `Attributes`, `Images` and the
    /// fields from `Source` on, which are never in the frame.
    pub fn read_into<'b>(&self, field: Field, buffer: &'b mut [u8]) -> Result<&'b [u8], ErrorCode> {
        ffi::fill(buffer, |ptr, cap| unsafe { abi::host_field(field as i32, ptr, cap) })
    }

    /// Returns whether the item is a post or a comment.
    pub fn kind(&self) -> Option<Kind> {
        let kind = self.number(Field::Kind)?;
        [Kind::Post, Kind::Comment].into_iter().find(|&known| known as u64 == kind)
    }

    /// Returns the title of a post, or an empty string.
    pub fn title(&self) -> &'a str {
        self.string(Field::Title).unwrap_or_default()
    }

    /// Returns the text, or an empty string. A very long text is [truncated](Self::is_truncated).
    pub fn text(&self) -> &'a str {
        self.string(Field::Text).unwrap_or_default()
    }

    /// Returns the age of the author's account when the item was written.
    pub fn author_age(&self) -> Option<Duration> {
        self.number(Field::AuthorAge).map(Duration::from_millis)
    }

    /// Reports whether the item is an edit.
    pub fn is_edit(&self) -> bool {
        self.flag(abi::FLAG_EDIT)
    }

    /// Reports whether the author was a moderator when the item was written.
    pub fn by_moderator(&self) -> bool {
        self.flag(abi::FLAG_MODERATOR)
    }

    /// Reports whether the author was an operator when the item was written.
    pub fn by_operator(&self) -> bool {
        self.flag(abi::FLAG_OPERATOR)
    }

    /// Reports whether the comment has a link, and shares words with its thread.
    pub fn has_on_topic_link(&self) -> bool {
        self.flag(abi::FLAG_ON_TOPIC_LINK)
    }

    /// Returns a number that is the same for every evaluation of this revision.
    pub fn seed(&self) -> u64 {
        read::<8>(self.frame, 16)
    }
}

#[cfg(feature = "alloc")]
impl<'a> Item<'a> {
    /// Copies a text or JSON field from the host, or returns `None` if the item does not have it. Use it for the fields
    /// from `Source` on, and parse lists and objects with [`Json`](crate::Json).
    pub fn read(&self, field: Field) -> Option<String> {
        ffi::collect(256, |ptr, cap| unsafe { abi::host_field(field as i32, ptr, cap) }).ok().map(ffi::string)
    }

    /// Returns the whole value of a text field. It is copied only if it did not fit into the frame.
    pub fn whole(&self, field: Field) -> Option<Cow<'a, str>> {
        match self.entry(field)? {
            (kind, value) if kind & TRUNCATED == 0 => Some(ffi::text(value).into()),
            _ => self.read(field).map(Cow::Owned),
        }
    }

    /// Returns the detected language as an ISO 639 code such as `de`. Detection uses 100,000 units of fuel.
    pub fn language(&self) -> Option<String> {
        self.read(Field::Language)
    }

    /// Returns one of the author's attributes from the Moderation API. Field: `attributes`.
    pub fn attribute(&self, name: &str) -> Option<String> {
        crate::Json::new(&self.read(Field::Attributes)?).get(name)?.as_string()
    }

    /// Returns the item's images. Field: `images`.
    pub fn images(&self) -> Vec<crate::Image> {
        crate::Json::new(&self.read(Field::Images).unwrap_or_default()).elements().map(crate::Image::parse).collect()
    }
}
