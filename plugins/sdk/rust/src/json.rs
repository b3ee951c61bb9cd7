use core::{iter, str::Chars};

/// A JSON value that is read on demand, without allocating.
///
/// It does not validate its input: the host only passes well-formed JSON. Malformed input gives unspecified values, but
/// never a panic. To use a full parser such as `serde_json`, pass it [`source`](Self::source).
#[derive(Clone, Copy, Debug)]
pub struct Json<'a>(&'a str);

impl<'a> Json<'a> {
    /// Wraps JSON text.
    pub fn new(source: &'a str) -> Self {
        let start = source.bytes().position(|byte| byte > b' ').unwrap_or(0);
        let end = source.bytes().rposition(|byte| byte > b' ').map_or(0, |last| last + 1);
        Json(source.get(start..end).unwrap_or_default())
    }

    /// Returns the value as JSON text.
    pub fn source(self) -> &'a str {
        self.0
    }

    /// Returns a property of an object.
    pub fn get(self, name: &str) -> Option<Self> {
        self.entries().find(|(key, _)| key.is_string(name)).map(|(_, value)| value)
    }

    /// Iterates over the keys and values of an object. Other types have none.
    pub fn entries(self) -> impl Iterator<Item = (Json<'a>, Json<'a>)> {
        let mut parts = self.parts('{');
        iter::from_fn(move || Some((parts.next()?, parts.next()?)))
    }

    /// Iterates over the elements of an array. Other types have none.
    pub fn elements(self) -> impl Iterator<Item = Json<'a>> {
        self.parts('[')
    }

    /// Returns the value if it is `true` or `false`.
    pub fn as_bool(self) -> Option<bool> {
        self.0.parse().ok()
    }

    /// Returns the value if it is a nonnegative integer, written without a fraction or an exponent.
    pub fn as_u64(self) -> Option<u64> {
        self.0.parse().ok()
    }

    /// Returns the value if it is an integer, written without a fraction or an exponent.
    pub fn as_i64(self) -> Option<i64> {
        self.0.parse().ok()
    }

    /// Returns the value if it is a number.
    pub fn as_f64(self) -> Option<f64> {
        self.0.parse().ok()
    }

    /// Returns the value if it is a string.
    #[cfg(feature = "alloc")]
    pub fn as_string(self) -> Option<alloc::string::String> {
        self.chars().map(Iterator::collect)
    }

    /// Reports whether the value is a string equal to `text`.
    pub fn is_string(self, text: &str) -> bool {
        matches!(self.chars().map(|chars| chars.eq(text.chars())), Some(true))
    }

    /// Iterates over the characters of a string, with escapes decoded.
    pub fn chars(self) -> Option<impl Iterator<Item = char> + 'a> {
        let mut rest = self.0.strip_prefix('"')?.strip_suffix('"')?.chars();
        Some(iter::from_fn(move || match rest.next()? {
            '\\' => Some(unescape(&mut rest).unwrap_or(char::REPLACEMENT_CHARACTER)),
            plain => Some(plain),
        }))
    }

    /// Splits an array or an object at its own commas and colons.
    fn parts(self, open: char) -> impl Iterator<Item = Json<'a>> {
        let mut rest = self.0.strip_prefix(open).unwrap_or_default();
        iter::from_fn(move || {
            let end = delimiter(rest)?;
            let part = Json::new(rest.get(..end)?);
            rest = rest.get(end + 1..)?;
            (!part.0.is_empty()).then_some(part)
        })
    }
}

/// Finds the first comma, colon or closing bracket that is outside of strings and nested values.
fn delimiter(source: &str) -> Option<usize> {
    let (mut depth, mut quoted, mut escaped) = (0_usize, false, false);
    source.bytes().position(|byte| {
        match byte {
            _ if escaped => escaped = false,
            b'\\' => escaped = true,
            b'"' => quoted = !quoted,
            _ if quoted => {}
            b',' | b':' | b']' | b'}' if depth == 0 => return true,
            b'[' | b'{' => depth += 1,
            b']' | b'}' => depth -= 1,
            _ => {}
        }
        false
    })
}

/// Decodes the escape that follows a backslash. Returns `None` for an unpaired surrogate.
fn unescape(rest: &mut Chars) -> Option<char> {
    match rest.next()? {
        'b' => Some('\u{8}'),
        'f' => Some('\u{c}'),
        'n' => Some('\n'),
        'r' => Some('\r'),
        't' => Some('\t'),
        'u' => {
            let high = code_unit(rest)?;
            char::from_u32(high.into()).or_else(|| {
                let mut after = rest.as_str().strip_prefix("\\u")?.chars();
                let pair = char::decode_utf16([high, code_unit(&mut after)?]).next()?.ok()?;
                *rest = after;
                Some(pair)
            })
        }
        literal => Some(literal),
    }
}

fn code_unit(rest: &mut Chars) -> Option<u16> {
    (0..4).try_fold(0, |unit, _| Some((unit << 4) | rest.next()?.to_digit(16)? as u16))
}
