<?php
/**
 * The error of a failed request.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

use RuntimeException;

/**
 * A failed request. The code is the HTTP status, or 0 if there was no usable response. The message is plain text.
 */
final class Api_Error extends RuntimeException {
	/**
	 * Reports whether the server refused the request's content, so that a retry would fail again.
	 */
	public function is_permanent(): bool {
		return in_array( $this->getCode(), array( 400, 409, 413, 422 ), true );
	}
}
