<?php
/**
 * Pseudonymous author IDs.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

use WP_Comment;

/**
 * Identifies authors by a keyed hash. The server gets email and IP addresses only if the site's owner agrees.
 */
final class Authors {
	/**
	 * The option with the hash key. WordPress's salts are unsuitable, because rotating them would change every ID.
	 */
	public const SECRET = 'ticketing_secret';

	/**
	 * The option that lets the plugin send addresses.
	 */
	public const SHARE_ADDRESSES = 'ticketing_share_addresses';

	/**
	 * How many approved comments, each at least a week old, make an author established.
	 */
	private const ESTABLISHED_AFTER = 3;

	/**
	 * Creates the hash key, unless there is one.
	 */
	public static function create_secret(): void {
		add_option( self::SECRET, wp_generate_password( 64, false ), '', false );
	}

	/**
	 * Reports whether the owner has agreed to send addresses.
	 */
	public static function shares_addresses(): bool {
		return '1' === get_option( self::SHARE_ADDRESSES );
	}

	/**
	 * Returns the addresses by which the server links a comment's author to others, if they may be sent.
	 *
	 * @param WP_Comment $comment The comment.
	 * @return array<string, string>
	 */
	public static function addresses( WP_Comment $comment ): array {
		if ( ! self::shares_addresses() ) {
			return array();
		}
		return array(
			'ip'    => (string) rest_is_ip_address( $comment->comment_author_IP ),
			'email' => (string) is_email( $comment->comment_author_email ),
		);
	}

	/**
	 * Returns the ID of a comment's author.
	 *
	 * @param WP_Comment $comment The comment.
	 */
	public static function of_comment( WP_Comment $comment ): string {
		if ( (int) $comment->user_id > 0 ) {
			return self::id( 'user', $comment->user_id );
		}
		if ( '' !== $comment->comment_author_email ) {
			return self::id( 'guest', $comment->comment_author_email );
		}
		if ( in_array( $comment->comment_type, array( 'pingback', 'trackback' ), true ) ) {
			// A trackback can claim any URL, so the sender's address is part of its identity.
			return self::id( 'site', (string) wp_parse_url( $comment->comment_author_url, PHP_URL_HOST ) . ' ' . $comment->comment_author_IP );
		}
		if ( '' !== $comment->comment_author_url && ! in_array( $comment->comment_type, array( '', 'comment', 'review' ), true ) ) {
			// One server of another network relays the reactions of all its users.
			return self::id( 'site', $comment->comment_author_url . ' ' . $comment->comment_author_IP );
		}
		return self::id( 'anonymous', $comment->comment_author_IP );
	}

	/**
	 * Returns every ID under which the owner of an email address can have commented.
	 *
	 * @param string $email The email address.
	 * @return string[]
	 */
	public static function of_email( string $email ): array {
		$ids  = array( self::id( 'guest', $email ) );
		$user = get_user_by( 'email', $email );
		if ( false !== $user ) {
			$ids[] = self::id( 'user', (string) $user->ID );
		}
		// The account may be deleted, or a moderator may have corrected a comment's address.
		foreach ( Item::find( array( 'author_email' => $email ) ) as $item ) {
			$ids[] = $item->author;
		}
		return array_values( array_unique( $ids ) );
	}

	/**
	 * Returns when the author registered, or else wrote their first approved comment, as a GMT date.
	 *
	 * @param WP_Comment $comment A comment by the author. Its date is the result for a newcomer.
	 */
	public static function first_seen( WP_Comment $comment ): string {
		$user = get_userdata( (int) $comment->user_id );
		if ( false !== $user ) {
			return $user->user_registered;
		}
		if ( '' === $comment->comment_author_email ) {
			return $comment->comment_date_gmt;
		}
		$query = array(
			'author_email' => $comment->comment_author_email,
			'status'       => 'approve',
			'order'        => 'ASC',
			'number'       => 1,
		);
		$first = current( (array) get_comments( $query ) );
		return $first instanceof WP_Comment ? min( $first->comment_date_gmt, $comment->comment_date_gmt ) : $comment->comment_date_gmt;
	}

	/**
	 * Reports whether the site knows a comment's author: as a user who can publish posts, or from earlier comments.
	 *
	 * @param WP_Comment $comment The comment.
	 */
	public static function is_established( WP_Comment $comment ): bool {
		$user = (int) $comment->user_id;
		if ( $user > 0 && user_can( $user, 'publish_posts' ) ) {
			return true;
		}
		if ( 0 === $user && '' === $comment->comment_author_email ) {
			return false;
		}
		// Anyone can type an address, so a guest gets no credit for the comments of a registered user.
		$query = array(
			'author__in'   => array( $user ),
			'author_email' => $user > 0 ? '' : $comment->comment_author_email,
			'status'       => 'approve',
			'date_query'   => array( array( 'before' => '1 week ago' ) ),
			'fields'       => 'ids',
			'number'       => self::ESTABLISHED_AFTER,
		);
		return count( (array) get_comments( $query ) ) >= self::ESTABLISHED_AFTER;
	}

	/**
	 * Hashes an identifier.
	 *
	 * @param string $kind  The kind of author, which moderators see as a prefix.
	 * @param string $value The identifier.
	 */
	private static function id( string $kind, string $value ): string {
		return $kind . '-' . substr( hash_hmac( 'sha256', strtolower( trim( $value ) ), (string) get_option( self::SECRET ) ), 0, 32 );
	}
}
