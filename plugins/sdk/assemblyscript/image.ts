import { Json } from "./json";

/** Says that an image is in a hash list. */
export class ImageMatch {
  /** The name of the list. */
  readonly list: string;
  /** Whether the SHA-256 digest is equal. Otherwise this is a near match. */
  readonly exact: bool;
  /** The distance of the PDQ hashes, from 0 to 31 bits. It is 0 for an exact match. */
  readonly distance: i32;

  constructor(object: Json) {
    this.list = object.get("list").asString();
    this.exact = object.get("exact").asBool();
    this.distance = i32(object.get("distance").asInteger());
  }
}

/** The facts about one of an item's images. Rules never see pixels. Unknown facts are empty or 0. */
export class Image {
  /** The SHA-256 digest of the file, in hexadecimal. */
  readonly sha256: string;
  /** The PDQ hash, in hexadecimal. */
  readonly pdq: string;
  /** The quality of the PDQ hash, from 0 to 100. Below 50, the image has no near matches. */
  readonly quality: i32;
  readonly width: i32;
  readonly height: i32;
  /** The size of the file. */
  readonly bytes: i32;
  /** "jpeg", "png", "gif" or "webp". */
  readonly format: string;
  /** Whether the file has more frames than the first, which is the only one that was hashed. */
  readonly animated: bool;
  /** The closest entry of each hash list that matched. */
  readonly matches: ImageMatch[];

  constructor(object: Json) {
    this.sha256 = object.get("sha256").asString();
    this.pdq = object.get("pdq").asString();
    this.quality = i32(object.get("quality").asInteger());
    this.width = i32(object.get("width").asInteger());
    this.height = i32(object.get("height").asInteger());
    this.bytes = i32(object.get("bytes").asInteger());
    this.format = object.get("format").asString();
    this.animated = object.get("animated").asBool();
    this.matches = object.get("matches").values.map<ImageMatch>((match: Json) => new ImageMatch(match));
  }
}
