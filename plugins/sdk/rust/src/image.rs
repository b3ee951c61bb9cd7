use crate::Json;
use alloc::{string::String, vec::Vec};

/// The facts about one of an item's images. Rules never see pixels.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Image {
    /// The SHA-256 digest of the file, in hexadecimal.
    pub sha256: Option<String>,
    /// The PDQ hash, in hexadecimal.
    pub pdq: Option<String>,
    /// The quality of the PDQ hash, from 0 to 100. Below 50, the image has no near matches.
    pub quality: u32,
    /// The width in pixels. Like `height` and `bytes`, it is 0 if a Moderation API call sent only hashes.
    pub width: u32,
    /// The height in pixels.
    pub height: u32,
    /// The size of the file.
    pub bytes: u32,
    /// `jpeg`, `png`, `gif` or `webp`.
    pub format: Option<String>,
    /// Whether the file has more frames than the first, which is the only one that was hashed.
    pub animated: bool,
    /// The closest entry of each hash list that matched.
    pub matches: Vec<ImageMatch>,
}

/// Says that an image is in a hash list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ImageMatch {
    /// The name of the list.
    pub list: String,
    /// Whether the SHA-256 digest is equal. Otherwise this is a near match.
    pub exact: bool,
    /// The distance of the PDQ hashes, from 0 to 31 bits. It is 0 for an exact match.
    pub distance: u32,
}

fn text(object: Json, name: &str) -> Option<String> {
    object.get(name)?.as_string()
}

fn number(object: Json, name: &str) -> u32 {
    object.get(name).and_then(Json::as_u64).unwrap_or(0) as u32
}

fn flag(object: Json, name: &str) -> bool {
    object.get(name).and_then(Json::as_bool).unwrap_or(false)
}

impl Image {
    pub(crate) fn parse(object: Json) -> Self {
        Image {
            sha256: text(object, "sha256"),
            pdq: text(object, "pdq"),
            quality: number(object, "quality"),
            width: number(object, "width"),
            height: number(object, "height"),
            bytes: number(object, "bytes"),
            format: text(object, "format"),
            animated: flag(object, "animated"),
            matches: object.get("matches").into_iter().flat_map(Json::elements).map(ImageMatch::parse).collect(),
        }
    }
}

impl ImageMatch {
    fn parse(object: Json) -> Self {
        ImageMatch {
            list: text(object, "list").unwrap_or_default(),
            exact: flag(object, "exact"),
            distance: number(object, "distance"),
        }
    }
}
