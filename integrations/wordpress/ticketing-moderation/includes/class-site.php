<?php
/**
 * The detection of moved and copied sites.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

/**
 * Tells the connected site from a copy of its database, which has the same API key and item IDs.
 *
 * A site's name is its address, and its environment type unless that is "production". Names are stored in hexadecimal,
 * because staging tools replace the address throughout the database.
 */
final class Site {
	private const KNOWN  = 'ticketing_site';
	private const COPY   = 'ticketing_copy';
	public const OPTIONS = array( self::KNOWN, self::COPY, Authors::SHARE_ADDRESSES );

	/**
	 * The name of the site that handles this request, such as "example.org/blog" or "test.example.org (staging)".
	 *
	 * @var string
	 */
	public string $name;

	/**
	 * Identifies the current site.
	 */
	public function __construct() {
		// Multilingual plugins filter home_url() and get_option(), so their results vary between requests.
		$home = defined( 'WP_HOME' ) && ! is_multisite() ? constant( 'WP_HOME' ) : ( wp_load_alloptions()['home'] ?? get_option( 'home' ) );
		$type = wp_get_environment_type();

		$this->name = self::address( (string) $home ) . ( 'production' === $type ? '' : " ($type)" );
	}

	/**
	 * Removes the parts of a URL that differ without a change of site: the scheme, "www.", a default port, a trailing
	 * slash and letter case.
	 *
	 * @param string $url The URL.
	 */
	public static function address( string $url ): string {
		return rtrim( (string) preg_replace( '~^(?:https?:)?//(?:www\.)?([^/?#]*?)(?::(?:80|443))?(?=[/?#]|$)~', '$1', strtolower( trim( $url ) ) ), '/' );
	}

	/**
	 * Returns the names of the site that owns the items. There are none if version 1.0 made the connection.
	 *
	 * @return string[]
	 */
	public function known(): array {
		return array_map( static fn( $name ): string => (string) hex2bin( (string) $name ), (array) get_option( self::KNOWN, array() ) );
	}

	/**
	 * Stores the names of the site that owns the items.
	 *
	 * @param string[] $names The names.
	 */
	public function set_known( array $names ): void {
		update_option( self::KNOWN, array_map( 'bin2hex', array_unique( $names ) ) );
		update_option( self::COPY, '' );
	}

	/**
	 * Reports whether this site may be a copy, or is one.
	 */
	public function is_paused(): bool {
		$known = $this->known();
		if ( array() !== $known ) {
			return ! in_array( $this->name, $known, true );
		}
		return $this->is_copy() || ( 'production' !== wp_get_environment_type() && false !== get_option( Connection::SETTINGS ) );
	}

	/**
	 * Reports whether an administrator still has to say what this site is.
	 */
	public function is_undecided(): bool {
		return $this->is_paused() && ! $this->is_copy();
	}

	/**
	 * Reports whether an administrator has said that this site is a copy.
	 */
	public function is_copy(): bool {
		return bin2hex( $this->name ) === get_option( self::COPY );
	}

	/**
	 * Records that this site is a copy. Nothing is deleted, so the database still works if it replaces the original's.
	 */
	public function mark_as_copy(): void {
		update_option( self::COPY, bin2hex( $this->name ) );
	}

	/**
	 * Finds the site that version 1.0 connected, by the post URLs that the server has for a few comments.
	 * Returns this site's name unless one of them is elsewhere.
	 *
	 * @param Moderation_Api $api The server's API.
	 * @throws Api_Error If a request fails.
	 */
	public function find_original( Moderation_Api $api ): string {
		foreach ( self::samples() as $item ) {
			$link = self::address( (string) ( $api->current( $item )['link'] ?? '' ) );
			if ( '' !== $link && 1 !== preg_match( '~^' . preg_quote( $this->name, '~' ) . '([/?]|$)~', $link ) ) {
				return substr( $link, 0, strcspn( $link, '/?' ) );
			}
		}
		return $this->name;
	}

	/**
	 * Returns the oldest and the newest item that the server has checked, and the first that waits to be erased there.
	 *
	 * @return Item[]
	 */
	private static function samples(): array {
		$items = array();
		foreach ( array( 'ASC', 'DESC' ) as $order ) {
			$query   = array(
				'order'  => $order,
				'number' => 50,
			);
			$items[] = current( array_filter( Item::find( $query ), static fn( Item $item ): bool => '' !== $item->decision ) );
		}
		foreach ( Outbox::erasures( 1 ) as $option ) {
			$erasure        = (array) get_option( $option );
			$item           = new Item();
			$item->id       = (string) ( $erasure['id'] ?? '' );
			$item->author   = (string) ( $erasure['author'] ?? '' );
			$item->revision = 1;
			$items[]        = '' === $item->id ? false : $item;
		}
		return array_filter( $items );
	}
}
