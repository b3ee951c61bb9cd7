"""Writes images with Pillow, and hashes them with pdqhash, for the tests of package imaging.

    images.py save PICTURE FOLDER NAME...   writes PICTURE in the named variants, or in all
    images.py hash FILE...                  prints each file's upright size, quality and eight hashes as JSON
    images.py partners FILE...              prints the hashes that other tools would list for each file, as JSON
    images.py time FILE                     prints the CPU seconds of hashing the decoded file

The image files in this folder are the variants of those names, of testimage.Photo(1, 96, 64) as a PNG.
"""

import json
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import pdqhash
from PIL import Image, ImageCms, ImageOps

Variant = Callable[[Image.Image, Path], None]
ORIENTATION = 0x0112
MIN_QUALITY = 50


def saved(mode: str = "RGB", **options: Any) -> Variant:
    return lambda picture, path: picture.convert(mode).save(path, **options)


def turned(orientation: int, **options: Any) -> Variant:
    exif = Image.Exif()
    exif[ORIENTATION] = orientation
    return saved(exif=exif, **options)


def transparent(mode: str = "RGBA", **options: Any) -> Variant:
    def save(picture: Image.Image, path: Path) -> None:
        picture.putalpha(255)
        picture.paste((0, 0, 0, 0), (0, 0, picture.width // 4, picture.height // 4))
        picture.convert(mode).save(path, **options)

    return save


def cut_out(mode: str = "RGBA", **options: Any) -> Variant:
    """Hide the left half, and keep its colors."""

    def save(picture: Image.Image, path: Path) -> None:
        mask = Image.new("L", picture.size, 255)
        mask.paste(0, (0, 0, picture.width // 2, picture.height))
        picture.putalpha(mask)
        picture.convert(mode).save(path, **options)

    return save


def with_second_frame(**options: Any) -> Variant:
    return lambda picture, path: picture.save(path, save_all=True, append_images=[ImageOps.invert(picture)], **options)


def gray16(picture: Image.Image, path: Path) -> None:
    Image.fromarray(np.asarray(picture.convert("L")).astype(np.uint16) * 257).save(path)


def black_white(_: Image.Image, path: Path) -> None:
    picture = Image.new("RGB", (32, 16), "white")
    picture.paste((0, 0, 0), (0, 0, 16, 16))
    picture.save(path, quality=100)


PROFILE = ImageCms.ImageCmsProfile(ImageCms.createProfile("sRGB")).tobytes()

VARIANTS: dict[str, Variant] = {
    "rgb.png": saved(compress_level=1),
    "gray.png": saved("L"),
    "gray16.png": gray16,
    "bilevel.png": saved("1"),
    "palette.png": saved("P"),
    "profile.png": saved(icc_profile=PROFILE),
    "transparent.png": transparent(),
    "transparent-gray.png": transparent("LA"),
    "transparent-palette.png": transparent("P"),
    "cut-out.png": cut_out(),
    "cut-out-gray.png": cut_out("LA"),
    "cut-out-palette.png": cut_out("P"),
    "cut-out.gif": cut_out(),
    "cut-out.webp": cut_out(quality=90, method=0, exact=True),
    "cut-out-lossless.webp": cut_out(lossless=True, method=0, exact=True),
    "animated.png": with_second_frame(),
    "still.gif": saved("P", interlace=False),
    "interlaced.gif": saved("P", interlace=True),
    "transparent.gif": transparent(),
    "animated.gif": with_second_frame(loop=0, comment="Two frames"),
    "lossless.webp": saved(lossless=True, method=0),
    "lossy.webp": saved(quality=90, method=0),
    "black-white.webp": black_white,
    "profile.webp": saved(icc_profile=PROFILE),
    "transparent.webp": transparent(quality=90, method=0),
    "transparent-lossless.webp": transparent(lossless=True),
    "animated.webp": with_second_frame(),
    "420.jpg": saved(quality=90),
    "422.jpg": saved(quality=90, subsampling="4:2:2"),
    "444.jpg": saved(quality=90, subsampling="4:4:4", optimize=True),
    "gray.jpg": saved("L"),
    "rgb.jpg": saved(quality=90, keep_rgb=True),
    "cmyk.jpg": saved("CMYK"),
    "profile.jpg": saved(icc_profile=PROFILE),
    "restarts.jpg": saved(restart_marker_rows=1),
    "progressive.jpg": saved(progressive=True),
    "progressive-444.jpg": saved(progressive=True, subsampling="4:4:4"),
    "progressive-cmyk.jpg": saved("CMYK", progressive=True),
    "progressive-restarts.jpg": saved(progressive=True, restart_marker_rows=1),
    "progressive-444-restarts.jpg": saved(progressive=True, restart_marker_rows=1, subsampling="4:4:4"),
    "two-pictures.jpg": with_second_frame(format="MPO"),  # as phones store a depth map or a gain map
    "still.avif": saved(speed=10),
    "still.tiff": saved(),
    "still.bmp": saved(),
    "still.pdf": saved(),
}
for value in range(1, 9):
    VARIANTS[f"turned-{value}.png"] = turned(value, compress_level=1)
    VARIANTS[f"turned-{value}.webp"] = turned(value, lossless=True, method=0)
    VARIANTS[f"turned-{value}.jpg"] = turned(value, quality=90)


def pixels(path: str) -> np.ndarray:
    """Return the upright first frame on white."""
    image = ImageOps.exif_transpose(Image.open(path))
    if image.mode == "I;16":
        image = Image.fromarray((np.asarray(image) >> 8).astype(np.uint8))
    return np.asarray(Image.alpha_composite(Image.new("RGBA", image.size, "white"), image.convert("RGBA")))[:, :, :3]


def digits(bits: np.ndarray) -> str:
    return np.packbits(bits.astype(np.uint8)).tobytes().hex()


def partners(path: str) -> list[str]:
    """Hash a file after a conversion to RGB, and with the samples as they are, which ThreatExchange does."""
    image = Image.open(path)
    readings = [np.asarray(image.convert("RGB"))]
    if image.mode in ("P", "CMYK", "RGBA"):
        samples = np.asarray(image)
        readings.append(np.dstack([samples] * 3) if image.mode == "P" else samples)
    return [digits(bits) for bits, quality in map(pdqhash.compute, readings) if quality >= MIN_QUALITY]


def describe(path: str) -> dict[str, object]:
    rgb = pixels(path)
    vector, quality = pdqhash.compute(rgb)
    variants, _ = pdqhash.compute_dihedral(rgb)
    hashes = [digits(bits) for bits in (vector, *variants[1:])]
    return {"width": rgb.shape[1], "height": rgb.shape[0], "quality": quality, "hashes": hashes}


def main(command: str, *args: str) -> None:
    if command == "save":
        for name in args[2:] or VARIANTS:
            VARIANTS[name](Image.open(args[0]).convert("RGB"), Path(args[1], name))
    elif command == "hash":
        print(json.dumps([describe(path) for path in args]))
    elif command == "partners":
        print(json.dumps([partners(path) for path in args]))
    else:
        rgb, seconds = np.ascontiguousarray(pixels(args[0])), []
        for _ in range(3):
            start = time.process_time()
            pdqhash.compute_dihedral(rgb)
            seconds.append(time.process_time() - start)
        print(min(seconds))


if __name__ == "__main__":
    main(*sys.argv[1:])
