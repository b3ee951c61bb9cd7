// @ts-check
// Uploads an image, and converts it if the server cannot read it. Pages load this module, and the widget bundles it.

const maxBytes = 10 << 20, maxSide = 16_384, storedArea = 2048 * 2048;

/**
 * Encodes an image at the size that the server stores: as a PNG if it has transparency, and otherwise as a JPEG.
 * @param {Blob} file
 * @returns {Promise<Blob>} rejects if the browser cannot decode the file
 */
async function convert(file) {
  const bitmap = await createImageBitmap(file);
  try {
    const {width, height} = bitmap;
    const scale = Math.min(1, Math.sqrt(storedArea / (width * height)), maxSide / Math.max(width, height));
    const scaled = (/** @type {number} */ side) => Math.max(1, Math.floor(side * scale));
    const canvas = new OffscreenCanvas(scaled(width), scaled(height));
    const context = /** @type {OffscreenCanvasRenderingContext2D} */ (canvas.getContext("2d"));
    context.imageSmoothingQuality = "high";
    context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
    const {data} = context.getImageData(0, 0, canvas.width, canvas.height);
    let alpha = 3;
    while (data[alpha] > 250) alpha += 4; // scaling can round an opaque pixel down
    const png = alpha < data.length && await canvas.convertToBlob();
    if (png && png.size <= maxBytes) return png;
    Object.assign(context, {fillStyle: "#fff", globalCompositeOperation: "destination-over"});
    context.fillRect(0, 0, canvas.width, canvas.height);
    return await canvas.convertToBlob({type: "image/jpeg", quality: 0.92});
  } finally {
    bitmap.close();
  }
}

/**
 * Sends a file as it is, so that its exact hashes match. If the server refuses its format or size, this converts the
 * file and tries once more. It does not send a file first that has too many bytes.
 * @template T
 * @param {Blob} file
 * @param {(body: Blob) => Promise<T>} send rejects with an error whose `status` is that of `POST /api/images`
 * @returns {Promise<T>}
 */
export async function uploadImage(file, send) {
  if (file.size > maxBytes) return send(await convert(file).catch(() => file));
  try {
    return await send(file);
  } catch (error) {
    const {status} = /** @type {{status?: number}} */ (error);
    if (status !== 400 && status !== 413) throw error;
    return send(await convert(file).catch(() => Promise.reject(error)));
  }
}
