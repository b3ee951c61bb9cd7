<?php
/**
 * The HTTP client.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

use WP_Error;

// phpcs:disable WordPress.Security.EscapeOutput.ExceptionNotEscaped -- An Api_Error is caught, and escaped on output.

/**
 * Sends authenticated JSON requests to a ticketing server.
 */
final class Client {
	/**
	 * Seconds to wait for a response. A commenter can be waiting too.
	 */
	private const TIMEOUT = 5;

	/**
	 * Seconds to wait for an erasure. The server responds after eight at the latest.
	 */
	private const ERASURE_TIMEOUT = 10;

	/**
	 * The server's URL, without a trailing slash.
	 *
	 * @var string
	 */
	private string $url;

	/**
	 * The API key.
	 *
	 * @var string
	 */
	private string $key;

	/**
	 * Creates a client.
	 *
	 * @param string $url The server's URL, without a trailing slash.
	 * @param string $key The API key.
	 */
	public function __construct( string $url, string $key ) {
		$this->url = $url;
		$this->key = $key;
	}

	/**
	 * Sends a request, and returns the decoded response.
	 *
	 * @param string               $method The HTTP method.
	 * @param string               $path   The path below /api.
	 * @param array<string, mixed> $fields The body of a POST, or else the query.
	 * @return array<string, mixed>
	 * @throws Api_Error If the request fails.
	 */
	public function request( string $method, string $path, array $fields = array() ): array {
		$url  = $this->url . '/api' . $path;
		$args = array(
			'method'             => $method,
			'timeout'            => 'DELETE' === $method ? self::ERASURE_TIMEOUT : self::TIMEOUT,
			'redirection'        => 0, // A redirect would pass the key to another host.
			'reject_unsafe_urls' => is_multisite(), // A site's administrator must not reach the network's private hosts.
			'headers'            => array( 'Authorization' => 'Bearer ' . $this->key ),
		);
		if ( 'POST' === $method ) {
			$args['headers']['Content-Type'] = 'application/json';
			$args['body']                    = (string) wp_json_encode( $fields, JSON_UNESCAPED_UNICODE );
		} elseif ( array() !== $fields ) {
			$url .= '?' . http_build_query( $fields, '', '&', PHP_QUERY_RFC3986 );
		}

		$response = wp_remote_request( $url, $args );
		if ( $response instanceof WP_Error ) {
			/* translators: %s: The cause, such as a timeout. */
			throw new Api_Error( sprintf( __( 'The server cannot be reached: %s', 'ticketing-moderation' ), $response->get_error_message() ) );
		}
		return self::decode( (int) wp_remote_retrieve_response_code( $response ), wp_remote_retrieve_body( $response ) );
	}

	/**
	 * Decodes a response.
	 *
	 * @param int    $status The HTTP status.
	 * @param string $body   The response body.
	 * @return array<string, mixed>
	 * @throws Api_Error If the response is an error, or is not from a ticketing server.
	 */
	private static function decode( int $status, string $body ): array {
		$decoded = json_decode( $body, true );
		if ( in_array( $status, array( 202, 204 ), true ) && '' === $body ) {
			return array();
		}
		if ( $status >= 200 && $status < 300 && is_array( $decoded ) ) {
			return $decoded;
		}
		if ( is_array( $decoded ) && isset( $decoded['code'], $decoded['detail'] ) && is_string( $decoded['detail'] ) ) {
			$fields = array_column( (array) ( $decoded['errors'] ?? array() ), 'message' );
			throw new Api_Error( array() === $fields ? $decoded['detail'] : implode( ' ', $fields ), $status );
		}
		// The status is a proxy's or another site's, so a 404 here does not mean that an item is gone.
		/* translators: %d: An HTTP status code. */
		throw new Api_Error( sprintf( __( 'The response (HTTP %d) did not come from a ticketing server. Check the URL, and that the server is running.', 'ticketing-moderation' ), $status ) );
	}
}
