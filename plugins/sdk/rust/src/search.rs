use crate::{abi, ffi, ErrorCode, Field, Form, Item};
#[cfg(feature = "alloc")]
use alloc::{string::String, vec::Vec};

/// The place where a word or a regular expression matched.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(C)] // the host writes arrays of these
pub struct Match {
    /// The index of the word or pattern in its set.
    pub pattern: u32,
    /// The byte offset in the field.
    pub offset: u32,
}

fn first(result: i64) -> Option<Match> {
    ffi::check(result).ok().map(|bits| Match { pattern: (bits >> 32) as u32, offset: bits as u32 })
}

fn hash(kind: usize, field: Field) -> Option<u64> {
    let hash = unsafe { abi::host_hash(kind as i32, field as i32) };
    (!(ErrorCode::Unavailable as i64..0).contains(&hash)).then_some(hash as u64)
}

/// Makes `match_all` find disguised words, as `match` does. Older hosts refuse this flag.
const MATCH_DISGUISED: u32 = 1 << 30;

/// Searches run in the host. `set` and `list` are indexes into the configuration's `match`, `regex` and `lists`.
impl Item<'_> {
    /// Returns the first match of a word set. Capability: `match`.
    pub fn find(&self, set: u32, field: Field) -> Option<Match> {
        first(unsafe { abi::host_match(set as i32, field as i32) })
    }

    /// Writes as many matches of a word set as fit, and returns how many there are, up to 1,000. Capability: `match`.
    pub fn find_all_into(&self, set: u32, field: Field, matches: &mut [Match]) -> usize {
        let (cap, ptr) = (core::mem::size_of_val(matches) as i32, matches.as_mut_ptr() as i32);
        let search = |set: u32| ffi::check(unsafe { abi::host_match_all(set as i32, field as i32, ptr, cap) });
        search(set | MATCH_DISGUISED).or_else(|_| search(set)).unwrap_or(0) as usize
    }

    /// Returns the matches of a word set, up to 1,000. Capability: `match`.
    #[cfg(feature = "alloc")]
    pub fn find_all(&self, set: u32, field: Field) -> Vec<Match> {
        let mut matches = alloc::vec![Match::default(); 16];
        let count = self.find_all_into(set, field, &mut matches);
        let complete = count <= matches.len();
        matches.resize(count, Match::default());
        if !complete {
            self.find_all_into(set, field, &mut matches);
        }
        matches
    }

    /// Returns the match of the first regular expression in a set that matches. Capability: `regex`.
    pub fn find_regex(&self, set: u32, field: Field) -> Option<Match> {
        first(unsafe { abi::host_regex(set as i32, field as i32) })
    }

    /// Reports whether the whole field equals an entry of a list. Capability: `lists`.
    pub fn in_list(&self, list: u32, field: Field) -> bool {
        unsafe { abi::host_list_has(list as i32, field as i32) == 1 }
    }

    /// Normalizes a text field into a buffer. Capability: `norm`.
    pub fn normalized_into<'b>(&self, form: Form, field: Field, buffer: &'b mut [u8]) -> Result<&'b str, ErrorCode> {
        ffi::fill(buffer, |ptr, cap| unsafe { abi::host_norm(form as i32, field as i32, ptr, cap) }).map(ffi::text)
    }

    /// Returns a normalized text field. Capability: `norm`.
    #[cfg(feature = "alloc")]
    pub fn normalized(&self, form: Form, field: Field) -> Option<String> {
        let capacity = self.bytes(field).map_or(0, <[u8]>::len) + 64;
        let call = |ptr, cap| unsafe { abi::host_norm(form as i32, field as i32, ptr, cap) };
        ffi::collect(capacity, call).ok().map(ffi::string)
    }

    /// Returns a hash of the folded text. Capability: `hash`.
    pub fn hash(&self, field: Field) -> Option<u64> {
        hash(abi::HASH_TEXT, field)
    }

    /// Returns a SimHash, in which near-duplicates differ by only a few bits. Capability: `hash`.
    pub fn simhash(&self, field: Field) -> Option<u64> {
        hash(abi::HASH_SIMILAR, field)
    }
}
