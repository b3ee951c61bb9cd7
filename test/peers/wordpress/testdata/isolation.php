<?php
/**
 * A must-use plugin that keeps the test site on loopback, and lets one address comment quickly.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

add_filter( 'pre_wp_mail', '__return_true' );
add_filter( 'pre_option_show_avatars', '__return_zero' );
add_filter( 'comment_flood_filter', '__return_false', 20 );
add_filter( 'rest_allow_anonymous_comments', '__return_true' );
add_filter( 'http_allowed_safe_ports', static fn(): array => array( wp_parse_url( getenv( 'MOCK_URL' ), PHP_URL_PORT ) ) );

// Akismet's requests go to the mock. No other request leaves loopback.
add_filter(
	'pre_http_request',
	static function ( $response, array $args, string $url ) {
		$host = wp_parse_url( $url, PHP_URL_HOST );
		if ( 'rest.akismet.com' === $host ) {
			return wp_remote_request( getenv( 'MOCK_URL' ) . wp_parse_url( $url, PHP_URL_PATH ), $args );
		}
		return '127.0.0.1' === $host ? $response : new WP_Error( 'blocked', 'The test site has no network.' );
	},
	10,
	3
);
